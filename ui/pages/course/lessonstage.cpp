#include "pages/course/lessonstage.h"

#include "course/lessons/course.h"
#include "model/history/safety.h"
#include "model/history/trafficscore.h"
#include "narration/stepbranch.h"
#include "support/i18n/language.h"
#include "views/durability/commitpicture.h"
#include "views/explanation/whypanel.h"
#include "views/questions/stepguide.h"
#include "views/steps/stepdiagram.h"
#include "widgets/card.h"
#include "widgets/fieldcolumn.h"
#include "widgets/plaincombo.h"
#include "widgets/style.h"
#include "widgets/taborder.h"
#include "widgets/textwidgets.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QRegularExpression>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

constexpr int kLinesForStepsAndSystem = 40; ///< The height, in lines of text, from which the first lesson shows both.
constexpr int kLinesForTraceAndWhy = 34;    ///< Below it, the explanation of a repair opens only on request.
constexpr qreal kMostLessonStepScale = 1.25;

/// The step list shows neither a missing primary key nor a second design.
bool dependsOnSql(const LessonRun &run)
{
    const Design &design = run.experiment.design;
    return !design.recordKey || run.experiment.designOfTry(2) != design;
}

bool mentionsSql(const Prose &prose)
{
    static const QRegularExpression word(QStringLiteral("\\bSQL\\b"));
    return prose.before.contains(word) ||
           std::ranges::any_of(prose.questions, [](const auto &asked) { return asked.text.contains(word); });
}

bool asksAbout(const Question &question, const LessonRun &run)
{
    return question.runs.contains(run.id) || question.fact.run == run.id || question.wanted.fact.run == run.id;
}

/// The title of a run that only the feedback uses can give an answer away.
QList<LessonRun> askedRunsOf(const Lesson &lesson)
{
    QList<LessonRun> runs = lesson.runs;
    runs.removeIf([&lesson](const LessonRun &run) {
        return std::ranges::none_of(lesson.questions, [&run](const Question &question) { return asksAbout(question, run); });
    });
    return runs.isEmpty() ? lesson.runs : runs;
}

/// Traffic is shown beside the lesson's first traffic run. Null for that one, and for other kinds.
const LessonRun *baselineOf(const Lesson &lesson, const QString &runId)
{
    const LessonRun *run = lesson.run(runId);
    if (!run || run->kind != LessonRun::Kind::Traffic)
        return nullptr;
    const LessonRun *first = &*std::ranges::find(lesson.runs, run->kind, &LessonRun::kind);
    return first == run ? nullptr : first;
}

/// The SQL panel lists the later ones too.
QString firstBranchOf(const Design &design)
{
    for (int i = 0; i < design.steps.size(); ++i) {
        if (QString text = branchText(design, design.steps, i); !text.isEmpty())
            return text;
    }
    return {};
}

} // namespace

