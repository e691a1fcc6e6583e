#include "killpage/labview.h"

#include "checker/schedules.h"
#include "designcode/codepanel.h"
#include "experiment/tellinggap.h"
#include "explanation/whypanel.h"
#include "killpage/choicebar.h"
#include "killpage/deliverybar.h"
#include "killpage/filespanel.h"
#include "killpage/headlinebar.h"
#include "killpage/outsidepanel.h"
#include "killpage/racebar.h"
#include "killpage/raildeck.h"
#include "killpage/runlist.h"
#include "killpage/timelinepanel.h"
#include "rail/fileopstrip.h"
#include "tables/matrixpanel.h"
#include "tables/tablepanel.h"
#include "timeline/timelineview.h"
#include "widgets/fieldcolumn.h"

#include <QDataStream>
#include <QEvent>
#include <QHBoxLayout>
#include <QSplitter>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {
constexpr int kReplayMs = 700, kReplaySlowMs = 1400; ///< From event to event: each headline can be read.
}

LabView::LabView(LabSession &session, QWidget *parent)
    : PageView(parent), m_session(session), m_headline(new HeadlineBar), m_choices(new ChoiceBar), m_drawer(new QWidget),
      m_matrix(new MatrixPanel), m_code(new CodePanel), m_why(new WhyPanel), m_columns(new QSplitter(Qt::Horizontal)),
      m_rows(new QSplitter(Qt::Vertical)), m_tables(new QSplitter(Qt::Horizontal))
{
    m_columns->addWidget(m_drawer);
    m_columns->addWidget(makeCentre());
    m_columns->addWidget(makeRight());
    m_columns->setChildrenCollapsible(false);
    m_columns->setStretchFactor(1, 1);
    m_columns->setSizes({240, 850, 280});

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(6, 4, 6, 2);
    layout->setSpacing(4);
    layout->addWidget(m_headline);
    layout->addWidget(m_choices);
    m_wide = new QHBoxLayout;
    m_wide->addWidget(m_columns, 1);
    layout->addLayout(m_wide, 1);

    m_replay.setObjectName(QStringLiteral("replay"));
    m_replay.setInterval(kReplayMs);
    m_drawer->hide();
    m_cases = new CaseRunner(m_session, *m_matrix, this);
    connectPanels();
    connectCases();
    connectSession();
    retranslate();
    showParts();
    setExperiment(usual());
}

QWidget *LabView::makeCentre()
{
    m_rails = new RailDeck;
    m_fileOps = new FileOpStrip;
    m_story = new TimelinePanel;
    m_jobs = new TablePanel(RowsModel::Table::Jobs);
    m_requests = new TablePanel(RowsModel::Table::Requests);
    m_outside = new OutsidePanel;
    m_files = new FilesPanel;

    auto *upper = new QWidget;
    auto *upperLayout = new QVBoxLayout(upper);
    upperLayout->setContentsMargins(0, 0, 0, 0);
    upperLayout->setSpacing(3);
    upperLayout->addWidget(m_rails);
    upperLayout->addWidget(m_fileOps);
    upperLayout->addWidget(m_story, 1);

    m_tables->addWidget(m_jobs);
    m_tables->addWidget(m_requests);
    m_tables->addWidget(m_outside);
    m_filesColumn = new FieldColumn(m_files);
    m_tables->addWidget(m_filesColumn);
    m_tables->setChildrenCollapsible(false);
    m_tables->setSizes({224, 382, 0, 175});

    m_rows->addWidget(upper);
    m_rows->addWidget(m_tables);
    m_rows->setChildrenCollapsible(false);
    m_rows->setStretchFactor(0, 1);
    m_rows->setSizes({470, 150});
    return m_rows;
}

