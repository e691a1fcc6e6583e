#pragma once

#include "guarantees/guarantee.h"
#include "session/pageview.h"

namespace retrylab {

class DesignColumn;
class DesignShelf;
class DesignTable;

/// The page "Designs": the steps of the shelf's current design, beside the guarantees of all designs.
class DesignsView : public PageView
{
    Q_OBJECT

public:
    /// The shelf must outlive the page.
    DesignsView(DesignShelf &shelf, const QString &workerProgram);

    void showAdvice();

    void follow(const Experiment &shown, const Experiment &own) override;
    void start() override;
    StartAction startAction() const override { return StartAction::OnPage; }
    std::optional<SavedRun> presentedSlide() const override;
    QWidget *makeSlideSettings() override;
    FigureContent figureContent() const override;
    QList<std::pair<QString, Sheet>> sheets() const override;

Q_SIGNALS:
    void designChosen(const retrylab::Design &design, const retrylab::GuaranteeSettings &settings);

private:
    DesignShelf &m_shelf;
    DesignColumn *m_column;
    DesignTable *m_table;
    std::optional<Experiment> m_followed; ///< The user's own lab settings at the last follow().
    GuaranteeSettings m_slideSettings;
};

} // namespace retrylab
