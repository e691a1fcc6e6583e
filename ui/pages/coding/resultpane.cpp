#include "pages/coding/resultpane.h"

#include "handlers/report/failurereport.h"
#include "handlers/report/playback.h"
#include "handlers/report/programtext.h"
#include "pages/coding/playback/playbackmarks.h"
#include "pages/coding/playback/playbackrun.h"
#include "pages/coding/warninglist.h"

#include <QEvent>
#include <QFileInfo>
#include <QLabel>
#include <QPlainTextEdit>
#include <QVBoxLayout>

#include <limits>

namespace retrylab {

namespace {

constexpr int kCaptionLines = 3;
constexpr int kEndOfPlayback = std::numeric_limits<int>::max();

/// A layout would treat the preferred height of a widget with wrapped text as its minimum, and shrink the warnings instead.
class ShrinkableWidget : public QWidget
{
public:
    bool hasHeightForWidth() const override { return false; }
};

QString resultPaneText(const ProgramReport &report)
{
    if (const QList<ProgramFailure> failures = report.failures(); !failures.isEmpty())
        return checkDetails(report.resultOf(failures.constFirst().check)).join(u'\n');
    if (report.error)
        return report.error->text();
    return report.trouble ? programErrorText(*report.trouble) : programSummary(report).join(QStringLiteral("\n• "));
}

} // namespace

ResultPane::ResultPane()
    : m_warnings(new WarningList), m_text(new QPlainTextEdit), m_run(new ShrinkableWidget), m_caption(new QLabel)
{
    m_text->setObjectName(QStringLiteral("codingResult"));
    m_text->setReadOnly(true);
    m_text->setFrameShape(QFrame::NoFrame);
    m_caption->setObjectName(QStringLiteral("playbackCaption"));
    m_caption->setTextFormat(Qt::PlainText);
    m_caption->setWordWrap(true);
    m_caption->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    m_caption->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed); // So that nothing moves with the slider.
    m_caption->setFixedHeight(kCaptionLines * fontMetrics().lineSpacing());
    auto *run = new QVBoxLayout(m_run);
    run->setContentsMargins(4, 0, 4, 4);
    run->setSpacing(2);
    run->addWidget(m_viewer.timelineView(), 1);
    run->addWidget(m_viewer.slider());
    run->addWidget(m_caption);
    run->addWidget(m_viewer.tables());
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_warnings);
    layout->addWidget(m_text, 1);
    layout->addWidget(m_run, 1);
    connect(&m_viewer, &RunViewer::positionPicked, this, &ResultPane::showPosition);
    load(kEndOfPlayback);
}

void ResultPane::showTest(const std::optional<HandlerTest> &test, const QList<ExecutedStep> &survived)
{
    const auto failure = test ? test->firstFailure() : std::nullopt;
    m_test = test;
    m_cause = failure ? FailureReport::of(*failure).lineAtFault : std::nullopt;
    m_steps = failure ? failure->steps : survived;
    m_warnings->showWarnings(test && !failure ? test->report.warnings() : QList<ProgramWarning>());
    m_playback.reset();
    m_run->hide();
    load(kEndOfPlayback);
}

void ResultPane::load(qsizetype position)
{
    m_text->setAccessibleName(tr("Result"));
    m_text->setPlainText(m_test ? resultPaneText(m_test->report) : QString());
    m_text->setVisible(m_steps.isEmpty());
    m_run->setVisible(m_playback != nullptr);
    m_task.discard();
    if (m_steps.isEmpty() || !m_test)
        return;
    const auto failure = m_test->firstFailure();
    const auto violation = failure ? std::optional(failure->violation) : std::nullopt;
    m_task.restart([this, steps = m_steps, violation, position,
                    assignment = m_test->report.assignment](const BackgroundTask::Context &context) {
        context.post([this, position, playback = Playback::of(steps, violation, *assignment)] {
            if (!playback) { // The text says the same, without the tables.
                m_text->appendPlainText(playback.error().text());
                return m_text->show();
            }
            m_playback = std::make_shared<const Playback>(*playback);
            m_viewer.showData(runDataOf(m_playback));
            showPosition(position);
            m_run->show();
        });
    });
}

void ResultPane::showPosition(qsizetype position)
{
    m_viewer.setPosition(position);
    const QString text = m_viewer.timelineView()->describePosition(m_viewer.position());
    m_caption->setText(position >= m_viewer.eventCount() ? text + u'\n' + tr("Click a row to rewind to it.") : text);
    Q_EMIT marksChanged();
}

QList<LineMark> ResultPane::marksIn(const QString &fileName) const
{
    const int position = m_playback ? int(m_viewer.position()) : 0;
    QList<LineMark> marks = position > 0 ? playbackMarks(*m_playback, position, fileName) : QList<LineMark>();
    if (m_playback && m_playback->violation) {
        const bool showsCause = m_cause && position == m_playback->events.size() &&
                                QFileInfo(m_cause->file).fileName() == fileName;
        marks = withCauseMark(marks, showsCause ? m_cause : std::nullopt);
    }
    // Only the Python runner reports exceptions as events.
    const bool isInRun = m_test && m_test->report.tracer == TracerKind::Python && showsRun();
    if (m_test && m_test->exception && !isInRun && QFileInfo(m_test->exception->place.file).fileName() == fileName)
        marks.append({m_test->exception->place.line, LineMark::Kind::Fault, QStringLiteral("✕ ") + m_test->exception->message});
    return marks;
}

/// In a low pane, the trace matters most.
void ResultPane::resizeEvent(QResizeEvent *)
{
    constexpr int kLinesForTables = 22;
    for (QWidget *part : std::initializer_list<QWidget *>{m_caption, m_viewer.tables()})
        part->setVisible(height() >= kLinesForTables * fontMetrics().height());
}

void ResultPane::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        load(m_playback ? m_viewer.position() : kEndOfPlayback);
    if (event->type() == QEvent::FontChange)
        m_caption->setFixedHeight(kCaptionLines * fontMetrics().lineSpacing());
    QWidget::changeEvent(event);
}

} // namespace retrylab