LessonStage::LessonStage(const QString &workerProgram)
    : m_choice(new PlainCombo), m_showWhy(new LinkButton("lessonWhy")), m_sql(new LinkButton("lessonSql")),
      m_wider(new LinkButton("widerRun")), m_lab(new LinkButton("toTheLab")), m_steps(new StepDiagram(1, kMostLessonStepScale)),
      m_branches(new QLabel), m_guide(new StepGuide), m_why(new WhyPanel), m_commits(workerProgram), m_commit(new CommitPicture),
      m_commitArea(new FieldColumn(m_commit))
{
    m_choice->setObjectName(QStringLiteral("lessonRuns"));
    m_viewer.timelineView()->setProperty(kFramelessProperty, true);
    m_viewer.tables()->setProperty(kFramelessProperty, true);
    m_branches->setAlignment(Qt::AlignHCenter | Qt::AlignTop);
    m_branches->setObjectName(QStringLiteral("lessonBranches"));
    m_branches->setTextFormat(Qt::PlainText);
    m_branches->setWordWrap(true);
    auto *buttons = new QHBoxLayout;
    buttons->setSpacing(kPageMargin);
    for (QToolButton *button : {m_lab, m_showWhy, m_sql, m_wider}) {
        button->setCheckable(button != m_lab);
        buttons->addWidget(button);
    }
    buttons->insertStretch(1);
    QVBoxLayout *layout = makeColumnLayout(*this);
    layout->setContentsMargins(2, kPageSpacing, kPageSpacing, 2); // The divider on the left has room of its own.
    layout->addWidget(m_choice);
    layout->addLayout(buttons);
    layout->addWidget(m_steps, 5);
    layout->addWidget(m_branches, 2);
    layout->addWidget(m_viewer.timelineView(), 6);
    layout->addWidget(m_viewer.slider());
    layout->addWidget(m_commitArea, 10);
    layout->addWidget(m_viewer.tables());
    layout->addWidget(m_guide, 1);
    layout->addWidget(m_why, 2);
    tabThrough(*layout);

    connect(m_choice, &QComboBox::activated, this, [this] { showRun({}); });
    connect(&m_viewer, &RunViewer::positionPicked, this, [this](qsizetype count) {
        m_moment.clear();
        showPosition(count);
    });
    connect(&m_viewer, &RunViewer::requestSelected, this, [this] { showPosition(m_viewer.position()); });
    connect(m_showWhy, &QToolButton::clicked, this, [this](bool isOpen) { m_wantsWhy = isOpen; });
    for (const QToolButton *toggle : {m_showWhy, m_sql})
        connect(toggle, &QToolButton::toggled, this, &LessonStage::showPanels);
    connect(m_wider, &QToolButton::toggled, this, &LessonStage::retranslate);
    connect(m_wider, &QToolButton::toggled, this, &LessonStage::widened);
    connect(m_lab, &QToolButton::clicked, this, [this] {
        if (const ShownCommit commit = shownCommit(); commit.analysis)
            Q_EMIT labRequested(commit.analysis->labExperiment(commit.cut));
        else
            Q_EMIT labRequested(currentRun().mends ? timeline().experiment() : currentRun().illustration());
    });
    connect(&m_commits, &CommitSource::changed, this, &LessonStage::showCommit);
    retranslate();
}

void LessonStage::setWide(bool isWide)
{
    m_wider->setChecked(isWide);
}

LessonRun LessonStage::currentRun() const
{
    return m_runs.value(m_choice->currentIndex());
}

void LessonStage::setFindings(const QList<LessonRun> &runs, const Findings &findings)
{
    m_runs = findings.isEmpty() ? askedRunsOf(*m_lesson) : runs;
    m_findings = findings;
    m_correctRuns.clear();
    m_choice->clear();
    for (const LessonRun &run : std::as_const(m_runs)) {
        m_choice->addItem(run.title());
        if (run.id == m_lesson->summaryRun && !findings.isEmpty())
            m_choice->setCurrentIndex(m_choice->count() - 1);
    }
    m_sql->setChecked(findings.isEmpty() &&
                      (mentionsSql(m_lesson->proseIn(Language::current())) || std::ranges::any_of(m_runs, dependsOnSql)));
    showRun({});
}

void LessonStage::addCorrectRun(const QString &answered, const LessonRun &correct)
{
    m_correctRuns.insert(answered, correct.id);
    m_runs << correct;
    m_choice->addItem({});
    retranslate();
}

QString LessonStage::titleOf(const LessonRun &run) const
{
    if (m_correctRuns.contains(run.id))
        return tr("Your answer: %1").arg(run.title());
    return m_correctRuns.key(run.id).isEmpty() ? run.title() : tr("Correct answer: %1").arg(run.title());
}

