#pragma once

#include "program/programattack.h"
#include "run/backgroundtask.h"

#include <QDialog>

class QCheckBox;
class QLabel;
class QLineEdit;
class QListWidget;
class QPlainTextEdit;
class QPushButton;

namespace retrylab {

/// Tests the user's own program, and lists each failure with its trace as soon as it is found. Not modal. Closing the dialog
/// deletes it and terminates the program.
class ProgramWindow : public QDialog
{
    Q_OBJECT
public:
    explicit ProgramWindow(QWidget *parent = nullptr);

protected:
    void changeEvent(QEvent *event) override;

private:
    void choose();
    void chooseNew();
    void makeNew(const QString &language, const QString &path);
    void start();
    void take(const ProgramReport &report);
    void setWorking(bool working);
    void showList();
    void showSummary();
    void showChosen();
    void showMessage(const QString &text);
    void retranslate();

    QLabel *m_rights, *m_summary;
    QLineEdit *m_command;
    QPushButton *m_choose, *m_new, *m_start;
    QCheckBox *m_cutsPower;
    QListWidget *m_list;
    QPlainTextEdit *m_story;
    QList<ProgramFailure> m_failures;
    std::optional<ProgramReport> m_report;
    bool m_isWorking = false;
    int m_runs = 0;                                   ///< Runs of the program in the current test.
    BackgroundTask m_task{QStringLiteral("program")}; ///< Its destructor stops the test and waits for the program to exit.
};

} // namespace retrylab