QWidget *LabView::makeRight()
{
    auto *panels = new QSplitter(Qt::Vertical);
    m_code->hide(); // Before the columns get their widths, of which it would take some.
    panels->addWidget(m_matrix);
    panels->addWidget(m_code);
    panels->addWidget(m_why);
    panels->setChildrenCollapsible(false);
    panels->setStretchFactor(2, 1);
    panels->setSizes({385, 385, 300});
    m_tableButton = new QToolButton;
    m_tableButton->setObjectName(QStringLiteral("outcomeTable"));
    m_codeButton = new QToolButton;
    m_codeButton->setObjectName(QStringLiteral("showCode"));
    m_detailsButton = new QToolButton;
    m_detailsButton->setObjectName(QStringLiteral("details"));
    auto *buttons = new QHBoxLayout;
    for (QToolButton *button : {m_tableButton, m_codeButton, m_detailsButton}) {
        button->setCheckable(true);
        button->setFocusPolicy(Qt::StrongFocus);
        buttons->addWidget(button);
        connect(button, &QToolButton::toggled, this, &LabView::showParts);
    }
    connect(m_codeButton, &QToolButton::toggled, this, &LabView::showCode);
    buttons->addStretch();
    auto *right = new QWidget;
    auto *layout = new QVBoxLayout(right);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(panels, 1);
    layout->addLayout(buttons);
    return right;
}

void LabView::connectPanels()
{
    connect(m_headline, &HeadlineBar::answered, this, &LabView::takeAnswer);
    connect(m_headline, &HeadlineBar::crashReplayRequested, this, &LabView::playDeath);
    connect(m_headline, &HeadlineBar::tourWanted, this, &LabView::tourWanted);
    connect(m_headline, &HeadlineBar::raceWanted, this, [this] {
        Experiment race = raceOf(experiment(), 2);
        race.relayKillGap.reset();
        race.schedule.clear();
        race.emptyFirst = true;
        Q_EMIT caseWanted(race, [] { return HeadlineBar::tr("Try a race"); });
    });
    connect(&m_replay, &QTimer::timeout, this, &LabView::playOn);
    connect(m_choices, &ChoiceBar::adviceWanted, this, &LabView::advise);
    connect(m_choices, &ChoiceBar::designPicked, this, [this](const Design &picked) {
        const Design design = picked; // It may be its menu's, which is filled anew.
        if (m_choices->leadsToAdvice())
            giveBack(); // A doubt is about one design, and has settings that are out of sight.
        change([&design](Experiment &experiment) { changeDesign(experiment, design); });
    });
    connect(m_choices, &ChoiceBar::clientsPicked, this,
            [this](int clients) { change([clients](Experiment &e) { e.clients = clients; }); });
    connect(m_choices, &ChoiceBar::synchronousPicked, this,
            [this](Synchronous level) { change([level](Experiment &e) { e.file.synchronous = level; }); });
    connect(m_choices, &ChoiceBar::moreToggled, this, [this](bool shown) {
        m_choices->setMoreShown(shown);
        showParts();
    });
    connect(m_choices, &ChoiceBar::ownSettingsWanted, this, &LabView::giveBack);
    connect(m_rails, &RailDeck::killGapPicked, this, [this](std::optional<int> gap) { setKillPoint(gap, {}); });
    connect(m_rails, &RailDeck::relayKillGapPicked, this, &LabView::setRelayKillPoint);
    connect(m_code, &CodePanel::failed, this, &LabView::failed);
    connect(m_outside, &OutsidePanel::reconcileRequested, this, [this] {
        showLive();
        m_session.reconcile();
    });
    connect(m_fileOps, &FileOpStrip::killOpPicked, this, [this](int step, std::optional<int> op) { setKillPoint(step, op); });
    connect(m_fileOps, &FileOpStrip::unfolded, &m_session, &LabSession::setStepsInto);
    connect(&m_story->race(), &RaceBar::scheduleDropped, this, &LabView::dropSchedule);
    connect(&m_story->race(), &RaceBar::chosen, this, [this](const Choice &choice) {
        showLive();
        m_session.onRun([choice](Run &run) { run.step(choice); });
    });
    connect(m_story, &TimelinePanel::liveWanted, this, &LabView::showLive);
    connect(m_story, &TimelinePanel::resumeRequested, this, [this] { resume(); });
    connect(&m_story->messages(), &DeliveryBar::chosen, this,
            [this](const Choice &choice) { onMessage([choice](Run &run) { run.step(choice); }); });
    connect(&m_story->messages(), &DeliveryBar::heldBack, this,
            [this](const Choice &arrival) { onMessage([arrival](Run &run) { run.holdBack(arrival); }); });
    connect(m_story, &TimelinePanel::positionPicked, this, &LabView::showPosition);
    connect(m_requests, &TablePanel::deleteRequested, this, [this] {
        showLive();
        m_session.onRun([](Run &run) { run.deleteRecords(); });
    });
    for (const TablePanel *table : {m_jobs, m_requests}) {
        connect(table, &TablePanel::lookedAtChanged, this, [this] {
            if (m_isLive)
                m_session.onRun(
                    [jobs = m_jobs->lookedAt(), records = m_requests->lookedAt()](Run &run) { run.hold(jobs, records); });
        });
    }
}

