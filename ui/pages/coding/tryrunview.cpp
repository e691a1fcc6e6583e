#include "pages/coding/tryrunview.h"

#include "pages/coding/playback/playbackrun.h"
#include "widgets/codefont.h"

#include <QLabel>
#include <QPlainTextEdit>
#include <QVBoxLayout>

#include <algorithm>

namespace retrylab {

TryRunView::TryRunView() : m_instructions(new QLabel), m_output(new QPlainTextEdit)
{
    m_instructions->setTextFormat(Qt::RichText);
    m_instructions->setWordWrap(true);
    m_instructions->setMargin(6);
    m_instructions->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    m_instructions->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_output->setObjectName(QStringLiteral("tryOutput"));
    m_output->setReadOnly(true);
    m_output->setTabChangesFocus(true);
    m_output->setFont(codeFont());
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(2);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_viewer.timelineView()->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    layout->addWidget(m_instructions, 1);
    layout->addWidget(m_viewer.timelineView(), 1);
    layout->addWidget(m_viewer.slider());
    layout->addWidget(m_output);
    layout->addWidget(m_viewer.tables());
    connect(&m_viewer, &RunViewer::positionPicked, this, [this](qsizetype position) {
        m_viewer.setPosition(position);
        Q_EMIT positionChanged();
    });
}

QStringList TryRunView::instructionsFor(const Assignment &assignment)
{
    const QString timeout = tr("<b>Timeout:</b> take the service down or let it lose a reply, and press Send.");
    if (assignment.entry == EntryPoint::Send) {
        return {tr("<b>Order:</b> press Send. Each attempt appears with its time, which is simulated."), timeout,
                tr("<b>Recovery:</b> press “Send and step”, and change the server between two attempts.")};
    }
    QStringList all{tr("<b>Retry:</b> press Send twice. The tables keep their rows between requests."),
                    tr("<b>Crash:</b> click a line number, or press F9 in the editor. The next process is killed "
                       "before that line. Then send again."),
                    tr("<b>Race:</b> press “Send and step” twice, then step the two processes in turn.")};
    if (assignment.service)
        all << timeout;
    if (assignment.hasRelay)
        all << tr("<b>Relay:</b> press Run relay for one pass. You can kill it or step it, like a request.");
    return all;
}

void TryRunView::showRun(const InteractiveRun &run)
{
    const QStringList instructions = instructionsFor(*run.assignment);
    m_instructions->setText(QStringLiteral("<p>%1</p>").arg(instructions.join(u"</p><p>")));
    m_instructions->setVisible(run.attempts.isEmpty());

    m_viewer.slider()->setVisible(!run.attempts.isEmpty());
    m_viewer.tables()->setVisible(!run.tables.isEmpty());
    showOutput(run);
    m_codes.clear();
    for (const InteractiveRun::Attempt &attempt : run.attempts)
        m_codes << attempt.code;
    fitDiagram();
    m_playback = run.tables.isEmpty() ? nullptr : std::make_shared<const Playback>(run.playback());
    if (!m_playback)
        return;
    RunData shown = runDataOf(m_playback);
    shown.hasEnded = run.liveProcesses() == 0 && run.attempts.size() <= 2; // In a longer run, the latest request matters most.
    m_viewer.showData(shown);
    m_viewer.tables()->scrollToNewest();
}

/// The tables always stay in view. With large text, the trace gives way once it has no room for a row.
void TryRunView::fitDiagram()
{
    constexpr int minTraceLines = 4;
    const int line = m_output->fontMetrics().lineSpacing();
    m_output->setFixedHeight(std::clamp(height() / (7 * line), 2, 6) * line + 12);
    const int room = height() - m_viewer.tables()->sizeHint().height() - m_viewer.slider()->sizeHint().height() -
                     (m_output->isHidden() ? 0 : m_output->height());
    m_viewer.timelineView()->setVisible(!m_codes.isEmpty() && room >= minTraceLines * fontMetrics().height());
}

bool TryRunView::event(QEvent *event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest)
        fitDiagram();
    return QWidget::event(event);
}

/// Output that is only the reply is already in the diagram.
void TryRunView::showOutput(const InteractiveRun &run)
{
    constexpr qsizetype kShownBytes = 20'000;
    QStringList lines;
    for (const InteractiveRun::Attempt &attempt : run.attempts.mid(run.firstCurrent)) {
        const RunProgress &progress = attempt.status.progress;
        const bool isReturnValue = run.assignment->service && attempt.exchange.hasResult(); // The prints are in errorOutput.
        const QString text = QString::fromUtf8(progress.output.right(isReturnValue ? 0 : kShownBytes) +
                                               progress.errorOutput.right(kShownBytes))
                                 .trimmed();
        if (text.isEmpty() || (attempt.exchange.reply && !isReturnValue && !text.contains(u'\n')))
            continue;
        for (const QString &line : text.split(u'\n'))
            lines << (run.isRace() ? tr("process %1: %2").arg(QString::number(attempt.number), line) : line);
    }
    m_output->setAccessibleName(tr("Output"));
    m_output->setVisible(!lines.isEmpty());

    if (const QString text = lines.join(u'\n'); text != m_output->toPlainText()) {
        m_output->setPlainText(text);
        m_output->moveCursor(QTextCursor::End);
    }
}

QString TryRunView::rewoundEvent() const
{
    return m_playback && m_viewer.position() < m_viewer.eventCount()
               ? m_viewer.timelineView()->describePosition(m_viewer.position())
               : QString();
}

const Playback::Event *TryRunView::rewoundEventOf(const QString &code) const
{
    if (rewoundEvent().isNull() || m_viewer.position() == 0)
        return nullptr;
    const QList<Playback::Event> &events = m_playback->events;
    const auto requests = std::ranges::count(events.first(m_viewer.position()), Playback::Event::Kind::Request,
                                             &Playback::Event::kind);
    return m_codes.value(requests - 1) == code ? &events[m_viewer.position() - 1] : nullptr;
}

} // namespace retrylab
