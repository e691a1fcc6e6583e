#include "export/copycontroller.h"

#include "export/partfigure.h"
#include "export/parttext.h"
#include "export/shownpart.h"
#include "widgets/screenreader.h"
#include "session/pageview.h"

#include <QAbstractItemView>
#include <QAbstractSpinBox>
#include <QApplication>
#include <QClipboard>
#include <QContextMenuEvent>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QStatusBar>
#include <QTextEdit>
#include <QToolTip>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

constexpr int kCopyMessageMs = 3000;

template<typename Editor>
bool copyFromEditor(QWidget *widget)
{
    auto *editor = qobject_cast<Editor *>(widget);
    if (!editor || !editor->textCursor().hasSelection())
        return false;
    editor->copy();
    return true;
}

/// Returns false unless the widget has selected text.
bool copyTextOf(QWidget *widget)
{
    if (const auto *label = qobject_cast<const QLabel *>(widget); label && label->hasSelectedText()) {
        QGuiApplication::clipboard()->setText(label->selectedText().replace(QChar::ParagraphSeparator, u'\n'));
        return true;
    }
    const auto *line = qobject_cast<QAbstractSpinBox *>(widget) ? widget->findChild<QLineEdit *>()
                                                                : qobject_cast<QLineEdit *>(widget);
    const bool hasSelection = line && line->hasSelectedText();
    if (hasSelection)
        line->copy();
    return hasSelection || copyFromEditor<QTextEdit>(widget) || copyFromEditor<QPlainTextEdit>(widget);
}

QImage pictureOfPage(const QWidget &window)
{
    for (const PageView *page : window.findChildren<PageView *>()) {
        if (QImage own = page->isVisible() ? page->ownPicture() : QImage(); !own.isNull())
            return own;
    }
    return clipboardImage(figureOfPage(window));
}

} // namespace

CopyController::CopyController(QWidget *window)
    : QObject(window), m_window(window), m_actions(window, &CopyController::tr),
      m_copy(m_actions.add(QKeySequence::Copy, QT_TR_NOOP("Copy"),
                           QT_TR_NOOP("Copy the selected text or table, or else a picture of this page’s diagrams and tables"),
                           [this] { copy(); })),
      m_copyPage(m_actions.add({}, QT_TR_NOOP("Copy figure"), QT_TR_NOOP("Copy a picture of this page’s diagrams and tables"),
                               [this] { putOnClipboard(pictureOfPage(*m_window), {}); }))
{
    m_copy->setObjectName(u"copyShown"_s);
    m_copyPage->setObjectName(u"copyFigure"_s);
    m_copy->setAutoRepeat(false);
    window->addAction(m_copy);
    window->installEventFilter(this);
    connect(qApp, &QApplication::focusChanged, this, [this](QWidget *, QWidget *now) {
        const bool isEditor = qobject_cast<QPlainTextEdit *>(now) || qobject_cast<QLineEdit *>(now) ||
                              qobject_cast<QAbstractSpinBox *>(now);
        if (isEditor && now->window() == m_window)
            now->installEventFilter(this);
    });
}

/// The window receives the context menu events that its widgets ignore.
bool CopyController::eventFilter(QObject *watched, QEvent *event)
{
    if (watched != m_window) // An editor would take the shortcut even with nothing selected.
        return event->type() == QEvent::ShortcutOverride && static_cast<QKeyEvent *>(event)->matches(QKeySequence::Copy);
    if (event->type() == QEvent::LanguageChange)
        m_actions.retranslate();
    if (event->type() == QEvent::ContextMenu && showMenu(*static_cast<QContextMenuEvent *>(event))) {
        event->accept();
        return true;
    }
    return QObject::eventFilter(watched, event);
}

void CopyController::copy()
{
    QWidget *focus = m_window->focusWidget();
    if (copyTextOf(focus))
        return;
    QWidget *part = partContaining(focus);
    if (const PartText text = part && part->isVisible() ? PartText::of(*part) : PartText(); part && !text.rows.isEmpty())
        putOnClipboard(clipboardImage(figureOfPart(*part)), text);
    else
        putOnClipboard(pictureOfPage(*m_window), {});
}

bool CopyController::showMenu(const QContextMenuEvent &event)
{
    QWidget *part = partContaining(event.reason() == QContextMenuEvent::Keyboard
                                       ? m_window->focusWidget()
                                       : m_window->childAt(m_window->mapFromGlobal(event.globalPos())));
    if (!part)
        return false;
    auto *menu = new QMenu(m_window);
    menu->setObjectName(u"copyMenu"_s);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addAction(tr("Copy as picture"), part, [this, part] { putOnClipboard(clipboardImage(figureOfPart(*part)), {}); });
    if (!PartText::of(*part).rows.isEmpty()) { // Offered both, an office program pastes the picture.
        menu->addAction(tr("Copy as text"), part, [this, part] { putOnClipboard({}, PartText::of(*part)); });
        // While a table has the focus, the shortcut copies only that.
        menu->addAction(tr("Copy the whole page"), m_copyPage, &QAction::trigger);
    }
    if (const QAbstractItemView *view = itemViewOf(*part); view && !view->actions().isEmpty()) {
        menu->addSeparator();
        menu->addActions(view->actions());
    }
    menu->popup(event.globalPos());
    return true;
}

void CopyController::putOnClipboard(const QImage &image, const PartText &text)
{
    if (image.isNull() && text.rows.isEmpty())
        return report(tr("There is no diagram or table to copy."));
    auto *copied = new QMimeData;
    if (!text.rows.isEmpty()) {
        copied->setText(text.tabSeparated());
        copied->setHtml(text.html());
        copied->setData(u"text/rtf"_s, text.rtf());
#ifdef Q_OS_WIN
        // Qt registers a MIME type under its own name, but Office looks for this one.
        copied->setData(uR"(application/x-qt-windows-mime;value="Rich Text Format")"_s, text.rtf());
#endif
    }
    if (!image.isNull())
        copied->setImageData(image);
    QGuiApplication::clipboard()->setMimeData(copied);
    report(text.rows.isEmpty() ? tr("Picture copied.") : tr("Table copied."));
}

/// A presentation has no status bar.
void CopyController::report(const QString &message)
{
    if (auto *bar = m_window->findChild<QStatusBar *>(); bar && bar->isVisible())
        bar->showMessage(message, kCopyMessageMs);
    else
        QToolTip::showText(m_window->mapToGlobal(QPoint(0, m_window->height() - 3 * m_window->fontMetrics().height())), message,
                           m_window, {}, kCopyMessageMs);
    announce(*m_window, message);
}

} // namespace retrylab
