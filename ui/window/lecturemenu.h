#pragma once

#include "export/runfile/runfile.h"
#include "session/scratchrunner.h"
#include "widgets/actions.h"

#include <QMenu>

namespace retrylab {

class RunFiles;

/// The Lecture menu: the supplied lecture. It also owns the submenu of a lecture's exports.
class LectureMenu : public QMenu
{
    Q_OBJECT
public:
    LectureMenu(QWidget *window, RunFiles &files, QString workerProgram);

    /// Runs the chapter's scenarios in the background, then emits chapterReady(). It replaces the open lecture.
    void openChapter(bool presents);
    QMenu *exportMenu() const { return m_export; }
    void retranslate();

Q_SIGNALS:
    void chapterReady(const QList<retrylab::SavedRun> &runs, bool presents);
    void addWanted();

private:
    void exportAs(const QString &kind, const QString &preset = {});
    QString askForPath(const QString &kind);

    RunFiles &m_files;
    QString m_workerProgram;
    Actions m_actions;
    QMenu *m_export;
    std::unique_ptr<ScratchRunner> m_runner; ///< Created on first use, because it has a thread.
};

} // namespace retrylab