void LabView::connectCases()
{
    connect(m_cases, &CaseRunner::failed, this, &LabView::failed);
    connect(m_cases, &CaseRunner::caseShown, this, &LabView::showCase);
    connect(m_cases, &CaseRunner::killPointPicked, this, [this](const Experiment &one) {
        if (one.relayKillGap)
            setRelayKillPoint(one.relayKillGap);
        else
            setKillPoint(one.killGap, {});
    });
    connect(m_cases, &CaseRunner::fatesChanged, this, [this] { m_rails->setKillPointResults(m_cases->fates()); });
    connect(m_cases, &CaseRunner::watchingChanged, this, [this](bool watching) {
        m_rails->setRunning(watching);
        if (!watching)
            sumUp();
    });
    connect(m_rails, &RailDeck::everyKillPointRequested, m_cases, &CaseRunner::watchAll);
    connect(m_rails, &RailDeck::stopWanted, m_cases, &CaseRunner::stop);
    connect(m_rails, &RailDeck::otherPicked, this, &LabView::compareWith);
    connect(m_rails, &RailDeck::adviceWanted, this, &LabView::advise);
    connect(m_rails, &RailDeck::resultPicked, this, [this](int row, bool isOther) {
        m_cases->showCase(row, isOther);
        showDeath();
    });
    connect(m_matrix, &MatrixPanel::predicted, this, [this] { showPosition(m_position); });
}

void LabView::connectSession()
{
    const auto noteFile = [this] { m_story->timeline().setHasFile(!m_session.file().isEmpty()); };
    connect(&m_session, &LabSession::opened, this, noteFile);
    connect(&m_session, &LabSession::failed, this, noteFile); // Refused, and there was none before.
    connect(&m_session, &LabSession::choicesChanged, this, &LabView::updateRace);
    connect(&m_session, &LabSession::asked, this, &LabView::ask);
    connect(&m_session, &LabSession::casesEnded, this, [this] { showWhy(shown().at(m_position)); });
    connect(&m_session, &LabSession::timelineReset, this, [this] {
        closeQuestion();
        updateRace();
        if (m_isLive)
            showTimeline(m_session.timeline());
    });
    connect(&m_session, &LabSession::timelineGrew, this, &LabView::grow);
    connect(&m_session, &LabSession::stateChanged, this, [this](LabSession::State state) {
        if (state != LabSession::State::Paused)
            closeQuestion();
        updateRace();
        showPosition(m_position);
    });
}

// ---- the page ----

void LabView::setHidesOutcomes(bool hides)
{
    m_matrix->setHidesOutcomes(hides);
    m_tableButton->setChecked(m_tableButton->isChecked() || hides); // There one predicts.
    m_rails->setKillPointResults(m_cases->fates());
    showPosition(m_position);
}

void LabView::setPresenting(bool presenting)
{
    m_presenting = presenting;
    m_choices->setPresenting(presenting);
    m_rails->setPresenting(presenting);
    m_story->timeline().setPointing(presenting);
    m_replay.setInterval(presenting ? kReplaySlowMs : kReplayMs);
    beginKept();
    showHeading();
    showParts();
    showPosition(m_position);
}

