#pragma once

#include "pages/lecture/lectureview.h"
#include "session/scratchrunner.h"
#include "widgets/actions.h"

#include <QMenu>

namespace retrylab {

class RunFiles;

/// The Lecture menu, whose actions the Lecture page shares. It also owns the submenu of a lecture's exports.
class LectureMenu : public QMenu
{
    Q_OBJECT
public:
    enum class Use { Edit, Present, PresentShort }; ///< Of the supplied lecture.

    LectureMenu(QWidget *window, RunFiles &files, QString workerProgram);

    /// Runs the supplied lecture's examples in the background, and then emits suppliedReady().
    void prepareSupplied(Use use);
    void offerToResume() { m_resume->setEnabled(true); }
    QMenu *exportMenu() const { return m_export; }
    LectureView::Services pageServices() const;
    void retranslate();

Q_SIGNALS:
    void suppliedReady(const QList<retrylab::SavedRun> &slides, retrylab::LectureMenu::Use use);
    void resumeWanted();
    void newWanted();
    void fileWanted();
    void addWanted();

private:
    QAction *makeAction(const QString &id, const char *name, const char *tip, const std::function<void()> &act);
    QAction *addEntry(QMenu &menu, const QString &id, const char *name, const char *tip, const std::function<void()> &act);
    void addExports();
    void exportAs(const QString &kind, const QString &preset = {});
    QString askForPath(const QString &kind);

    RunFiles &m_files;
    QString m_workerProgram;
    Actions m_actions;
    QMenu *m_export;
    QAction *m_presentSupplied, *m_presentShort, *m_resume, *m_openSupplied, *m_new, *m_open, *m_saveAs, *m_close;
    std::unique_ptr<ScratchRunner> m_runner; ///< Created on first use, because it has a thread.
};

} // namespace retrylab
