#pragma once

#include "program/newprogram.h"
#include "program/programreport.h"
#include "run/backgroundtask.h"

#include <QDialog>

class QAction;
class QCheckBox;
class QLabel;
class QLineEdit;
class QPushButton;

namespace retrylab {

class CheckListView;

/// Tests the user's own program, and shows the result of each check as soon as it is known. Not modal. Closing the dialog deletes
/// it and terminates the program.
class ProgramWindow : public QDialog
{
    Q_OBJECT
public:
    explicit ProgramWindow(QWidget *parent = nullptr);

protected:
    void changeEvent(QEvent *event) override;

private:
    void choose();
    void chooseNew(ProgramTemplate kind);
    void makeNew(const QString &language, const QString &path, ProgramTemplate kind);
    void start();
    void take(const ProgramReport &report);
    void setWorking(bool working);
    void showSummary();
    void showMessage(const QString &text);
    void retranslate();

    QLabel *m_rights, *m_summary;
    QLineEdit *m_command;
    QPushButton *m_choose, *m_new, *m_start;
    QCheckBox *m_cutsPower;
    QAction *m_newStarter, *m_newCorrect;
    CheckListView *m_checks;
    std::optional<ProgramReport> m_report;
    bool m_isWorking = false;
    QString m_testedCommand;
    BackgroundTask m_task{QStringLiteral("program")}; ///< Its destructor stops the test and waits for the program to exit.
};

} // namespace retrylab
