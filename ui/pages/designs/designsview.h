#pragma once

#include "guarantees/guarantee.h"
#include "session/pageview.h"

class QTabBar;

namespace retrylab {

class BreakView;
class DesignShelf;
class DesignTable;

/// The page "Designs": the table of guarantees, the step editor and the deeper searches, all about the shelf's current design.
class DesignsView : public PageView
{
    Q_OBJECT

public:
    enum Tab { Guarantees, Editor, Search };

    /// The shelf must outlive the page.
    DesignsView(DesignShelf &shelf, const QString &workerProgram);

    void showTab(Tab tab);
    void showAdvice();

    void follow(const Experiment &shown, const Experiment &own) override;
    void start() override;
    StartAction startAction() const override;
    QWidget *choices() const override;
    void step(int by) override;
    FigureContent figureContent() const override;
    QList<std::pair<QString, Sheet>> sheets() const override;

Q_SIGNALS:
    void designChosen(const retrylab::Design &design, const retrylab::GuaranteeSettings &settings);
    void ownProgramRequested();

protected:
    void changeEvent(QEvent *event) override;

private:
    bool showsTable() const;
    void switchTo(int tab);
    void retranslate();

    DesignShelf &m_shelf;
    QTabBar *m_tabs;
    DesignTable *m_table;
    BreakView *m_search;
    std::optional<GuaranteeSettings> m_followed; ///< The user's own lab settings at the last follow().
    bool m_hasShownExample = false;
};

} // namespace retrylab
