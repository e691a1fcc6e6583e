#include "pages/break/breakform.h"

#include "pages/break/coveragelist.h"
#include "widgets/plaincombo.h"
#include "widgets/theme.h"

#include <QCheckBox>
#include <QFormLayout>
#include <QLabel>
#include <QLocale>
#include <QProgressBar>
#include <QPushButton>
#include <QRadioButton>
#include <QSignalBlocker>
#include <QSpinBox>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

constexpr int kUsualKills = 1000;

QString coverageOf(const AttackReport &report, const SearchQuestion &)
{
    return BreakForm::tr("Runs: %1. Attempt limit: %2.").arg(QLocale().toString(report.runs())).arg(report.attempts);
}

QString coverageOf(const ScheduleReport &report, const SearchQuestion &question)
{
    const QLocale locale;
    QString text = (report.complete
                        ? BreakForm::tr("All interleavings covered: %1 (workers: %2). Runs with real processes and files: %3.")
                        : BreakForm::tr(
                              "Incomplete. Interleavings so far: %1 (workers: %2). Runs with real processes and files: %3."))
                       .arg(locale.toString(report.schedules, 'f', 0))
                       .arg(question.experiment.workers)
                       .arg(locale.toString(report.runs)) +
                   u'\n' + BreakForm::tr("Distinct states: %1.").arg(locale.toString(report.states));
    if (report.outOfRuns)
        text += u'\n' + report.advice();
    return text;
}

QString coverageOf(const ChaosReport &report, const SearchQuestion &)
{
    const QLocale locale;
    const ChaosTotals &totals = report.totals;
    QString text = BreakForm::tr("Rounds with real processes and files: %1. Kills between file operations within a step: %2.")
                       .arg(locale.toString(totals.rounds), locale.toString(totals.killsInside));
    if (totals.serviceDeaths > 0)
        text += u'\n' + BreakForm::tr("Service crashes: %1.").arg(locale.toString(totals.serviceDeaths));
    return text;
}

} // namespace

BreakForm::BreakForm(DesignShelf &shelf, QWidget *parent)
    : DesignForm(shelf, parent), m_journal(new PlainCombo), m_ownProgram(new QPushButton), m_checklist(new CoverageList)
{
    addLine();
    for (const char *name : {"everyKillAndOrder", "ordersOfWorkers", "byChance"}) {
        auto *way = new QRadioButton;
        way->setObjectName(QString::fromLatin1(name));
        m_form->addRow(way);
        m_ways << way;
        connect(way, &QRadioButton::toggled, this, &BreakForm::showFields);
    }
    m_workers = addNumber("raceWorkers", limits::searchedWorkers, limits::searchedWorkers.low);
    m_withKills = addCheck("withKills");
    m_byItself = addCheck("byItself");
    m_clients = addNumber("chaosClients", Chaos::clientRange, Chaos::usualClients);
    m_kills = addNumber("chaosKills", Chaos::killRange, kUsualKills);
    m_seed = addNumber("chaosSeed", limits::seed, ClientPolicy().seed);
    for (Journal journal : allJournals())
        m_journal->addItem(journalWord(journal), int(journal));
    addField(m_journal, "breakJournal");
    m_withMessages = addCheck("withMessages");
    m_recognises = addCheck("breakRecognises");
    connect(m_journal, &QComboBox::currentIndexChanged, this, &BreakForm::changed);
    for (QCheckBox *check : {m_withKills, m_byItself, m_recognises})
        connect(check, &QCheckBox::toggled, this, &BreakForm::changed);
    connect(m_withMessages, &QCheckBox::toggled, this, &BreakForm::showFields);
    connect(&m_shelf, &DesignShelf::changed, this, &BreakForm::showFields);
    addSearch("tryToBreak", "cancelBreaking", "tried", 0);
    int coverageRow = 0;
    QFormLayout::ItemRole role = QFormLayout::SpanningRole;
    m_form->getWidgetPosition(m_coverage, &coverageRow, &role);
    m_form->insertRow(coverageRow, m_checklist);
    m_ownProgram->setObjectName(QStringLiteral("ownProgram"));
    m_form->addRow(m_ownProgram);
    connect(m_ownProgram, &QPushButton::clicked, this, &BreakForm::ownProgramRequested);
    m_ways.constFirst()->setChecked(true);
    retranslate();
}

QSpinBox *BreakForm::addNumber(const char *name, limits::Range range, int value)
{
    QSpinBox *number = FieldForm::addNumber(name, range);
    number->setValue(value);
    connect(number, &QSpinBox::valueChanged, this, &BreakForm::changed);
    return number;
}

Way BreakForm::way() const
{
    const auto chosen = std::find_if(m_ways.begin(), m_ways.end(), [](const QRadioButton *way) { return way->isChecked(); });
    return Way(chosen - m_ways.begin());
}

SearchQuestion BreakForm::question(Way way) const
{
    SearchQuestion question{way};
    Experiment &experiment = question.experiment;
    experiment.design = m_shelf.current();
    experiment.file.journal = Journal(m_journal->currentData().toInt());
    experiment.receiverRecognises = experiment.design.sendsMail() && m_recognises->isChecked();
    if (way == Way::Orders) {
        experiment = m_withMessages->isChecked() ? lossyOf(experiment) : raceOf(experiment, m_workers->value());
        question.killsToo = m_withKills->isChecked();
        question.eachByItself = m_byItself->isChecked();
    } else if (way == Way::Chance) {
        experiment.clients = m_clients->value();
        experiment.policy.seed = m_seed->value();
        question.kills = m_kills->value();
    }
    experiment.messages = m_withMessages->isChecked();
    return question;
}

