#pragma once

#include "guarantees/guarantee.h"

#include <QDialog>

class QCheckBox;
class QLabel;
class QPushButton;

namespace retrylab {

class GuaranteePanel;
class PlainCombo;

/// The table of all designs' guarantees, which also answers "Which design should I use?". Not modal.
class AllDesignsDialog : public QDialog
{
    Q_OBJECT
public:
    AllDesignsDialog(const QString &workerProgram, QWidget *parent);

    void setSettings(const GuaranteeSettings &settings);
    /// They follow the built-in designs in the full table.
    void setOwnDesigns(const QList<Design> &own);
    void showChapter();
    /// Shows the recommendation for the first use case.
    void showAdvice();

Q_SIGNALS:
    void counterexampleChosen(const retrylab::Experiment &experiment);
    void designChosen(const retrylab::Design &design, const retrylab::GuaranteeSettings &settings);

protected:
    void changeEvent(QEvent *event) override;

private:
    QLayout *makeSwitches();
    QLayout *makeButtons();
    void requestTable();
    void showState();
    void exportFigure();
    void exportText();
    void retranslate();

    GuaranteePanel *m_panel;
    QLabel *m_showTitle, *m_advice, *m_detail, *m_status;
    PlainCombo *m_show, *m_level, *m_journal;
    QCheckBox *m_receiver;
    QPushButton *m_copy, *m_figure, *m_text, *m_use, *m_close;
    QList<Design> m_own;
};

} // namespace retrylab
