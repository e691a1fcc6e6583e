#pragma once

#include "support/base/error.h"

#include <QDateTime>
#include <QObject>

#include <functional>
#include <optional>

class QWidget;

namespace retrylab {

class LectureDocument;
class RunFiles;

/// Links the open lecture to its file: Save, Save as, and the prompt about unsaved changes.
class LectureFile : public QObject
{
    Q_OBJECT
public:
    LectureFile(QWidget *window, LectureDocument &document, RunFiles &files);

    /// Call after the document has opened the slides of this file.
    void noteOpened(const QString &path, const QDateTime &modified);
    LectureDocument &document() const { return m_document; }
    /// Empty if no lecture is open, or it has no file yet.
    const QString &path() const { return m_path; }
    /// Of the file when it was last read or written. Invalid if Save has to ask for a file name.
    const QDateTime &modified() const { return m_modified; }
    void save();
    void saveAs();
    /// True if closing now loses nothing, or the user discards the changes. If the lecture has to be written first, returns
    /// false and calls closeAgain afterwards, which asks again if the save has failed.
    bool mayClose(const std::function<void()> &closeAgain);
    /// Closes the lecture, if one is open, and then calls `next`. Does neither if the user cancels.
    void closeThen(const std::function<void()> &next);

Q_SIGNALS:
    /// This file was opened or saved.
    void fileUsed(const QString &path);

private:
    void write(const QString &path);
    void finish(const std::optional<Error> &error);
    enum class Choice { Save, SaveAs, Discard, Cancel };
    Choice askAboutChanges();

    QWidget *m_window;
    LectureDocument &m_document;
    RunFiles &m_files;
    QString m_path;
    QDateTime m_modified;
    std::optional<Error> m_saveError; ///< Why the last save failed.
    bool m_isSaving = false;
    std::function<void()> m_afterSave;
};

} // namespace retrylab
