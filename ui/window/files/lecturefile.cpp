#include "window/files/lecturefile.h"

#include "pages/lecture/document/lecturedocument.h"
#include "session/backgroundtask.h"
#include "support/base/errorhistory.h"
#include "window/files/runfiles.h"

#include <QDir>
#include <QFileInfo>
#include <QMessageBox>
#include <QPushButton>

#include <utility>

namespace retrylab {

LectureFile::LectureFile(QWidget *window, LectureDocument &document, RunFiles &files)
    : QObject(&files), m_window(window), m_document(document), m_files(files)
{
    connect(&document, &LectureDocument::replaced, this, [this] {
        m_path.clear();
        m_modified = {};
        m_saveError.reset();
    });
}

void LectureFile::noteOpened(const QString &path, const QDateTime &modified)
{
    if (path.isEmpty())
        return;
    m_path = path;
    m_modified = path.endsWith(u".retrylab", Qt::CaseInsensitive) ? modified : QDateTime();
    m_document.setName(QFileInfo(path).fileName());
    Q_EMIT fileUsed(QFileInfo(path).absoluteFilePath());
}

void LectureFile::save()
{
    if (m_isSaving) {
        m_afterSave = [this] { save(); };
        return;
    }
    if (!m_modified.isValid() || m_document.count() == 0)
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
    if (m_document.count() == 0)
        return Q_EMIT m_files.hintWanted(tr("The lecture is empty, so it was not saved."));
    const QFileInfo current(m_path);
    const QString name = m_path.isEmpty() ? QStringLiteral("lecture") : current.dir().filePath(current.completeBaseName());
    const QString path = m_files.pathFor(tr("Save lecture"), name + QStringLiteral(".retrylab"), tr("Lectures (*.retrylab)"));
    if (!path.isEmpty())
        write(path);
}

void LectureFile::write(const QString &path)
{
    if (m_document.count() == 0)
        return finish(std::nullopt);
    m_isSaving = true;
    m_files.write(m_document.slides(), path, [this, path, revision = m_document.revision()](const Result<QDateTime> &modified) {
        if (modified) {
            m_path = path;
            m_modified = *modified;
            m_document.setName(QFileInfo(path).fileName());
            m_document.markSaved(revision);
            Q_EMIT fileUsed(path);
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
        if (!m_document.isChanged() || m_document.count() == 0)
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
    if (m_document.isOpen())
        m_document.close();
    next();
}

} // namespace retrylab
