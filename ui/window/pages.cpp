#include "window/pages.h"

#include "session/pageview.h"
#include "widgets/card.h"

#include <QAction>
#include <QCoreApplication>
#include <QGridLayout>
#include <QKeyEvent>
#include <QScopedValueRollback>
#include <QScrollArea>
#include <QSignalBlocker>
#include <QStackedWidget>
#include <QTabBar>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

/// Has a line between it and the page.
class Toolbar : public QWidget
{
protected:
    void paintEvent(QPaintEvent *) override { QPainter(this).fillRect(0, height() - 1, width(), 1, colorsOf(palette()).line); }
};

/// A scroll area takes the arrow keys that its children ignore. In a presentation, they are meant for the window.
class PageArea : public QScrollArea
{
public:
    explicit PageArea(const bool &isPresenting) : m_isPresenting(isPresenting) {}

protected:
    void keyPressEvent(QKeyEvent *event) override
    {
        const bool isArrow = event->key() >= Qt::Key_Left && event->key() <= Qt::Key_Down;
        // The window answers with a step, for which a page may send a child a key that arrives here again.
        if (!isArrow || !m_isPresenting || m_isForwarding)
            return QScrollArea::keyPressEvent(event);
        const QScopedValueRollback forwarding(m_isForwarding, true);
        QCoreApplication::sendEvent(window(), event);
        event->accept();
    }

private:
    const bool &m_isPresenting;
    bool m_isForwarding = false;
};

} // namespace

Pages::Pages(QWidget *messages, QWidget *parent)
    : QWidget(parent), m_tabs(new QTabBar), m_name(new QToolButton), m_header(new QHBoxLayout), m_body(new QGridLayout),
      m_stack(new QStackedWidget), m_messages(messages)
{
    m_tabs->setObjectName(QStringLiteral("pages"));
    m_tabs->setDocumentMode(true);
    m_tabs->setDrawBase(false);
    m_tabs->setExpanding(false);
    m_name->setObjectName(QStringLiteral("pageName"));
    m_name->setPopupMode(QToolButton::InstantPopup);
    m_name->setFocusPolicy(Qt::TabFocus);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    m_name->hide();
    m_header->setContentsMargins(2, 3, kPageMargin, 2);
    m_header->addWidget(m_tabs);
    m_header->addWidget(m_name);
    auto *toolbar = new Toolbar;
    toolbar->setLayout(m_header);
    layout->addWidget(toolbar);
    layout->addLayout(m_body, 1);
    m_body->addWidget(m_stack, 0, 0);
    m_body->setRowStretch(0, 1);
    placeMessages();
    connect(m_tabs, &QTabBar::currentChanged, this, [this](int page) {
        need(page);
        m_stack->setCurrentWidget(m_pages[page].area);
        showName();
        placeToolbar();
        Q_EMIT turned(page);
    });
}

void Pages::add(QAction *turn, std::function<PageView *()> make)
{
    const QSignalBlocker quiet(m_tabs); // The first tab is turned to at once.
    const int tab = m_tabs->addTab(QString());
    m_pages.append({std::move(make)});
    m_name->addAction(turn);
    const auto write = [this, turn, tab] {
        m_tabs->setTabText(tab, turn->text());
        m_tabs->setTabToolTip(tab, turn->toolTip());
        showName();
    };
    connect(turn, &QAction::changed, this, write);
    write();
}

void Pages::addTools(QWidget *runControls, QWidget *others)
{
    m_runControls = runControls;
    m_otherTools = others;
    m_header->addStretch();
    m_header->addWidget(runControls);
    m_header->addWidget(others);
}

void Pages::beginWith(int page)
{
    const QSignalBlocker quiet(m_tabs);
    m_tabs->setCurrentIndex(page);
    showName();
}

void Pages::showName()
{
    m_name->setText(m_tabs->tabText(m_tabs->currentIndex()));
}

void Pages::turnTo(int page)
{
    m_tabs->setCurrentIndex(page);
}

int Pages::currentIndex() const
{
    return m_tabs->currentIndex();
}

PageView *Pages::current() const
{
    const auto *scrolling = qobject_cast<const QScrollArea *>(m_stack->currentWidget());
    return scrolling ? qobject_cast<PageView *>(scrolling->widget()) : nullptr;
}

void Pages::setPresenting(bool presenting)
{
    m_presenting = presenting;
    m_tabs->setVisible(!presenting);
    m_name->setVisible(presenting);
    m_header->setContentsMargins(presenting ? kPageMargin : 2, 3, kPageMargin, 2);
    placeMessages();
    placeToolbar();
}

void Pages::placeMessages()
{
    m_body->removeWidget(m_messages);
    m_body->addWidget(m_messages, m_presenting ? 0 : 1, 0, m_presenting ? Qt::AlignBottom : Qt::Alignment());
    m_messages->raise();
}

void Pages::placeToolbar()
{
    using enum PageView::ToolbarPlace;
    const PageView::ToolbarPlace place = current() ? current()->toolbarPlace() : Top;
    auto *rows = static_cast<QVBoxLayout *>(layout());
    QWidget *toolbar = m_header->parentWidget();
    if (const int row = place == Bottom ? 1 : 0; rows->indexOf(toolbar) != row) {
        rows->removeWidget(toolbar);
        rows->insertWidget(row, toolbar);
    }
    toolbar->setVisible(place != Hidden);

    QBoxLayout *host = current() ? current()->runControlsPlace() : nullptr;
    if (host && host->indexOf(m_runControls) < 0)
        host->addWidget(m_runControls);
    else if (!host && m_header->indexOf(m_runControls) < 0)
        m_header->insertWidget(m_header->indexOf(m_otherTools), m_runControls);
    m_runControls->show(); // Another parent has hidden it.
    m_otherTools->setVisible(!m_presenting);
    QWidget *tools = current() ? current()->tools() : nullptr;
    if (tools == m_pageTools)
        return;
    if (m_pageTools)
        m_pageTools->hide();
    m_pageTools = tools;
    if (tools && m_header->indexOf(tools) < 0)
        m_header->insertWidget(m_header->indexOf(m_otherTools), tools);
    if (tools)
        tools->show();
}

/// Each page scrolls where it finds too little room: with large text on a small screen the window must not outgrow it.
void Pages::need(int page)
{
    if (m_pages[page].area)
        return;
    PageView *content = m_pages[page].make(); // This may need another page.
    connect(content, &PageView::toolbarPlaceChanged, this, &Pages::placeToolbar);
    auto *area = new PageArea(m_presenting);
    area->setWidget(content);
    area->setWidgetResizable(true);
    area->setFrameShape(QFrame::NoFrame);
    area->setFocusPolicy(Qt::NoFocus);
    m_pages[page].area = area;
    m_stack->addWidget(area);
    placeToolbar();
}

void Pages::retranslate()
{
    m_tabs->setAccessibleName(tr("Pages"));
    m_name->setToolTip(tr("Switch to another page"));
}

} // namespace retrylab
