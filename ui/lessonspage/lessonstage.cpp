#include "lessonspage/lessonstage.h"

#include "rail/railview.h"
#include "tables/tablepanel.h"
#include "timeline/timelineview.h"
#include "explanation/whypanel.h"
#include "widgets/plaincombo.h"
#include "widgets/theme.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QScrollBar>
#include <QVBoxLayout>

#include <algorithm>

namespace retrylab {

LessonStage::LessonStage(QWidget *parent)
    : QWidget(parent), m_head(new QHBoxLayout), m_choice(new PlainCombo), m_lab(new QPushButton),
      m_wider(new QPushButton), m_rail(new RailView), m_view(new TimelineView),
      m_nothing(new QLabel), m_tables(new QWidget), m_outside(new QLabel), m_jobs(new TablePanel(RowsModel::Table::Jobs)),
      m_requests(new TablePanel(RowsModel::Table::Requests)), m_why(new WhyPanel)
{
    m_choice->setObjectName(QStringLiteral("lessonRuns"));
    m_lab->setObjectName(QStringLiteral("toTheLab"));
    m_rail->setAttribute(Qt::WA_TransparentForMouseEvents); // It only shows; a question has a rail of its own to click.
    m_rail->setFocusPolicy(Qt::NoFocus);
    m_jobs->showOnly();
    m_requests->showOnly();
    m_nothing->setAlignment(Qt::AlignCenter);
    m_nothing->setWordWrap(true);
    m_head->addWidget(m_choice, 1);
    m_wider->setObjectName(QStringLiteral("widerRun"));
    m_wider->setCheckable(true);
    auto *buttons = new QHBoxLayout;
    buttons->addWidget(m_lab, 1);
    buttons->addWidget(m_wider);
    m_head->addLayout(buttons);
    auto *tables = new QHBoxLayout(m_tables);
    tables->setContentsMargins(0, 0, 0, 0);
    tables->addWidget(m_jobs, 2);
    tables->addWidget(m_requests, 3);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(4, 0, 0, 0);
    layout->setSpacing(4);
    layout->addLayout(m_head);
    layout->addWidget(m_rail);
    layout->addWidget(m_view, 5);
    layout->addWidget(m_tables, 3);
    layout->addWidget(m_outside);
    layout->addWidget(m_nothing, 1);
    layout->addWidget(m_why, 3);
    connect(m_choice, &QComboBox::activated, this, [this](int index) { showRun(index, {}); });
    connect(m_view, &TimelineView::positionPicked, this, [this](qsizetype count) {
        m_moment.clear();
        showPosition(count);
    });
    connect(m_wider, &QPushButton::toggled, this, &LessonStage::retranslate);
    connect(m_wider, &QPushButton::toggled, this, &LessonStage::widened);
    connect(m_lab, &QPushButton::clicked, this, [this] { Q_EMIT labRequested(m_runs[m_choice->currentIndex()].experiment); });
    retranslate();
}

void LessonStage::setRuns(const QList<LessonRun> &runs)
{
    setFindings(runs, {});
}

void LessonStage::setFindings(const QList<LessonRun> &runs, const Findings &findings)
{
    m_runs = runs;
    m_findings = findings;
    m_choice->clear();
    for (const LessonRun &run : runs)
        m_choice->addItem(run.title());
    showRun(runs.isEmpty() ? -1 : 0, {});
}

void LessonStage::show(const QString &run, const QString &moment)
{
    for (int i = 0; i < m_runs.size(); ++i) {
        if (m_runs[i].id == run) {
            m_choice->setCurrentIndex(i);
            showRun(i, moment);
        }
    }
}

void LessonStage::showRun(int index, const QString &moment)
{
    const LessonRun run = index >= 0 ? m_runs[index] : LessonRun();
    const Finding found = m_findings.value(run.id);
    const bool isProcess = index >= 0 && run.kind != LessonRun::Kind::PowerCut;
    const QStringList moments = run.moments();
    const bool isOver = run.kind == LessonRun::Kind::Processes && !found.recording.events.isEmpty();
    m_moment = !moment.isEmpty() || index < 0 ? moment : isOver ? moments.constLast() : moments.constFirst();
    m_timeline.start(isProcess && found.recording.events.isEmpty() ? run.experiment : found.recording.experiment);
    for (const Event &event : found.recording.events)
        m_timeline.append(event);
    m_rail->setVisible(isProcess);
    m_lab->setVisible(isProcess);
    if (isProcess) {
        m_rail->setDesign(run.experiment.design);
        m_rail->setKillGap(run.experiment.killGap, run.experiment.killOp.has_value());
    }
    m_view->setTimeline(&m_timeline);
    m_view->eventsAppended();
    const qsizetype all = m_timeline.events().size();
    const bool happened = all > 0;
    m_view->setVisible(happened);
    m_tables->setVisible(happened);
    m_why->setVisible(happened || found.cut);
    m_nothing->setVisible(!happened);
    retranslate();
    layout()->activate(); // Only at its real size can the timeline bring the moment into sight.
    m_view->horizontalScrollBar()->setValue(0); // It is read from its beginning, as far as the moment has room.
    showPosition(found.events.value(m_moment, all));
    if (moment.isEmpty()) // Nobody asked for this one.
        m_view->horizontalScrollBar()->setValue(0);
    else if (m_position == all) // With the last reply, which is often the point.
        m_view->horizontalScrollBar()->setValue(m_view->horizontalScrollBar()->maximum());
}

void LessonStage::showPosition(qsizetype count)
{
    m_position = count;
    m_view->setPosition(count);
    const Moment moment = m_timeline.at(count);
    const Event *last = count > 0 ? &m_timeline.events()[count - 1] : nullptr;
    m_rail->setMoment(moment, last ? last->worker : -1);
    m_jobs->show(moment);
    m_requests->show(moment);
    QStringList outside;
    if (moment.wantsMail())
        outside << tr("emails sent: %1").arg(moment.mails().size());
    if (moment.experiment().design.hasOutbox())
        outside << tr("pending in the outbox: %1").arg(moment.unsent().size());
    if (moment.wantsCharge())
        outside << tr("charges: %1").arg(moment.chargeCount());
    if (moment.usesCache())
        outside << tr("keys in the cache: %1").arg(moment.numbers().size());
    m_outside->setText(outside.join(QStringLiteral("  ·  ")));
    m_outside->setVisible(!outside.isEmpty() && !m_timeline.events().isEmpty());
    const int index = m_choice->currentIndex();
    const Finding found = index >= 0 && index < m_runs.size() ? m_findings.value(m_runs[index].id) : Finding();
    const bool dropsWork = found.mended && found.mended->end == RepairResult::End::DropsWork; // The run itself looks correct.
    const bool judged = !found.cut && !dropsWork && (moment.hasEnded() || (moment.kill() && moment.kill()->counts));
    const bool named = found.cut || dropsWork || (found.schedules && m_moment == u"all");
    m_why->show(named ? explainFinding(found, m_moment) : explain(moment), judged ? std::optional(moment.verdict()) : std::nullopt);
}

/// The title is read whole, and a row of the tables too.
void LessonStage::makeRoom()
{
    const QFontMetrics metrics = m_choice->fontMetrics();
    const int arrow = metrics.height() * 3 / 2;
    int widest = 0;
    for (int i = 0; i < m_choice->count(); ++i)
        widest = std::max(widest, metrics.horizontalAdvance(m_choice->itemText(i)) + arrow);
    const bool narrow = widest + 2 * m_head->spacing() + m_lab->sizeHint().width() + m_wider->sizeHint().width() > width();
    m_head->setDirection(narrow ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    m_choice->setMinimumWidth(narrow ? std::min(widest, 16 * metrics.height()) : 0); // The name of a design.
    const int tables = std::max(m_jobs->minimumSizeHint().height(), m_requests->minimumSizeHint().height());
    m_tables->setMinimumHeight(tables + m_view->horizontalScrollBar()->sizeHint().height()); // Which lies under a row else.
    // The lesson has words of its own: the run gets the room.
    m_why->setMaximumHeight(m_view->isHidden() ? QWIDGETSIZE_MAX : std::max(height() / 4, m_why->minimumSizeHint().height()));
}

void LessonStage::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    makeRoom();
}

void LessonStage::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange) {
        for (int i = 0; i < m_runs.size(); ++i)
            m_choice->setItemText(i, m_runs[i].title());
        retranslate();
        showPosition(m_position);
    }
    if (event->type() == QEvent::FontChange)
        makeRoom();
    QWidget::changeEvent(event);
}

void LessonStage::retranslate()
{
    const int index = m_choice->currentIndex();
    const bool isCut = index >= 0 && index < m_runs.size() && m_runs[index].kind == LessonRun::Kind::PowerCut;
    m_choice->setAccessibleName(tr("Lesson experiments"));
    m_choice->setWhatsThis(tr("The experiments in this lesson. The selected one is shown below."));
    m_choice->setToolTip(m_choice->currentText());
    m_lab->setText(tr("Open in “Kill a process”"));
    m_lab->setToolTip(tr("Open this experiment in “Kill a process” to run it step by step"));
    m_wider->setText(m_wider->isChecked() ? tr("Show the list") : tr("Wider"));
    m_wider->setToolTip(tr("Hide the lesson list to make room for the run. Click again to show it."));
    m_nothing->setText(m_findings.isEmpty() ? tr("Run the experiment to see the results here.")
                       : isCut              ? tr("A power cut is simulated over many possible disk states, so there is no "
                                                 "single timeline.")
                                            : QString());
    QPalette dim = palette();
    dim.setColor(QPalette::WindowText, colorsOf(palette()).dim);
    m_nothing->setPalette(dim);
    makeRoom();
}

} // namespace retrylab