void BreakForm::follow(const Experiment &lab)
{
    const Experiment before = std::exchange(m_lab, lab);
    if (lab.file.journal != before.file.journal)
        m_journal->setCurrentIndex(m_journal->findData(int(lab.file.journal)));
    if (lab.receiverRecognises != before.receiverRecognises)
        m_recognises->setChecked(lab.receiverRecognises);
    if (lab.design != before.design)
        m_shelf.choose(lab.design);
}

/// Shows the fields and the note for the selected search mode.
void BreakForm::showFields()
{
    for (QWidget *field : {m_withKills, m_byItself})
        showRow(field, way() == Way::Orders);
    showRow(m_workers, way() == Way::Orders && !m_withMessages->isChecked()); // Message faults use one client.
    for (QWidget *field : {m_clients, m_kills, m_seed})
        showRow(field, way() == Way::Chance);
    showRow(m_recognises, m_shelf.current().sendsMail());
    m_note->setText(
        way() == Way::Orders
            ? tr("The lab controls the order of steps, so the results are deterministic. Locks and lock waits are reported by "
                 "SQLite itself.")
        : way() == Way::Chance
            ? tr("Each round chooses at random which worker runs next, which client times out and which process is killed. "
                 "After three attempts, clients are left undisturbed until they get a reply. Every request is then checked in "
                 "the file.")
            : QString()); // The checklist is enough here.
    showRow(m_note, way() != Way::Attack);
    showRow(m_checklist, way() == Way::Attack);
    Q_EMIT changed();
}

void BreakForm::showState(const SearchSession &search)
{
    const auto problem = problemOf(m_shelf.current());
    // The initial kill point scan is brief, so it does not lock the form.
    setWorking(search.isRunning() && search.last() != AttackKind::Kill, !problem);
    m_start->setToolTip(problem ? problem->text() : m_ways[int(way())]->toolTip());
    if (const auto *report = search.report() ? std::get_if<ChaosReport>(&*search.report()) : nullptr) {
        m_progress->setRange(0, search.question()->kills);
        m_progress->setValue(int(std::min<qint64>(report->totals.kills, m_progress->maximum())));
    }
    showChecklist(search);
    const bool isKnown = search.report() && !search.isRunning() && way() != Way::Attack; // There the checklist is announced.
    tellCoverage(problem ? problem->text() : coverage(search), problem || isKnown);
}

void BreakForm::showChecklist(const SearchSession &search)
{
    if (way() != Way::Attack)
        return;
    const auto *report = search.report() ? std::get_if<AttackReport>(&*search.report()) : nullptr;
    const auto running = search.isRunning() && !report ? std::optional(search.phase()) : std::nullopt;
    m_checklist->setLines(coverageChecklist(report ? *report : search.attackSoFar(), running), report != nullptr);
}

QString BreakForm::coverage(const SearchSession &search) const
{
    if (search.report() && search.last() == AttackKind::Kill)
        return tr("Only kill points were tested. “Try to break it” runs the other tests.");
    if (search.report())
        return std::visit([&](const auto &report) { return coverageOf(report, *search.question()); }, *search.report());
    if (!search.isRunning() || way() == Way::Chance)
        return way() == Way::Attack ? QString() : tr("Not tested yet");
    const auto &[runs, open] = search.progress();
    const QLocale locale;
    if (way() == Way::Orders)
        return tr("Runs so far: %1. Branches left to explore: %2.").arg(locale.toString(runs), locale.toString(open));
    return tr("Runs so far: %1; queued: %2.").arg(locale.toString(search.attackSoFar().runs() + runs), locale.toString(open));
}

void BreakForm::retranslate()
{
    DesignForm::retranslate();
    label(m_ways[int(Way::Attack)], tr("all kills and races"),
          tr("Test every kill point and every interleaving of two workers, using real processes"));
    label(m_ways[int(Way::Orders)], tr("interleavings"),
          tr("Run every interleaving of the workers’ steps, using real processes and files"));
    label(m_ways[int(Way::Chance)], tr("random kills"),
          tr("Repeatedly kill workers, the relay and services at random points while the clients retry"));
    name(m_workers, tr("Workers"), tr("Number of clients that send the same request concurrently, each to a separate worker"));
    label(m_withKills, tr("with kills"), tr("Also kill one worker at each point of every interleaving"));
    label(m_withMessages, tr("with message faults"),
          tr("Also drop, duplicate and delay requests and replies. The interleavings then cover one client making at most two "
             "attempts."));
    label(m_byItself, tr("do not merge states"),
          tr("Run every interleaving from start to finish, even if it reaches a state already visited. When off, interleavings "
             "that reach the same state are merged, which gives the same result in fewer runs."));
    name(m_clients, tr("Clients"),
         tr("Number of concurrent clients. They send different requests in some rounds and the same request in others."));
    name(m_kills, tr("Kills"), tr("Stop after this many workers have been killed"));
    name(m_seed, tr("Seed"), tr("Random seed: the same seed produces the same kills"));
    name(m_journal, tr("journal"), tr("PRAGMA journal_mode: determines what a reader and a writer can do concurrently"));
    labelReceiver(m_recognises);
    label(m_ownProgram, tr("Test my program…"), tr("Test your own program, written in any language"));
    m_start->setText(tr("Try to break it"));
    m_start->setIcon(glyphIcon(Glyph::RunAll, palette()));
    showFields();
}

} // namespace retrylab