void LessonStage::show(const QString &run, const QString &moment)
{
    const LessonRun *baseline = baselineOf(*m_lesson, m_lesson->summaryRun); // It is shown beside that run.
    const QString shown = baseline && baseline->id == run ? m_lesson->summaryRun : run;
    if (const auto found = std::ranges::find(m_runs, shown, &LessonRun::id); found != m_runs.end()) {
        m_choice->setCurrentIndex(int(found - m_runs.begin()));
        m_sql->setChecked(false);
        showRun(moment);
    }
}

void LessonStage::follow(const Question &question)
{
    const auto found = std::ranges::find_if(m_runs, [&question](const LessonRun &run) { return asksAbout(question, run); });
    if (!m_findings.isEmpty() || found == m_runs.end() || asksAbout(question, currentRun()))
        return;
    m_choice->setCurrentIndex(int(found - m_runs.begin()));
    showRun({});
}

/// Until the run, a lesson on power cuts shows a commit instead of a design.
std::optional<CommitCut> LessonStage::introductoryCommit() const
{
    if (!m_findings.isEmpty())
        return std::nullopt;
    const auto cut = std::ranges::find(m_runs, LessonRun::Kind::PowerCut, &LessonRun::kind);
    if (m_lesson->picture || cut == m_runs.end())
        return m_lesson->picture;
    return CommitCut{.journal = cut->experiment.file.journal, .after = CommitAction::Start};
}

void LessonStage::showRun(const QString &moment)
{
    const LessonRun run = currentRun();
    const Finding found = m_findings.value(run.id);
    const bool hasRun = !found.recording.events.isEmpty(), isSingle = run.kind == LessonRun::Kind::Processes;
    m_moment = !moment.isEmpty() || m_runs.isEmpty() ? moment
               : hasRun && isSingle                  ? run.moments().constLast()
                                                     : run.moments().constFirst();
    const bool isTraffic = run.kind == LessonRun::Kind::Traffic;
    const LessonRun *earlier = baselineOf(*m_lesson, run.id);
    const Baseline baseline = earlier && hasRun ? asBaseline(m_findings.value(earlier->id).recording) : Baseline();
    const auto asksForBurst = [](const Question &question) { return question.fact.fact == u"burst"; };
    m_viewer.timelineView()->setTrafficOptions({baseline, isTraffic || std::ranges::any_of(m_lesson->questions, asksForBurst)});
    m_viewer.showRecording(hasRun ? found.recording : Recording{run.experiment, {}, {}});
    if (!m_runs.isEmpty() && run.kind != LessonRun::Kind::PowerCut) {
        Experiment shown = run.experiment;
        shown.fault = (run.mends ? timeline().experiment() : run.experiment).fault;
        m_steps->setExperiment(shown);
    }
    const bool isSearch = !isSingle && !isTraffic && !found.cut; // The diagram shows only one example of it.
    const bool isCrowded = run.mends && height() < kLinesForTraceAndWhy * fontMetrics().height();
    m_showWhy->setChecked(m_wantsWhy || (isSearch && !isCrowded));
    showCommit();
    showPosition(found.events.value(m_moment, m_viewer.eventCount()));
    retranslate();
}

/// The lesson's own picture before the run, and afterwards the worst cut of a run that tests every cut.
void LessonStage::showCommit()
{
    const std::optional<CommitCut> introduction = introductoryCommit();
    if (!introduction && !m_findings.value(currentRun().id).cut)
        return m_commits.setWanted({});
    const FileSettings settings = introduction ? introduction->settings() : currentRun().experiment.file;
    m_commits.setWanted({settings});
    const auto analysis = m_commits.find(settings);
    ShownCommit shown{analysis, analysis ? analysis->worstCut() : 0};
    if (introduction) {
        shown = ShownCommit::at(analysis, *introduction);
        shown.outcomes = ShownCommit::Outcomes::Hidden;
    }
    if (const ShownCommit &before = m_commit->viewer().shown(); before.analysis != analysis || before.outcomes != shown.outcomes)
        m_commit->viewer().show(shown);
}