void LabView::setParts(Parts parts)
{
    m_parts = parts;
    showParts();
}

void LabView::offerTour()
{
    m_headline->setOffersTour(true);
}

/// What is a click away, and nothing of it before an audience.
void LabView::showParts()
{
    const bool needsFields = !m_presenting && m_choices->isMoreShown();
    if (needsFields && !m_fields)
        fillDrawer();
    m_drawer->setVisible(needsFields);
    showRunParts();
    m_matrix->setVisible(!m_presenting && m_tableButton->isChecked());
    m_code->setVisible(!m_presenting && m_codeButton->isChecked());
    m_fileOps->setVisible(!m_presenting && m_detailsButton->isChecked());
    m_filesColumn->setVisible(!m_presenting && m_detailsButton->isChecked());
    m_tableButton->setVisible(!m_presenting);
    m_codeButton->setVisible(!m_presenting);
    m_detailsButton->setVisible(!m_presenting);
    m_rails->setVisible(m_parts >= Parts::Rail);
    m_columns->widget(2)->setVisible(m_parts == Parts::All);
    m_tables->setVisible(!m_presenting ||
                         !m_rails->hasOther()); // Two rails and the timeline fill the screen; it counts the rows, too.
}

/// The timeline gets back the room that the code has taken.
void LabView::showCode()
{
    if (m_codeButton->isChecked())
        m_columnsBefore = m_columns->sizes();
    else if (!m_columnsBefore.isEmpty())
        m_columns->setSizes(std::exchange(m_columnsBefore, {}));
}

void LabView::resizeEvent(QResizeEvent *event)
{
    m_headline->setFixedHeight(std::clamp(window()->height() / 9, 56, 220)); // To be read from the back row.
    PageView::resizeEvent(event);
}

void LabView::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::FontChange)
        showPosition(m_position);
    QWidget::changeEvent(event);
}

void LabView::retranslate()
{
    showHeading();
    m_tableButton->setText(tr("Table"));
    m_tableButton->setToolTip(tr("Show a table of outcomes for every kill point and for the three basic cases"));
    m_codeButton->setText(tr("Code"));
    m_codeButton->setToolTip(tr("Show the design as server code, marking the current line and where the server was killed"));
    m_detailsButton->setText(tr("Details"));
    m_detailsButton->setToolTip(tr("Show the files on disk and SQLite’s file operations within each step"));
    if (m_own)
        m_choices->setBorrowedFrom(m_own->second());
}

QByteArray LabView::saveLayout() const
{
    QByteArray bytes;
    QDataStream out(&bytes, QIODevice::WriteOnly);
    out << m_columns->saveState() << m_rows->saveState() << m_tables->saveState();
    out << m_choices->isMoreShown() << m_tableButton->isChecked() << m_detailsButton->isChecked() << fontMetrics().height();
    out << m_codeButton->isChecked() << codeLanguageId(m_code->language());
    return bytes;
}

/// What was saved before there was anything to unfold ends after the sizes. Those belong to a size of text: large letters make
/// the columns take room from each other, which is not to stay when they are gone.
void LabView::restoreLayout(const QByteArray &state)
{
    QByteArray columns, rows, tables;
    QDataStream in(state);
    in >> columns >> rows >> tables;
    if (in.status() != QDataStream::Ok)
        return;
    bool more = false, table = false, details = false;
    in >> more >> table >> details;
    const bool hasParts = in.status() == QDataStream::Ok;
    int textHeight = 0;
    in >> textHeight;
    if (in.status() != QDataStream::Ok || textHeight == fontMetrics().height()) {
        m_columns->restoreState(columns);
        m_rows->restoreState(rows);
        m_tables->restoreState(tables);
    }
    if (!hasParts)
        return;
    m_choices->setMoreShown(more);
    m_tableButton->setChecked(table);
    m_detailsButton->setChecked(details);
    bool code = false;
    QString language;
    in >> code >> language;
    m_code->setLanguage(codeLanguageFromId(language).value_or(CodeLanguage::Python));
    m_codeButton->setChecked(code);
    showParts();
}

} // namespace retrylab
