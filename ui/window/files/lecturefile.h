#pragma once

#include "support/base/error.h"

#include <QDateTime>
#include <QObject>

#include <functional>
#include <optional>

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
    /// Of the file when it was last read or written. Invalid if Save has to ask for a file name.
    const QDateTime &modified() const { return m_modified; }
    void save();
    /// True if closing now loses nothing, or the user discards the changes. If the lecture has to be written first, returns
    /// false and calls closeAgain afterwards, which asks again if the save has failed.
    bool mayClose(const std::function<void()> &closeAgain);
    /// Closes the lecture, if one is open, and then calls `next`. Does neither if the user cancels.
    void closeThen(const std::function<void()> &next);

Q_SIGNALS:
    void openChanged();
    /// The lecture was edited, saved or closed.
    void changed();
    /// This file was opened or saved.
    void fileUsed(const QString &path);

private:
    void saveAs();
    void write(const QString &path);
    void finish(const std::optional<Error> &error);
    enum class Choice { Save, SaveAs, Discard, Cancel };
    Choice askAboutChanges();

    QWidget *m_window;
    RunFiles &m_files;
    RunList *m_list = nullptr;
    QString m_path;
    QDateTime m_modified;
    std::optional<Error> m_saveError; ///< Why the last save failed.
    bool m_isSaving = false;
    std::function<void()> m_afterSave;
};

} // namespace retrylab
