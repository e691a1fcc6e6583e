#pragma once

#include "pages/lecture/document/lecturedocument.h"
#include "session/labsession.h"
#include "widgets/actions.h"
#include "window/pagerouter.h"

#include <QMainWindow>

#include <memory>
#include <optional>

class QLabel;
class QMenu;

class QShortcut;

class QToolButton;

namespace retrylab {

class Appearance;
class HelpMenu;
class LabFiles;
class LectureMenu;
class LectureWorkflow;
class LessonsMenu;
class MessageBar;
class Presentation;
class RunBar;
class RunControls;
class RunFiles;
class StatusLine;
class WakeLock;
class WindowZoom;
class WorkKeeper;

/// The window: puts its parts together, each with actions, texts and settings of its own. PageRouter manages the pages.
class MainWindow : public QMainWindow
{
    Q_OBJECT
public:
    /// Nothing is opened, and no page made, before openFile(), so that the first paint need not wait.
    explicit MainWindow(const QString &workerProgram, QWidget *parent = nullptr);
    ~MainWindow() override;

    /// Makes the file where there is none, if it may.
    void openFile(const QString &path, bool mayMake = true);
    /// The same for a file that the user has not asked for: it is left alone if another window has it open.
    void openLastFile(const QString &path);
    /// A lab file, or kept runs.
    void openGiven(const QString &path, bool mayMake = true);
    /// The same, or a class download. Any other kind of file is reported.
    void openAny(const QString &path, bool mayMake = false);
    /// What a class has handed in to this folder.
    void showClass(const QString &folder);
    void restoreSettings();
    /// Shows what prepareSettings() has reported.
    void reportSettingsProblem(const Error &error);
    /// Keeps a recovery copy of unsaved work in one of these folders, and offers the copies left there. Only for interactive use.
    void startRecovery(const QStringList &roots);

    LabSession &session() { return m_session; }
    LabView &view() { return m_router.lab(); }
    RunControls &controls() { return *m_controls; }
    LectureDocument &lecture() { return m_lecture; }
    Presentation &presentation();
    Appearance &appearance() { return *m_appearance; }

    /// For an audience: the whole screen, large type, strong contrast, few controls. The Lecture page presents its slides.
    void setPresenting(bool presenting);

    using Page = PageRouter::Page;
    void showPage(Page page) { m_router.showPage(page); }
    void showLastPage() { m_router.showLastPage(); }
    /// A teacher's own, from this folder, for this time.
    void useLessons(const QString &directory);

protected:
    void changeEvent(QEvent *event) override;
    void closeEvent(QCloseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void dragEnterEvent(QDragEnterEvent *event) override;
    void dropEvent(QDropEvent *event) override;

private:
    void connectPages();
    void connectRunFiles();
    void connectKeeper();
    void setProjecting(bool presenting);
    QList<SavedRun> shownRuns(bool asPage) const;
    void openLabIfNone();
    void saveSettings();
    void makeMenus();
    void updatePresentButton();
    void showWhatIfButton();
    void retranslate();
    void refresh();
    void updateStatus();

    void showFigure();
    void showSheets();

    LabSession m_session;
    LectureDocument m_lecture;
    MessageBar *m_messages;
    PageRouter m_router;
    Actions m_actions;
    std::unique_ptr<WorkKeeper> m_keeper;
    std::unique_ptr<LectureWorkflow> m_workflow;
    RunControls *m_controls;
    LabFiles *m_files;
    RunFiles *m_runFiles;
    Appearance *m_appearance;
    LectureMenu *m_lectureMenu;
    LessonsMenu *m_lessonsMenu;
    HelpMenu *m_helpMenu;
    QAction *m_present, *m_asks, *m_defaults;
    QShortcut *m_blank;
    bool m_presenting = false;
    QMenu *m_fileMenu, *m_exportMenu, *m_runMenu, *m_viewMenu;
    QAction *m_labRunPlace, *m_labViewPlace; ///< The lab page's actions go before these separators.
    QList<QAction *> m_labActions;
    RunBar *m_tools;
    QToolButton *m_presentButton, *m_whatIf = nullptr;
    WindowZoom *m_zoom;
    WakeLock *m_wakeLock;
    StatusLine *m_status;
    std::pair<quint64, int> m_toldInRun; ///< The last error: of which run, and after how many events.
};

} // namespace retrylab
