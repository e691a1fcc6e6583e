#include "window/lecturefile.h"

#include "killpage/runlist.h"
#include "run/backgroundtask.h"
#include "window/runfiles.h"

#include <QDir>
#include <QFileInfo>
#include <QMessageBox>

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
        finish(false);
        Q_EMIT m_files.failed({ErrorCode::BadArgument,
                               tr("The lecture was not saved: %1 has changed since you opened it. Use “Save as…” to "
                                  "replace that file or choose another name.")
                                   .arg(QDir::toNativeSeparators(path)),
                               {}});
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
        return finish(false);
    m_isSaving = true;
    m_files.write(m_list->runs(), path, [this, path, revision = m_list->revision()](const Result<QDateTime> &modified) {
        if (modified) {
            m_path = path;
            m_modified = *modified;
            m_list->markSaved(revision);
            Q_EMIT fileUsed(path);
        }
        finish(bool(modified));
    });
}

void LectureFile::finish(bool saved)
{
    m_isSaving = false;
    if (const auto next = std::exchange(m_afterSave, {}); next && saved)
        next();
}

bool LectureFile::mayClose(const std::function<void()> &closeAgain)
{
    if (!m_isSaving) {
        if (!isOpen() || !m_list->isChanged() || m_list->isEmpty())
            return true;
        const auto answer = QMessageBox::question(m_window, tr("Save lecture"), tr("The lecture has unsaved changes."),
                                                  QMessageBox::Save | QMessageBox::Discard | QMessageBox::Cancel,
                                                  QMessageBox::Save);
        if (answer != QMessageBox::Save)
            return answer == QMessageBox::Discard;
        save();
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
    }
    next();
}

} // namespace retrylab
