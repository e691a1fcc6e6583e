#pragma once

#include "breakpage/designshelf.h"
#include "run/labsession.h"
#include "window/actions.h"

#include <QMainWindow>

#include <optional>

class QLabel;
class QMenu;

namespace retrylab {

class Appearance;
class ElidedLabel;
class HelpMenu;
class LabFiles;
class LabView;
class LessonsMenu;
class LessonsView;
class MessageBar;
class Pages;
class PageView;
class RunControls;
class RunFiles;
class TaskBar;
class Tour;

/// The window: puts its parts together, each with actions, texts and settings of its own, and leads from page to page.
class MainWindow : public QMainWindow
{
    Q_OBJECT
public:
    /// Nothing is opened, and no page made, before openFile(), so that the first paint need not wait.
    explicit MainWindow(const QString &workerProgram, QWidget *parent = nullptr);
    ~MainWindow() override;

    /// Makes the file where there is none, if it may.
    void openFile(const QString &path, bool mayMake = true);
    /// A lab file, or kept runs.
    void openGiven(const QString &path, bool mayMake = true);
    /// What a class has handed in to this folder.
    void showClass(const QString &folder);
    void restoreSettings();

    LabSession &session() { return m_session; }
    LabView &view();
    RunControls &controls() { return *m_controls; }
    Appearance &appearance() { return *m_appearance; }

    /// For an audience: the whole screen, large type, strong contrast, few controls, slow motion.
    void setPresenting(bool presenting);

    enum class Page { Lessons, Lab, Break, PowerCut, Retention }; ///< In the order of the tabs.
    void showPage(Page page);
    /// Shows the page that the user last chose, in this or an earlier session.
    void showLastPage();
    /// A teacher's own, from this folder, for this time.
    void useLessons(const QString &directory);

protected:
    void changeEvent(QEvent *event) override;
    void closeEvent(QCloseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void dragEnterEvent(QDragEnterEvent *event) override;
    void dropEvent(QDropEvent *event) override;

private:
    struct Tab
    {
        const char *name;
        const char *tip;
        PageView *(MainWindow::*makePage)();
    };
    static Tab tabOf(Page page);
    void addTab(Page page);
    PageView *makeLab();
    PageView *makeBreak();
    PageView *makePowerCut();
    PageView *makeRetention();
    PageView *makeLessons();
    LessonsView &lessons();
    void makeMenus();
    void retranslate();
    void refresh();
    void updateStatus();

    void connectTask();
    void showRound();
    void goOn(const DiskState &state, const FileSettings &settings, const PowerCut &cut);
    void leaveCut();
    QString nameOf(Page page) const;
    void replay(const Experiment &experiment, Page from);
    void lend(const Experiment &experiment, Page from);
    void showFigure();
    void showSheets();

    QString m_workerProgram;
    LabSession m_session;
    DesignShelf m_designs;
    MessageBar *m_messages;
    TaskBar *m_task; ///< Above the lab, while there is one,
    Tour *m_tour;    ///< and so is this.
    Pages *m_pages;
    Actions m_actions;
    QList<QAction *> m_pageActions; ///< By Page.
    RunControls *m_controls;
    LabFiles *m_files;
    RunFiles *m_runFiles;
    Appearance *m_appearance;
    LabView *m_view = nullptr;
    QByteArray m_layout; ///< Of the lab's page, from the settings.
    LessonsView *m_lessons = nullptr;
    LessonsMenu *m_lessonsMenu;
    HelpMenu *m_helpMenu;
    QAction *m_present, *m_asks, *m_defaults;
    bool m_presenting = false;
    QMenu *m_fileMenu, *m_runMenu, *m_viewMenu;
    QAction *m_pageName; ///< On the toolbar, where the tabs are hidden.
    QToolBar *m_tools;
    ElidedLabel *m_status;
    QLabel *m_fileStatus;
    std::pair<quint64, int> m_toldInRun; ///< The last error: of which run, and after how many events.
    QString m_beforeCut; ///< The lab file before going on from a power cut; empty: it is still open.
};

} // namespace retrylab
