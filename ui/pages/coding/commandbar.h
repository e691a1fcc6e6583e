#pragma once

#include "handlers/stages/newprogram.h"

#include <QWidget>

class QAction;
class QCheckBox;
class QLineEdit;
class QPushButton;

namespace retrylab {

/// The command of a user's own program, and the buttons that choose or create one.
class CommandBar : public QWidget
{
    Q_OBJECT
public:
    CommandBar();

    QString command() const;
    bool cutsPower() const;
    /// Stores the command for the next session.
    void remember() const;

Q_SIGNALS:
    /// A program was chosen or created, or the user has finished typing a command.
    void commandChanged();
    void testRequested();
    /// Follows commandChanged() if a program was created.
    void created(const QString &message);
    void failed(const retrylab::Error &error);

protected:
    void changeEvent(QEvent *event) override;

private:
    void choose();
    void chooseNew(ProgramTemplate kind);
    void makeNew(const QString &language, const QString &path, ProgramTemplate kind);
    void setCommand(const QString &text);
    void retranslate();

    QLineEdit *m_command;
    QPushButton *m_choose, *m_new;
    QCheckBox *m_cutsPower;
    QAction *m_newStarter, *m_newCorrect;
};

} // namespace retrylab
