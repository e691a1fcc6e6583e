#pragma once

#include <QWidget>

#include <functional>

class QAction;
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
    /// above: shown between the tabs and every page.
    explicit Pages(QWidget *above, QWidget *parent = nullptr);

    /// The tab says what the action says.
    void add(QAction *turn, std::function<PageView *()> make);
    /// Its tab is the chosen one from the start; the page is made when it is needed.
    void beginWith(int page);
    void turnTo(int page);
    /// What add() made for the page that is shown.
    PageView *current() const;
    /// An audience sees no tabs, and on a narrow screen no fields either: what is shown has their place.
    void setPresenting(bool presenting);
    /// Says which page is shown, and has the others behind it: for where the tabs have no room. The caller places it.
    QToolButton *nameButton() const { return m_name; }
    /// Makes the page if that has not been done.
    void need(int page);
    void retranslate();

Q_SIGNALS:
    void turned(int page);

protected:
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void showName();
    void updateZoom();
    void makeRoom();
    static PageView *pageIn(const QWidget *area);

    struct Page
    {
        std::function<PageView *()> make;
        QWidget *area = nullptr; ///< None before the page is made.
    };

    QTabBar *m_tabs;
    QToolButton *m_name;
    QStackedWidget *m_stack;
    QList<Page> m_pages;
    bool m_presenting = false;
};

} // namespace retrylab
