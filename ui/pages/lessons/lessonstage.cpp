#include "pages/lessons/lessonstage.h"

#include "model/history/safety.h"
#include "pages/puzzles/puzzletables.h"
#include "views/durability/layersview.h"
#include "views/explanation/whypanel.h"
#include "views/questions/stepguide.h"
#include "views/steps/railview.h"
#include "views/tables/tablepanel.h"
#include "views/timeline/timelineview.h"
#include "widgets/plaincombo.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QSignalBlocker>
#include <QSlider>
#include <QStyle>
#include <QTableView>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {
constexpr int kLinesForAllColumns = 48; ///< The width, in line heights, at which both tables fit whole.
constexpr int kLinesForRailWithRun = 28; ///< The width at which the step diagram stays above a run.
constexpr int kLinesForTwoRows = 44; ///< The height at which the tables reserve a second row.
constexpr int kRequestResultColumn = 4;
}

LessonStage::LessonStage(QWidget *parent)
    : QWidget(parent), m_head(new QHBoxLayout), m_choice(new PlainCombo), m_lab(new QPushButton),
      m_wider(new QPushButton), m_sql(new QPushButton(QStringLiteral("SQL"))), m_rail(new RailView), m_view(new TimelineView), m_rewind(new QSlider(Qt::Horizontal)),
      m_guide(new StepGuide), m_tables(new QWidget), m_outside(new QLabel), m_jobs(new TablePanel(RowsModel::Table::Jobs)),
      m_requests(new TablePanel(RowsModel::Table::Requests)), m_why(new WhyPanel), m_layers(new LayersView)
{
    m_choice->setObjectName(QStringLiteral("lessonRuns"));
    m_rewind->setObjectName(QStringLiteral("lessonRewind"));
    m_lab->setObjectName(QStringLiteral("toTheLab"));
    m_rail->setAttribute(Qt::WA_TransparentForMouseEvents); // It only shows; a question has a rail of its own to click.
    m_rail->setFocusPolicy(Qt::NoFocus);
    m_jobs->setShowsWorker(false);
    m_requests->setShowsWorker(false);
    m_head->addWidget(m_choice, 1);
    m_wider->setObjectName(QStringLiteral("widerRun"));
    m_wider->setCheckable(true);
    auto *buttons = new QHBoxLayout;
    buttons->addWidget(m_lab, 1);
    m_sql->setObjectName(QStringLiteral("lessonSql"));
    m_sql->setCheckable(true);
    buttons->addWidget(m_sql);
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
    layout->addWidget(m_view, 6);
    layout->addWidget(m_rewind);
    layout->addWidget(m_layers, 5);
    m_layers->hide();
    layout->addWidget(m_tables, 2);
    layout->addWidget(m_outside);
    layout->addWidget(m_guide, 1);
    layout->addWidget(m_why, 3);
    connect(m_choice, &QComboBox::activated, this, [this](int index) { showRun(index, {}); });
    const auto rewind = [this](qsizetype count) {
        m_moment.clear();
        showPosition(count);
    };
    connect(m_view, &TimelineView::positionPicked, this, rewind);
    connect(m_why, &WhyPanel::eventPicked, this, [this](int index) { m_rewind->setValue(index + 1); });
    connect(m_rewind, &QSlider::valueChanged, this, rewind);
    connect(m_sql, &QPushButton::toggled, this, &LessonStage::showPanels);
    connect(m_wider, &QPushButton::toggled, this, &LessonStage::retranslate);
    connect(m_wider, &QPushButton::toggled, this, &LessonStage::widened);
    connect(m_lab, &QPushButton::clicked, this, [this] { 
        const LessonRun &run = m_runs[m_choice->currentIndex()];
        Q_EMIT labRequested(run.mends ? m_timeline.experiment() : run.illustration());
    });
    retranslate();
}

void LessonStage::setWide(bool isWide)
{
    m_wider->setChecked(isWide);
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
    const QSignalBlocker quiet(m_sql);
    m_sql->setChecked(false);
    for (const LessonRun &run : runs)
        m_choice->addItem(run.title());
    showRun(runs.isEmpty() ? -1 : 0, {});
}