ShownCommit LessonStage::shownCommit() const
{
    return m_commitArea->isHidden() ? ShownCommit() : m_commit->viewer().shown();
}

void LessonStage::showPosition(qsizetype count)
{
    m_viewer.setPosition(count);
    const Finding found = m_findings.value(currentRun().id);
    const bool dropsWork = found.mended && found.mended->end == RepairResult::End::DropsWork; // The run itself looks correct.
    const bool isJudged = !found.cut && !dropsWork && timeline().latest().hasEnded();
    const bool isSummary = found.cut || dropsWork || (found.schedules && m_moment == u"all");
    const Headline headline = headlineOf(timeline().latest(), m_viewer.timelineView()->openedRequest());
    Why why = isSummary ? explainFinding(found, m_moment) : Why{headline.text, {headline.detail}};
    if (why.title.isEmpty())
        why.title = headline.text;
    why.verdict = isJudged ? std::optional(judgementOf(timeline().latest())) : std::nullopt;
    m_why->show(why);
}

void LessonStage::showPanels()
{
    const bool showsSql = m_sql->isChecked(), showsResults = m_viewer.eventCount() > 0 && !showsSql;
    const bool isIntroduction = introductoryCommit().has_value();
    const bool hasSteps = currentRun().kind != LessonRun::Kind::PowerCut && !isIntroduction;
    const bool showsCommit = !showsSql && (isIntroduction || (showsResults && !hasSteps));
    m_choice->setVisible(!isIntroduction || showsSql);
    m_lab->setVisible(!m_runs.isEmpty() && !isIntroduction);
    m_showWhy->setVisible(showsResults);
    const bool showsSteps = hasSteps && !showsResults && !showsSql;
    m_steps->setVisible(showsSteps);
    m_branches->setVisible(showsSteps && !m_branches->text().isEmpty());
    const bool introducesSystem = showsSteps && m_lesson->id == builtInCourse().core.constFirst().items.constFirst().id &&
                                  height() >= kLinesForStepsAndSystem * fontMetrics().height();
    m_viewer.timelineView()->setVisible(introducesSystem || (showsResults && !showsCommit));
    m_viewer.slider()->setVisible(showsResults && hasSteps);
    m_commitArea->setVisible(showsCommit);
    m_viewer.tables()->setVisible(!showsSql && !showsCommit && currentRun().kind != LessonRun::Kind::Traffic);
    m_why->setVisible(showsResults && m_showWhy->isChecked());
    m_guide->setVisible(showsSql);
}

void LessonStage::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    showPanels();
    layout()->activate(); // A panel that has just appeared has no place yet.
}

void LessonStage::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange ||
        event->type() == QEvent::FontChange) {
        retranslate();
        showPosition(m_viewer.position());
    }
    QWidget::changeEvent(event);
}

void LessonStage::retranslate()
{
    for (int i = 0; i < m_runs.size(); ++i)
        m_choice->setItemText(i, titleOf(m_runs[i]));
    m_choice->setAccessibleName(tr("Lesson experiments"));
    m_choice->setWhatsThis(tr("The experiments in this lesson. The selected one is shown below."));
    m_choice->setToolTip(m_choice->currentText());
    m_lab->setText(tr("Step through it"));
    m_lab->setToolTip(tr("Open this experiment in the Lab to run it step by step"));
    m_showWhy->setText(tr("Why?"));
    m_showWhy->setToolTip(tr("Explain the result and its cause"));
    m_wider->setText(m_wider->isChecked() ? tr("Show the list") : tr("Wider"));
    m_wider->setToolTip(tr("Hide the lesson list to make room for the run. Click again to show it."));
    m_sql->setText(QStringLiteral("SQL"));
    m_sql->setToolTip(tr("Show the schema and the SQL of each step instead of the results"));
    m_branches->setText(firstBranchOf(currentRun().experiment.design));
    m_guide->setExperiment(currentRun().illustration());
    showPanels();
}

} // namespace retrylab
