#include "window/messagebar.h"

#include "session/failedwork.h"
#include "support/base/errorhistory.h"
#include "widgets/screenreader.h"

#include <QAbstractButton>
#include <QApplication>
#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QScrollArea>
#include <QTimer>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

constexpr int kHintDurationMs = 6000;

/// As tall as its text, up to a limit, so that many errors cannot push the page out of the window.
class MessageArea : public QScrollArea
{
public:
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override
    {
        return std::min(widget()->heightForWidth(width), 8 * fontMetrics().lineSpacing());
    }
    QSize sizeHint() const override { return {widget()->sizeHint().width(), heightForWidth(width())}; }
    QSize minimumSizeHint() const override { return {0, fontMetrics().lineSpacing()}; }
};

} // namespace

MessageBar::MessageBar(QWidget *parent)
    : Banner(parent), m_text(new QLabel), m_area(new MessageArea), m_retry(new QPushButton), m_activityRow(new QWidget),
      m_progress(new QLabel), m_busy(new QProgressBar), m_cancel(new QPushButton), m_close(new QToolButton),
      m_hintTimer(new QTimer(this))
{
    setObjectName(QStringLiteral("messageBar"));
    m_text->setTextFormat(Qt::PlainText); // Paths and SQLite's messages are not markup.
    m_text->setWordWrap(true);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_area->setWidget(m_text);
    m_area->setWidgetResizable(true);
    m_area->setFrameShape(QFrame::NoFrame);
    m_area->setFocusPolicy(Qt::NoFocus);
    m_area->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    m_area->viewport()->setAutoFillBackground(false);
    m_text->setAutoFillBackground(false);
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(10, 4, 4, 4);
    layout->addWidget(m_area, 1);
    layout->addWidget(m_retry);
    layout->addWidget(m_activityRow);
    layout->addWidget(m_close);
    auto *row = new QHBoxLayout(m_activityRow);
    row->setContentsMargins({});
    row->addWidget(m_progress);
    row->addWidget(m_busy);
    row->addWidget(m_cancel);
    m_progress->setObjectName(QStringLiteral("activityProgress"));
    m_busy->setRange(0, 0);
    m_cancel->setObjectName(QStringLiteral("cancelActivity"));
    connect(m_cancel, &QPushButton::clicked, this, &MessageBar::cancelClicked);
    FailedWorkList &failedWork = FailedWorkList::instance();
    m_retry->setObjectName(QStringLiteral("retryFailedWork"));
    connect(m_retry, &QPushButton::clicked, &failedWork, &FailedWorkList::retryAll);
    connect(&failedWork, &FailedWorkList::cleared, this, &MessageBar::refresh, Qt::QueuedConnection);
    connect(&failedWork, &FailedWorkList::reported, this, [this] {
        m_showsBackgroundError = true;
        refresh();
    });
    m_close->setText(QStringLiteral("✕"));
    m_close->setAutoRaise(true);
    connect(m_close, &QToolButton::clicked, this, [this] {
        m_lasting.clear();
        m_showsBackgroundError = false;
        clear();
    });
    m_hintTimer->setSingleShot(true);
    m_hintTimer->callOnTimeout(this, &MessageBar::clearHint);
    hide();
    retranslate();
}

void MessageBar::show(const Error &error)
{
    // A full disk is one problem, however many files it affects.
    const auto isSame = [&error](const Error &other) {
        return other == error || (other.code == ErrorCode::DiskFull && error.code == ErrorCode::DiskFull);
    };
    if (const qsizetype known = std::ranges::find_if(m_errors, isSame) - m_errors.begin(); known < m_errors.size()) {
        m_errors.removeAt(known);
        m_seenErrors -= known < m_seenErrors ? 1 : 0;
    }
    m_errors.append(error);
    recordError(error);
    m_hint.clear();
    speak(*this, {}); // An error that recurs is announced again.
    refresh();
}

void MessageBar::showUntilClosed(const Error &error)
{
    recordError(error);
    if (!m_lasting.contains(error))
        m_lasting.append(error);
    refresh();
}

void MessageBar::hint(const QString &text)
{
    m_errors.remove(0, std::exchange(m_seenErrors, 0));
    notify(text);
}

void MessageBar::notify(const QString &text)
{
    m_hint = text;
    m_hintsExpire ? m_hintTimer->start(kHintDurationMs) : m_hintTimer->stop();
    speak(*this, {});
    refresh();
}

void MessageBar::setActivity(const QString &text)
{
    m_activity = text;
    m_progress->clear();
    text.isEmpty() ? refresh() : hint({});
}

void MessageBar::setProgress(const QString &text)
{
    m_progress->setText(text);
}

void MessageBar::clear()
{
    if (isHidden())
        return;
    m_errors.clear();
    m_seenErrors = 0;
    m_hint.clear();
    refresh();
}

void MessageBar::clearHint()
{
    m_hint.clear();
    refresh();
}

void MessageBar::refresh()
{
    const bool concernsLastAction = !m_errors.isEmpty() || !m_hint.isEmpty();
    concernsLastAction ? qApp->installEventFilter(this) : qApp->removeEventFilter(this);
    if (!concernsLastAction && m_lasting.isEmpty() && m_activity.isEmpty() && !backgroundError())
        return hide();
    retranslate();
    Banner::show();
}

std::optional<Error> MessageBar::backgroundError() const
{
    return m_showsBackgroundError ? FailedWorkList::instance().latestError() : std::nullopt;
}

/// Whoever clicks the next button has seen the messages. They go on release, so that the layout does not move under the mouse.
bool MessageBar::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::KeyPress || event->type() == QEvent::ShortcutOverride ||
        event->type() == QEvent::MouseButtonPress)
        m_seenErrors = m_errors.size();
    if (event->type() == QEvent::MouseButtonRelease && qobject_cast<QAbstractButton *>(watched) &&
        !isAncestorOf(static_cast<QWidget *>(watched)))
        clear();
    return Banner::eventFilter(watched, event);
}

void MessageBar::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange) {
        m_hint.clear();
        retranslate();
        refresh();
    }
    Banner::changeEvent(event);
}

void MessageBar::retranslate()
{
    QStringList lines;
    for (const Error &error : m_lasting + m_errors)
        lines.prepend(QStringLiteral("⚠  ") + error.text()); // The latest must be visible without scrolling.
    const std::optional<Error> ofBackground = backgroundError();
    if (ofBackground)
        lines.append(QStringLiteral("⚠  ") +
                     tr("Some results are missing, because their tests could not run. %1").arg(ofBackground->text()));
    m_retry->setVisible(ofBackground.has_value());
    m_retry->setText(tr("Try again"));
    m_retry->setToolTip(tr("Repeat the tests that could not run"));
    setAlarming(!lines.isEmpty());
    if (!m_hint.isEmpty())
        lines.append(m_hint);
    m_close->setVisible(m_activity.isEmpty() || !lines.isEmpty()); // An activity cannot be hidden.
    if (!m_activity.isEmpty())
        lines.append(m_activity);
    m_activityRow->setVisible(!m_activity.isEmpty());
    m_busy->setAccessibleName(m_activity);
    m_cancel->setText(tr("Cancel"));
    m_text->setText(lines.join(u'\n'));
    m_area->updateGeometry();
    m_close->setToolTip(tr("Close this message"));
    m_close->setAccessibleName(m_close->toolTip());
    speak(*this, m_text->text());
}

} // namespace retrylab
