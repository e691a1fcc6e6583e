#pragma once

#include "guarantees/guarantee.h"
#include "session/exportable.h"

#include <QWidget>

class QCheckBox;
class QLabel;
class QPushButton;

namespace retrylab {

class DesignShelf;
class GuaranteePanel;
class HeadlineBar;
class PlainCombo;

/// The table of the designs' guarantees, which also answers "Which design should I use?".
class DesignTable : public QWidget, public Exportable
{
    Q_OBJECT

public:
    /// The shelf must outlive it.
    DesignTable(const DesignShelf &shelf, const QString &workerProgram);

    void setSettings(const GuaranteeSettings &settings);
    /// Selects the shelf's current design, and adds its row if there is none.
    void selectCurrentDesign();
    std::optional<Design> selectedDesign() const;
    /// Shows the recommendation for the first use case.
    void showAdvice();
    void useSelectedDesign();

    /// An export is a snapshot, so both are empty until the search has finished.
    FigureContent figureContent() const override;
    QList<std::pair<QString, Sheet>> sheets() const override;

Q_SIGNALS:
    void counterexampleChosen(const retrylab::Experiment &experiment);
    void designChosen(const retrylab::Design &design, const retrylab::GuaranteeSettings &settings);

protected:
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    QLayout *makeSwitches();
    void requestTable();
    void select(const Design &design);
    void showState();
    void retranslate();

    const DesignShelf &m_shelf;
    HeadlineBar *m_headline;
    GuaranteePanel *m_panel;
    QLabel *m_showTitle, *m_detail, *m_status;
    PlainCombo *m_show, *m_level, *m_journal;
    QCheckBox *m_receiver;
    QPushButton *m_use;
    QStringList m_advice; ///< The recommendation and its caution, if a use case is shown.
};

} // namespace retrylab
