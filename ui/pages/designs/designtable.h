#pragma once

#include "guarantees/guarantee.h"
#include "session/exportable.h"
#include "session/guaranteesource.h"

#include <QWidget>

class QLabel;

namespace retrylab {

class DesignShelf;
class GuaranteePanel;
class HeadlineBar;
class PlainCombo;

/// The table of the designs' guarantees, which also answers "Which design should I use?". The selected row is the
/// shelf's current design.
class DesignTable : public QWidget, public Exportable
{
    Q_OBJECT

public:
    /// The shelf must outlive it.
    DesignTable(DesignShelf &shelf, const QString &workerProgram);

    void setSettings(const GuaranteeSettings &settings);
    /// With the receiver of the selected row.
    GuaranteeSettings selectedSettings() const;
    /// Shows the recommendation for the first use case.
    void showAdvice();

    /// An export is a snapshot, so both are empty until the search has finished.
    FigureContent figureContent() const override;
    QList<std::pair<QString, Sheet>> sheets() const override;

Q_SIGNALS:
    void counterexampleChosen(const retrylab::Experiment &experiment);
    /// See primaryKeyText().
    void keyNoteChanged(const QString &note);

protected:
    void changeEvent(QEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void showEvent(QShowEvent *event) override;

private:
    QLayout *makeSwitches();
    QList<Design> listedDesigns() const;
    void chooseList();
    void requestTable();
    void takeSelection();
    void showHeadline();
    void showState();
    QString spokenResult() const;
    void showKeyNote();
    void retranslate();

    DesignShelf &m_shelf;
    HeadlineBar *m_headline;
    GuaranteePanel *m_panel;
    GuaranteeSource m_withoutKey; ///< Searches the selected design without its primary key.
    QLabel *m_showTitle, *m_detail, *m_status;
    PlainCombo *m_show, *m_level, *m_journal;
    QList<Design> m_visitors;            ///< Selected elsewhere, and not in the chosen list.
    bool m_receiverDeduplicates = false; ///< Which of a design's two rows is selected.
    bool m_isUpdating = false;
};

} // namespace retrylab
