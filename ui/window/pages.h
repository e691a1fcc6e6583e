#pragma once

#include <QWidget>

#include <functional>

class QAction;
class QGridLayout;
class QHBoxLayout;
class QStackedWidget;
class QTabBar;
class QToolButton;

namespace retrylab {

class PageView;

/// The pages of the window behind their tabs. Each is made when it is first needed, so that the window opens at once.
class Pages : public QWidget
{
    Q_OBJECT
public:
    /// `messages` goes below every page, where it moves no control when it appears. In a presentation it covers the page's
    /// lower edge instead, so that the picture keeps its size.
    explicit Pages(QWidget *messages, QWidget *parent = nullptr);

    /// The tab says what the action says.
    void add(QAction *turn, std::function<PageView *()> make);
    /// Its tab is the chosen one from the start; the page is made when it is needed.
    void beginWith(int page);
    void turnTo(int page);
    int currentIndex() const;
    /// What add() made for the page that is shown.
    PageView *current() const;
    /// An audience sees no tabs.
    void setPresenting(bool presenting);
    /// Places the run controls beside the tabs, unless a page has a place for them. The other tools follow, except in a presentation.
    void addTools(QWidget *runControls, QWidget *others);
    /// Makes the page if that has not been done.
    void need(int page);
    void retranslate();

Q_SIGNALS:
    void turned(int page);

private:
    void showName();
    void placeToolbar();
    void placeMessages();

    struct Page
    {
        std::function<PageView *()> make;
        QWidget *area = nullptr; ///< None before the page is made.
    };

    QTabBar *m_tabs;
    QToolButton *m_name; ///< Replaces the tabs in a presentation.
    QHBoxLayout *m_header;
    QGridLayout *m_body;
    QStackedWidget *m_stack;
    QWidget *m_messages;
    QWidget *m_runControls = nullptr, *m_otherTools = nullptr, *m_pageTools = nullptr;
    QList<Page> m_pages;
    bool m_presenting = false;
};

} // namespace retrylab
