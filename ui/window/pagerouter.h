#pragma once

#include "pages/designs/designshelf.h"
#include "session/labsession.h"
#include "widgets/actions.h"

#include <QObject>

#include <functional>

class QMainWindow;
class QSettings;

namespace retrylab {

class DesignsView;
class LabView;
class LectureView;
class LessonsView;
class MessageBar;
class Pages;
class PageView;
class RetentionView;

/// Creates each page of the window on first use, and carries experiments from the other pages to the
/// lab page. It knows nothing about menus or the toolbar.
///
/// To add a page, extend Page and tabOf(), and write its make function.
class PageRouter : public QObject
{
    Q_OBJECT
public:
    enum class Page { Lessons, Lab, Designs, Durability, Retention, Lecture }; ///< In the order of the tabs.

    /// Sets the central widget of `window`. `pace` returns the speed for the runs that the router starts.
    PageRouter(QMainWindow &window, LabSession &session, MessageBar &messages, QString workerProgram, std::function<int()> pace);

    /// Adds the tabs, and one action for each to the window.
    void addTabs();
    /// The Lecture page needs the files and the exports of the window.
    void setLectureMaker(std::function<LectureView *()> make) { m_makeLecture = std::move(make); }
    Pages &pages() const { return *m_pages; }
    DesignShelf &designs() { return m_designs; }

    void showPage(Page page);
    /// Shows the page that the user last chose, in this or an earlier session.
    void showLastPage();
    /// Each of these creates its page if necessary.
    LabView &lab();
    LessonsView &lessons();
    LectureView &lecture();
    /// Opens the coding page for a program in any language.
    void showOwnProgram();
    /// Opens the table of guarantees with a recommendation.
    void showDesignAdvice();
    bool isLabShown() const;
    bool isLectureShown() const;
    /// Whether the lessons page is shown and waits for a prediction.
    bool isLessonAsking() const;

    void restore(const QSettings &settings);
    void save(QSettings &settings) const;
    void retranslate();

Q_SIGNALS:
    void labCreated(retrylab::LabView *lab);
    void lessonsCreated(retrylab::LessonsView *lessons);
    void pageShown(retrylab::PageView *page);
    /// The user has used the Lab's key or menu entry, even if its page was already shown.
    void labChosen();
    void addToLectureWanted();
    void manualWanted(const QString &link);

private:
    struct Tab
    {
        const char *name;
        const char *tip;
        PageView *(PageRouter::*makePage)();
    };
    static Tab tabOf(Page page);
    PageView *makeLab();
    PageView *makeDesigns();
    PageView *makeDurability();
    PageView *makeRetention();
    PageView *makeLessons();
    PageView *makeLecture();
    void restoreLab();
    void playCounterexample(const Experiment &experiment);
    void lend(const Experiment &experiment, Page from);
    void replay(const Experiment &experiment, Page from);

    LabSession &m_session;
    MessageBar &m_messages;
    QString m_workerProgram;
    std::function<int()> m_pace;
    DesignShelf m_designs;
    Pages *m_pages;
    Actions m_actions;
    QList<QAction *> m_pageActions; ///< Indexed by Page.
    LabView *m_lab = nullptr;
    LessonsView *m_lessons = nullptr;
    DesignsView *m_designsPage = nullptr;
    RetentionView *m_retention = nullptr;
    std::function<LectureView *()> m_makeLecture;
    LectureView *m_lecture = nullptr;
    QByteArray m_labLayout; ///< From the settings, until the lab page is created.
};

} // namespace retrylab
