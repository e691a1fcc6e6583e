#pragma once

#include "ui/window/walksandbox.h"

#include <QAbstractButton>
#include <QApplication>
#include <QFileDialog>
#include <QInputDialog>
#include <QLineEdit>
#include <QMessageBox>
#include <QPointer>
#include <QRandomGenerator>

#include <cstdio>

namespace retrylab::walk {

/// Unbuffered, so that the last line before a crash names its cause.
inline void logStep(const QString &text)
{
    std::fprintf(stderr, "%s\n", qUtf8Printable(text));
}

/// Answers message boxes, input dialogs and file dialogs as soon as they open.
class DialogAnswerer : public QObject
{
public:
    DialogAnswerer(Sandbox &sandbox, QRandomGenerator &random) : m_sandbox(sandbox), m_random(random)
    {
        qApp->installEventFilter(this);
    }

    static bool answers(const QObject *object)
    {
        return qobject_cast<const QMessageBox *>(object) || qobject_cast<const QInputDialog *>(object) ||
               qobject_cast<const QFileDialog *>(object);
    }
    /// Whether a question always gets the answer that proceeds, instead of a random one.
    void setConfirms(bool confirms) { m_confirms = confirms; }
    /// Answers the open dialogs without delivering any other event.
    void answerNow() { QCoreApplication::sendPostedEvents(this); }
    /// The files that the app has written to the paths that it was given.
    QStringList savedFiles() const
    {
        QStringList files;
        for (const QString &folder : m_folders) {
            for (const QFileInfo &file : QDir(folder).entryInfoList(QDir::Files, QDir::Name))
                files << file.filePath();
        }
        return files;
    }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override
    {
        if (event->type() == QEvent::Show && answers(watched)) {
            const QPointer dialog(qobject_cast<QDialog *>(watched));
            QMetaObject::invokeMethod(
                this, [this, dialog] { answer(dialog); }, Qt::QueuedConnection);
        }
        return false;
    }

private:
    template<typename T>
    T oneOf(const QList<T> &items)
    {
        return items[m_random.bounded(int(items.size()))];
    }

    void answer(QDialog *dialog)
    {
        if (!dialog || !dialog->isVisible())
            return;
        if (auto *box = qobject_cast<QMessageBox *>(dialog))
            return clickButton(*box);
        if (auto *files = qobject_cast<QFileDialog *>(dialog))
            return chooseFile(*files);
        if (auto *input = qobject_cast<QInputDialog *>(dialog); input && input->inputMode() == QInputDialog::TextInput)
            input->setTextValue("Ada");
        logStep("      accept " + dialog->windowTitle());
        dialog->accept();
    }

    void clickButton(QMessageBox &box)
    {
        QList<QAbstractButton *> buttons = box.buttons();
        buttons.removeIf([&](QAbstractButton *button) {
            const QMessageBox::ButtonRole role = box.buttonRole(button);
            return !button->isEnabled() || (m_confirms && (role == QMessageBox::RejectRole || role == QMessageBox::NoRole));
        });
        if (buttons.isEmpty())
            return box.reject();
        const QPointer button(oneOf(buttons));
        logStep("      answer “" + box.text().simplified().left(60) + "” with " + button->text());
        button->click();
        if (button && box.isVisible()) // For example, after “Show Details”.
            box.reject();
    }

    void chooseFile(QFileDialog &dialog)
    {
        const QString path = pathFor(dialog);
        logStep("      answer “" + dialog.windowTitle() + "” with " + (path.isEmpty() ? "Cancel" : path));
        if (path.isEmpty())
            return dialog.reject();
        const QPointer<QDialog> guard(&dialog);
        dialog.findChild<QLineEdit *>("fileNameEdit")->setText(path);
        guard->accept();
        if (guard && guard->isVisible())
            guard->reject();
    }

    /// A new path for saving. For opening, a file that the app has saved, if possible of the right type.
    QString pathFor(const QFileDialog &dialog)
    {
        const bool wantsFolder = dialog.fileMode() == QFileDialog::Directory;
        if (wantsFolder || dialog.acceptMode() == QFileDialog::AcceptSave) {
            m_folders << m_sandbox.newFolder();
            const QString suggested = QFileInfo(dialog.findChild<QLineEdit *>("fileNameEdit")->text()).fileName();
            return wantsFolder ? m_folders.constLast() : m_folders.constLast() + '/' + (suggested.isEmpty() ? "file" : suggested);
        }
        const QString patterns = dialog.selectedNameFilter().section(u'(', -1).remove(u')');
        const QStringList all = savedFiles();
        QStringList matching = all;
        matching.removeIf([&](const QString &path) { return !QDir::match(patterns, QFileInfo(path).fileName()); });
        return all.isEmpty() ? QString() : oneOf(matching.isEmpty() ? all : matching);
    }

    Sandbox &m_sandbox;
    QRandomGenerator &m_random;
    QStringList m_folders;
    bool m_confirms = false;
};

} // namespace retrylab::walk
