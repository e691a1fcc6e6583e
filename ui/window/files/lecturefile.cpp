#include "window/files/lecturefile.h"

#include "pages/lab/presentation/runlist.h"
#include "session/backgroundtask.h"
#include "support/base/errorhistory.h"
#include "window/files/runfiles.h"

#include <QDir>
#include <QFileInfo>
#include <QMessageBox>
#include <QPushButton>

#include <utility>

namespace retrylab {

LectureFile::LectureFile(QWidget *window, RunFiles &files) : QObject(&files), m_window(window), m_files(files) {}

void LectureFile::noteOpened(RunList &list, const QString &path, const QDateTime &modified)
{
    if (!path.isEmpty())
        Q_EMIT fileUsed(QFileInfo(path).absoluteFilePath());
    if (isOpen()) { // The list now combines several files, so none of them is overwritten without asking.
        m_modified = {};
        return;
    }
    m_list = &list;
    m_path = path;
    m_modified = path.endsWith(u".retrylab", Qt::CaseInsensitive) ? modified : QDateTime();
    m_saveError.reset();
    connect(m_list, &RunList::edited, this, &LectureFile::changed);
    connect(m_list, &RunList::saveWanted, this, &LectureFile::save);
    connect(m_list, &RunList::saveAsWanted, this, &LectureFile::saveAs);
    connect(m_list, &RunList::closeWanted, this, [this] { closeThen([] {}); });
    Q_EMIT openChanged();
}

void LectureFile::save()
{
    if (m_isSaving) {
        m_afterSave = [this] { save(); };
        return;
    }
    if (m_list->isEmpty())
        return Q_EMIT m_files.hintWanted(tr("The lecture is empty, so it was not saved."));
    if (!m_modified.isValid())
        return saveAs();
    m_isSaving = true;
    const auto isUnchanged = [path = m_path, expected = m_modified] {
        const QFileInfo file(path);
        return !file.exists() || file.lastModified() == expected;
    };
    BackgroundTask::run(*this, isUnchanged, [this, path = m_path](bool mayOverwrite) {
        if (mayOverwrite)
            return write(path);
        const Error conflict{ErrorCode::BadArgument,
                             tr("The lecture was not saved: %1 has changed since you opened it. Use “Save as…” to "
                                "replace that file or choose another name.")
                                 .arg(QDir::toNativeSeparators(path)),
                             {}};
        Q_EMIT m_files.failed(conflict);
        finish(conflict);
    });
}

void LectureFile::saveAs()
{
    if (m_isSaving) {
        m_afterSave = [this] { saveAs(); };
        return;
    }
    const QFileInfo current(m_path);
    const QString name = m_path.isEmpty() ? QStringLiteral("lecture") : current.dir().filePath(current.completeBaseName());
    const QString path = m_files.askForRunFile(tr("Save lecture"), name + QStringLiteral(".retrylab"));
    if (!path.isEmpty())
        write(path);
}

void LectureFile::write(const QString &path)
{
    if (m_list->isEmpty())
        return finish(std::nullopt);
    m_isSaving = true;
    m_files.write(m_list->runs(), path, [this, path, revision = m_list->revision()](const Result<QDateTime> &modified) {
        if (modified) {
            m_path = path;
            m_modified = *modified;
            m_list->markSaved(revision);
            Q_EMIT fileUsed(path);
            Q_EMIT changed();
        }
        finish(modified ? std::nullopt : std::optional(modified.error()));
    });
}

void LectureFile::finish(const std::optional<Error> &error)
{
    m_isSaving = false;
    m_saveError = error;
    if (const auto next = std::exchange(m_afterSave, {}))
        next();
}

LectureFile::Choice LectureFile::askAboutChanges()
{
    QString text = tr("The lecture has unsaved changes.");
    if (m_saveError)
        text += QStringLiteral("\n\n") + recordError(*m_saveError);
    QMessageBox box(m_saveError ? QMessageBox::Warning : QMessageBox::Question, tr("Save lecture"), text,
                    QMessageBox::Save | QMessageBox::Discard | QMessageBox::Cancel, m_window);
    box.setTextFormat(Qt::PlainText);
    box.button(QMessageBox::Discard)->setText(tr("Discard")); // Qt's Korean label means "Ignore".
    // Without a file, Save asks for a name anyway.
    QPushButton *elsewhere = m_modified.isValid() ? box.addButton(tr("Save as…"), QMessageBox::AcceptRole) : nullptr;
    box.setDefaultButton(QMessageBox::Save);
    if (elsewhere && m_saveError)
        box.setDefaultButton(elsewhere);
    box.exec();
    if (elsewhere && box.clickedButton() == elsewhere)
        return Choice::SaveAs;
    const auto answer = box.standardButton(box.clickedButton());
    return answer == QMessageBox::Save ? Choice::Save : answer == QMessageBox::Discard ? Choice::Discard : Choice::Cancel;
}

bool LectureFile::mayClose(const std::function<void()> &closeAgain)
{
    if (!m_isSaving) {
        if (!isOpen() || !m_list->isChanged() || m_list->isEmpty())
            return true;
        const Choice choice = askAboutChanges();
        if (choice == Choice::Discard || choice == Choice::Cancel)
            return choice == Choice::Discard;
        choice == Choice::Save ? save() : saveAs();
    }
    if (m_isSaving)
        m_afterSave = closeAgain;
    return false;
}

void LectureFile::closeThen(const std::function<void()> &next)
{
    if (!mayClose([this, next] { closeThen(next); }))
        return;
    if (isOpen()) {
        m_list->disconnect(this);
        std::exchange(m_list, nullptr)->clear();
        m_path.clear();
        Q_EMIT openChanged();
        Q_EMIT changed();
    }
    next();
}

} // namespace retrylab
