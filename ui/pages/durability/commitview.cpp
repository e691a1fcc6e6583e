#include "pages/durability/commitview.h"

#include "export/sheet/labsheets.h"
#include "model/history/timeline.h"
#include "pages/durability/phasetree.h"
#include "views/durability/cutoutcomelist.h"
#include "views/durability/layersview.h"
#include "views/explanation/headlinebar.h"
#include "widgets/card.h"
#include "widgets/plaincombo.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>

namespace retrylab {

CommitView::CommitView(const QString &workerProgram, QWidget *parent)
    : QWidget(parent), m_model(workerProgram), m_headline(new HeadlineBar), m_journalTitle(new QLabel(QStringLiteral("journal"))),
      m_synchronousTitle(new QLabel(QStringLiteral("synchronous"))), m_journal(new PlainCombo), m_synchronous(new PlainCombo),
      m_open(new QPushButton), m_all(new QPushButton), m_about(new QPushButton), m_phases(new PhaseTree(m_model)),
      m_layers(new LayersView), m_outcomes(new CutOutcomeList)
{
    for (const Journal journal : allJournals())
        m_journal->addItem(journalWord(journal), int(journal));
    for (const Synchronous level : allSynchronous())
        m_synchronous->addItem(synchronousWord(level), int(level));
    auto *controls = new QHBoxLayout;
    for (const auto &[title, combo] : {std::pair(m_synchronousTitle, m_synchronous), std::pair(m_journalTitle, m_journal)}) {
        combo->setObjectName(title->text());
        combo->setAccessibleName(title->text());
        combo->showWhole();
        title->setBuddy(combo);
        controls->addWidget(title);
        controls->addWidget(combo);
        connect(combo, &QComboBox::activated, this, [this] {
            setSettings({Journal(m_journal->currentData().toInt()), Synchronous(m_synchronous->currentData().toInt())});
        });
    }
    controls->addStretch();
    m_open->setObjectName(QStringLiteral("openCut"));
    m_all->setObjectName(QStringLiteral("all"));
    m_about->setObjectName(QStringLiteral("model"));
    for (QPushButton *button : {m_open, m_all, m_about})
        controls->addWidget(button);

    auto *side = new Card({m_layers, m_outcomes});
    side->contents().setSpacing(kPageSpacing);
    auto *body = new QHBoxLayout;
    body->addWidget(m_phases, 2);
    body->addWidget(side, 1);
    auto *layout = makePageLayout(*this);
    layout->addWidget(m_headline);
    layout->addLayout(controls);
    layout->addLayout(body, 1);

    connect(&m_model, &CommitModel::failed, this, [this](const Error &error) {
        m_failure.report(error);
        showRun();
    });
    connect(&m_model, &CommitModel::runAdded, this, &CommitView::showRun);
    connect(m_phases, &PhaseTree::cutSelected, this, [this] { selectOutcome(0); });
    connect(m_outcomes, &CutOutcomeList::picked, this, &CommitView::selectOutcome);
    connect(m_all, &QPushButton::clicked, this, [this] { Q_EMIT allRequested(m_model.settings()); });
    connect(m_about, &QPushButton::clicked, this, &CommitView::modelRequested);
    connect(m_open, &QPushButton::clicked, this,
            [this] { Q_EMIT runRequested(m_model.experimentAt(cut().value_or(m_model.cutAfterReply()))); });
    retranslate();
}

void CommitView::setSettings(const FileSettings &settings)
{
    m_journal->setCurrentIndex(m_journal->findData(int(settings.journal)));
    m_synchronous->setCurrentIndex(m_synchronous->findData(int(settings.synchronous)));
    m_failure.clear();
    m_model.record(settings);
    showRun();
}

void CommitView::runAgain()
{
    const auto selected = cut();
    if (!selected || m_failure.error())
        return setSettings(m_model.settings());
    m_model.forget(*selected);
    selectOutcome(m_outcome);
}

QWidget *CommitView::phases() const
{
    return m_phases;
}

std::optional<CommitModel::CutPoint> CommitView::cut() const
{
    auto selected = m_phases->selectedCut();
    if (selected)
        selected->outcome = m_outcome;
    return selected;
}

void CommitView::selectOutcome(int outcome)
{
    m_outcome = outcome;
    if (const auto selected = cut())
        m_model.request({*selected});
    showRun();
}

void CommitView::showRun()
{
    const auto selected = cut();
    const Recording *run = selected ? m_model.runAt(*selected) : nullptr;
    Timeline timeline;
    timeline.start(run ? run->experiment : m_model.experimentAt(selected.value_or(m_model.cutAfterReply())));
    for (const Event &event : run ? run->events : QList<Event>())
        timeline.append(event);
    const qsizetype count = timeline.events().size();
    Headline headline{Headline::Kind::Progress, tr("Simulating the power cut…"), {}};
    if (run)
        headline = headlineOf(timeline.latest());
    else if (const auto &error = m_failure.error())
        headline = headlineOfProblem(*error);
    m_headline->showHeadline(headline);
    m_layers->setLayers(storageLayersAt(timeline, count, timeline.latest()));
    m_outcomes->setMoment(timeline.latest());
}

FigureContent CommitView::figureContent() const
{
    FigureContent content;
    content.title = QStringLiteral("journal %1, synchronous %2")
                        .arg(journalWord(m_model.settings().journal), synchronousWord(m_model.settings().synchronous));
    const auto selected = cut();
    if (const Recording *run = selected ? m_model.runAt(*selected) : nullptr)
        content.run = *run;
    content.fileName = QStringLiteral("lab.sqlite");
    return content;
}

QList<std::pair<QString, Sheet>> CommitView::sheets() const
{
    QList<CommitModel::CutPoint> cuts;
    for (const CommitPhase &phase : m_model.phases())
        cuts << m_model.cutAfter(phase, phase.ops.size());
    QList<Case> rows;
    QHash<int, Outcome> outcomes;
    for (const CommitModel::CutPoint cut : cuts << m_model.cutAfterReply()) {
        const Recording *run = m_model.runAt(cut);
        if (!run)
            continue;
        for (const CutOutcome &outcome : cutOutcomesOf(endOf(*run))) {
            outcomes.insert(int(rows.size()), outcome.result);
            const Design &design = m_model.design();
            rows.append({cut.op < 0 ? killPointId(design, cut.step)
                                    : QStringLiteral("in-%1-%2").arg(stepId(design.steps[cut.step])).arg(cut.op + 1),
                         run->experiment});
        }
    }
    if (rows.isEmpty())
        return {};
    return {{tr("Power-cut outcomes"), casesSheet(QStringLiteral("outcomes"), rows, outcomes, m_model.settings())}};
}

void CommitView::retranslate()
{
    m_journal->setToolTip(tr("PRAGMA journal_mode: how SQLite makes a commit atomic"));
    m_synchronous->setToolTip(tr("PRAGMA synchronous: controls when SQLite calls fsync"));
    m_open->setText(tr("Open in the Lab"));
    m_open->setToolTip(tr("Run this power cut in the Lab, with the trace and the tables"));
    m_all->setText(tr("All 16 settings"));
    m_all->setToolTip(tr("Compare the cost and the risk of every journal mode and synchronous level"));
    m_about->setText(tr("The model"));
    m_about->setToolTip(tr("Read what the simulation assumes about the disk"));
    showRun();
}

void CommitView::showEvent(QShowEvent *)
{
    m_failure.setPageVisible(true);
}

void CommitView::hideEvent(QHideEvent *)
{
    m_failure.setPageVisible(false);
}

void CommitView::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

void CommitView::resizeEvent(QResizeEvent *event)
{
    m_headline->fitToWindow();
    QWidget::resizeEvent(event);
}

} // namespace retrylab