void LessonStage::show(const QString &run, const QString &moment)
{
    for (int i = 0; i < m_runs.size(); ++i) {
        if (m_runs[i].id == run) {
            m_choice->setCurrentIndex(i);
            m_sql->setChecked(false);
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
    m_hasSteps = isProcess;
    m_lab->setVisible(index >= 0);
    if (isProcess) {
        m_rail->setDesign(run.experiment.design);
        const Experiment &shown = run.mends ? m_timeline.experiment() : run.experiment;
        m_rail->setKillGap(shown.fault.place.step(), shown.fault.place.fileOp().has_value());
    }
    m_view->setTimeline(&m_timeline);
    const qsizetype all = m_timeline.events().size();
    const Design &design = run.experiment.design;
    m_requests->setVisible(!design.hasKeyedJobs() || design.uses(StepTarget::Records));
    static_cast<QBoxLayout *>(m_tables->layout())->setStretchFactor(m_jobs, design.hasKeyedJobs() ? 3 : 2);
    retranslate();
    showPosition(found.events.value(m_moment, all));
    showPanels();
}

/// Before a run, there is only the guide.
void LessonStage::showPanels()
{
    const bool hasRun = !m_timeline.events().isEmpty(), showsResults = hasRun && !m_sql->isChecked();
    m_sql->setVisible(hasRun);
    m_view->setVisible(showsResults && m_hasSteps);
    m_rewind->setVisible(showsResults && m_hasSteps);
    m_layers->setVisible(showsResults && !m_hasSteps);
    m_tables->setVisible(showsResults);
    m_outside->setVisible(showsResults && !m_outside->text().isEmpty());
    m_why->setVisible(showsResults);
    m_guide->setVisible(!showsResults && !m_runs.isEmpty());
    makeRoom();
}

void LessonStage::showPosition(qsizetype count)
{
    m_position = count;
    m_view->setPosition(count);
    const QSignalBlocker quiet(m_rewind);
    m_rewind->setMaximum(int(m_timeline.events().size()));
    m_rewind->setValue(int(count));
    const Moment moment = m_timeline.at(count);
    const Event *last = count > 0 ? &m_timeline.events()[count - 1] : nullptr;
    m_rail->setMoment(moment, last ? last->worker : -1);
    m_layers->setLayers(storageLayersAt(m_timeline, count, moment));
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
    m_outside->setVisible(!outside.isEmpty() && !m_tables->isHidden());
    const int index = m_choice->currentIndex();
    const Finding found = index >= 0 && index < m_runs.size() ? m_findings.value(m_runs[index].id) : Finding();
    const bool dropsWork = found.mended && found.mended->end == RepairResult::End::DropsWork; // The run itself looks correct.
    const bool judged = !found.cut && !dropsWork && (moment.hasEnded() || (moment.kill() && moment.kill()->counts));
    const bool named = found.cut || dropsWork || (found.schedules && m_moment == u"all");
    Why why = named ? explainFinding(found, m_moment) : explain(moment, m_timeline.events());
    why.verdict = judged ? std::optional(judgementOf(moment)) : std::nullopt;
    m_why->show(why);
}

/// On a narrow stage, the requests table omits the scope and the payload unless they differ between the run's requests.
/// The scope then takes the place of the result.
void LessonStage::chooseColumns()
{
    const Request &first = m_timeline.experiment().request;
    const auto varies = [&](QString Request::*field) {
        return std::ranges::any_of(m_timeline.events(), [&](const Event &event) {
            return event.kind == EventKind::RequestSent && event.request && (*event.request).*field != first.*field;
        });
    };
    const bool isNarrow = width() < kLinesForAllColumns * fontMetrics().height();
    for (const auto &[column, field] : {std::pair(kRequestScopeColumn, &Request::scope), {kRequestPayloadColumn, &Request::payload}})
        m_requests->view()->setColumnHidden(column, isNarrow && !varies(field));
    m_requests->view()->setColumnHidden(kRequestResultColumn, isNarrow && varies(&Request::scope));
    m_requests->setShowsWorker(true); // Changing this fits the columns to the room again.
    m_requests->setShowsWorker(false);
}

/// The title is read whole, and a row of the tables too.
void LessonStage::makeRoom()
{
    chooseColumns();
    const QFontMetrics metrics = m_choice->fontMetrics();
    const int arrow = metrics.height() * 3 / 2;
    int widest = 0;
    for (int i = 0; i < m_choice->count(); ++i)
        widest = std::max(widest, metrics.horizontalAdvance(m_choice->itemText(i)) + arrow);
    m_sql->setFixedWidth(m_sql->fontMetrics().horizontalAdvance(m_sql->text()) + metrics.height());
    const int sql = m_sql->isHidden() ? 0 : m_head->spacing() + m_sql->width();
    const bool narrow = widest + 2 * m_head->spacing() + m_lab->sizeHint().width() + sql + m_wider->sizeHint().width() > width();
    m_head->setDirection(narrow ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    m_choice->setMinimumWidth(narrow ? std::min(widest, 16 * metrics.height()) : 0); // The name of a design.
    const int tables = std::max(m_jobs->minimumSizeHint().height(), m_requests->minimumSizeHint().height());
    const bool fitsDuplicate = height() >= kLinesForTwoRows * metrics.height();
    m_tables->setMinimumHeight(tables + (fitsDuplicate ? m_jobs->view()->verticalHeader()->defaultSectionSize()
                                                       : style()->pixelMetric(QStyle::PM_ScrollBarExtent)));
    // On a narrow stage the timeline wraps, and needs the room of the step diagram.
    m_rail->setVisible(m_hasSteps && (m_view->isHidden() || width() >= kLinesForRailWithRun * metrics.height()));
    // The lesson has words of its own: the run gets the room.
    m_why->setMaximumHeight(m_view->isHidden() ? QWIDGETSIZE_MAX : std::max(height() / 5, m_why->minimumSizeHint().height()));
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
        retranslate();
    QWidget::changeEvent(event);
}

void LessonStage::retranslate()
{
    m_choice->setAccessibleName(tr("Lesson experiments"));
    m_choice->setWhatsThis(tr("The experiments in this lesson. The selected one is shown below."));
    m_choice->setToolTip(m_choice->currentText());
    m_rewind->setAccessibleName(tr("Rewind"));
    m_rewind->setToolTip(tr("Rewind all panels to any point in the run"));
    m_lab->setText(tr("Open in “Crash and retry”"));
    m_lab->setToolTip(tr("Open this experiment in “Crash and retry” to run it step by step"));
    m_wider->setText(m_wider->isChecked() ? tr("Show the list") : tr("Wider"));
    m_wider->setToolTip(tr("Hide the lesson list to make room for the run. Click again to show it."));
    m_sql->setToolTip(tr("Show the schema and the SQL of each step instead of the results"));
    m_guide->setExperiment(m_runs.value(m_choice->currentIndex()).illustration());
    makeRoom();
}

} // namespace retrylab
