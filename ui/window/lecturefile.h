#pragma once

#include "base/error.h"

#include <QDateTime>
#include <QObject>

#include <functional>

class QWidget;

namespace retrylab {

class RunFiles;
class RunList;

/// Links the open lecture (the list of saved runs) to its file: Save, Save as, and the prompt about unsaved changes.
class LectureFile : public QObject
{
    Q_OBJECT
public:
    LectureFile(QWidget *window, RunFiles &files);

    /// The runs of this file were added to the list. The path is empty for a lecture that has no file yet.
    void noteOpened(RunList &list, const QString &path, const QDateTime &modified);
    bool isOpen() const { return m_list != nullptr; }
    /// Null if no lecture is open.
    const RunList *list() const { return m_list; }
    /// Empty if no lecture is open, or it has no file yet.
    const QString &path() const { return m_path; }
    void save();
    /// True if closing now loses nothing, or the user discards the changes. If the lecture has to be written first, returns
    /// false and calls closeAgain once that has succeeded.
    bool mayClose(const std::function<void()> &closeAgain);
    /// Closes the lecture, if one is open, and then calls `next`. Does neither if the user cancels.
    void closeThen(const std::function<void()> &next);

Q_SIGNALS:
    void openChanged();
    /// This file was opened or saved.
    void fileUsed(const QString &path);

private:
    void saveAs();
    void write(const QString &path);
    void finish(bool saved);

    QWidget *m_window;
    RunFiles &m_files;
    RunList *m_list = nullptr;
    QString m_path;
    QDateTime m_modified; ///< Of the file when it was last read or written. Invalid: Save has to ask for a file name.
    bool m_isSaving = false;
    std::function<void()> m_afterSave;
};

} // namespace retrylab
