#include "pages/designs/coveragepanel.h"

#include "pages/designs/coveragelist.h"
#include "widgets/screenreader.h"

#include <QLabel>
#include <QLocale>
#include <QProgressBar>
#include <QVBoxLayout>

namespace retrylab {

namespace {

QString coverageOf(const AttackReport &report, const SearchQuestion &)
{
    return CoveragePanel::tr("Runs: %1. Attempt limit: %2.").arg(QLocale().toString(report.runs())).arg(report.attempts);
}

QString coverageOf(const ScheduleReport &report, const SearchQuestion &question)
{
    const QLocale locale;
    QString text = (report.complete
                        ? CoveragePanel::tr(
                              "All interleavings covered: %1 (workers: %2). Runs with real processes and files: %3.")
                        : CoveragePanel::tr(
                              "Incomplete. Interleavings so far: %1 (workers: %2). Runs with real processes and files: %3."))
                       .arg(locale.toString(report.schedules, 'f', 0))
                       .arg(question.experiment.workers)
                       .arg(locale.toString(report.runs)) +
                   u'\n' + CoveragePanel::tr("Distinct states: %1.").arg(locale.toString(report.states));
    if (report.outOfRuns)
        text += u'\n' + report.advice();
    return text;
}

QString coverageOf(const ChaosReport &report, const SearchQuestion &)
{
    const QLocale locale;
    const ChaosTotals &totals = report.totals;
    QString text = CoveragePanel::tr("Rounds with real processes and files: %1. Kills between file operations within a step: %2.")
                       .arg(locale.toString(totals.rounds), locale.toString(totals.killsInside));
    if (totals.serviceDeaths > 0)
        text += u'\n' + CoveragePanel::tr("Service crashes: %1.").arg(locale.toString(totals.serviceDeaths));
    return text;
}

} // namespace

CoveragePanel::CoveragePanel()
    : m_progress(new QProgressBar), m_checklist(new CoverageList), m_coverage(new QLabel), m_title(new QLabel)
{
    m_progress->setTextVisible(false);
    m_progress->setFixedHeight(8);
    m_coverage->setObjectName(QStringLiteral("tried"));
    m_coverage->setWordWrap(true);
    m_coverage->setTextFormat(Qt::PlainText);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 4, 0, 0);
    QFont bold;
    bold.setBold(true);
    m_title->setFont(bold);
    layout->addWidget(m_title);
    layout->addWidget(m_checklist);
    layout->addWidget(m_coverage);
    layout->addWidget(m_progress);
    layout->addStretch();
}

void CoveragePanel::showState(const SearchSession &search, Way way, const std::optional<Error> &problem)
{
    const auto *random = search.report() ? std::get_if<ChaosReport>(&*search.report()) : nullptr;
    m_progress->setAccessibleName(tr("Progress"));
    m_progress->setVisible(search.isRunning());
    m_progress->setRange(0, random ? search.question()->kills : 0);
    m_progress->setValue(random ? int(std::min<qint64>(random->totals.kills, m_progress->maximum())) : 0);
    m_checklist->setVisible(way == Way::Attack && !problem);
    m_title->setVisible(!m_checklist->isHidden());
    m_title->setText(tr("What this search has tested"));
    if (way == Way::Attack) {
        const auto *report = search.report() ? std::get_if<AttackReport>(&*search.report()) : nullptr;
        const auto running = search.isRunning() && !report ? std::optional(search.phase()) : std::nullopt;
        m_checklist->setLines(coverageChecklist(report ? *report : search.attackSoFar(), running), report != nullptr);
    }
    const bool isKnown = search.report() && !search.isRunning() && way != Way::Attack; // There the checklist is announced.
    m_coverage->setText(problem ? problem->text() : coverage(search, way));
    speak(*m_coverage, problem || isKnown ? m_coverage->text() : QString());
}

QString CoveragePanel::coverage(const SearchSession &search, Way way)
{
    if (search.report() && search.last() == AttackKind::Kill)
        return tr("Only kill points were tested so far. Press Run to add the races.");
    if (search.report())
        return std::visit([&](const auto &report) { return coverageOf(report, *search.question()); }, *search.report());
    if (!search.isRunning() || way == Way::Chance)
        return way == Way::Attack ? QString() : tr("Not tested yet");
    const auto &[runs, open] = search.progress();
    const QLocale locale;
    if (way == Way::Orders)
        return tr("Runs so far: %1. Branches left to explore: %2.").arg(locale.toString(runs), locale.toString(open));
    return tr("Runs so far: %1; queued: %2.").arg(locale.toString(search.attackSoFar().runs() + runs), locale.toString(open));
}

} // namespace retrylab
