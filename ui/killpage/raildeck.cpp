#include "killpage/raildeck.h"

#include "killpage/railrow.h"
#include "rail/railview.h"
#include "widgets/designlist.h"

#include <QEvent>
#include <QGridLayout>
#include <QMenu>
#include <QPushButton>
#include <QToolButton>

#include <utility>

namespace retrylab {

RailDeck::RailDeck(QWidget *parent)
    : QWidget(parent), m_present(new RailRow), m_second(new RailRow), m_every(new QPushButton), m_grid(new QPushButton),
      m_compare(new QToolButton), m_menu(new QMenu(this))
{
    m_every->setObjectName(QStringLiteral("everyGap"));
    m_grid->setObjectName(QStringLiteral("compareLevels"));
    m_grid->setCheckable(true);
    m_grid->setFocusPolicy(Qt::TabFocus);
    connect(m_grid, &QPushButton::toggled, this, &RailDeck::gridToggled);
    m_compare->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    m_compare->setObjectName(QStringLiteral("compare"));
    m_compare->setMenu(m_menu);
    m_compare->setPopupMode(QToolButton::InstantPopup);
    m_compare->setFocusPolicy(Qt::TabFocus);
    m_every->setFocusPolicy(Qt::TabFocus);
    m_second->rail().setObjectName(QStringLiteral("otherRail"));
    m_second->setTitleShown(true);

    auto *buttons = new QVBoxLayout;
    buttons->addWidget(m_every);
    buttons->addWidget(m_grid);
    buttons->addWidget(m_compare);
    buttons->addStretch();
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setVerticalSpacing(2);
    grid->addWidget(m_present, 0, 0);
    grid->addWidget(m_second, 1, 0);
    grid->addLayout(buttons, 0, 1, 2, 1);
    grid->setColumnStretch(0, 1);

    connect(m_present, &RailRow::killGapPicked, this, &RailDeck::killGapPicked);
    connect(m_present, &RailRow::relayKillGapPicked, this, &RailDeck::relayKillGapPicked);
    connect(m_present, &RailRow::resultPicked, this, [this](int row) { Q_EMIT resultPicked(row, false); });
    connect(m_second, &RailRow::resultPicked, this, [this](int row) { Q_EMIT resultPicked(row, true); });
    const auto keepWithoutKill = [this] { m_second->setKill({}); }; // Run does not use the second design.
    connect(m_second, &RailRow::killGapPicked, this, keepWithoutKill);
    connect(m_second, &RailRow::relayKillGapPicked, this, keepWithoutKill);
    connect(m_every, &QPushButton::clicked, this, [this] { m_running ? Q_EMIT stopWanted() : Q_EMIT everyKillPointRequested(); });
    setOther({});
    retranslate();
}

void RailDeck::setExperiment(const Experiment &experiment)
{
    m_present->setDesign(experiment.design);
    m_present->setKill(experiment);
}

void RailDeck::setOwnDesigns(const QList<Design> &own)
{
    m_own = own;
    fillMenu();
}

void RailDeck::setOther(const std::optional<Design> &other)
{
    m_hasOther = other.has_value();
    if (other)
        m_second->setDesign(*other);
    m_present->setTitleShown(m_hasOther);
    m_second->setVisible(m_hasOther);
    fillMenu();
}

void RailDeck::setKillPointResults(const QList<KillPointResults> &fates)
{
    m_killPointResults = fates;
    showKillPointResults();
}

void RailDeck::showKillPointResults()
{
    for (qsizetype i = 0; i < m_killPointResults.size(); ++i)
        (i == 0 ? m_present : m_second)
            ->setKillPointResults(m_hidesResults ? KillPointResults{m_killPointResults[i].cases} : m_killPointResults[i]);
}

void RailDeck::setCovered(bool covered)
{
    for (RailRow *row : {m_present, m_second})
        row->setCovered(covered);
}

void RailDeck::setMoment(const Moment &moment, int activeWorker, Relation relation)
{
    const Experiment &ran = moment.experiment();
    const bool hasRun = !ran.design.steps.isEmpty(), isPresentDesign = ran.design == m_present->design();
    const bool isOthers = hasRun && m_hasOther && !isPresentDesign && ran.design == m_second->design();
    // After the user has picked another design, the diagram is the place to prepare the next run.
    const bool isNextRun = hasRun && relation.isOutdated && !isPresentDesign && !isOthers;
    const bool hasOtherFault = ran.messages || !ran.schedule.isEmpty() || ran.script != Script();
    const bool hides = hasRun && (isPresentDesign || isOthers) && (hasOtherFault || !relation.hasResults);
    if (std::exchange(m_hidesResults, hides) != hides)
        showKillPointResults();

    const Moment nothing;
    const bool isPresents = hasRun && !isOthers && !isNextRun;
    m_present->setMoment(isPresents ? moment : nothing, isPresents ? activeWorker : -1);
    m_present->setRunFault(hasRun ? std::optional(isPresentDesign ? ran.fault : Fault()) : std::nullopt);
    m_present->setPending(isNextRun);
    m_second->setMoment(isOthers ? moment : nothing, isOthers ? activeWorker : -1);
    m_second->setRunFault(isOthers ? std::optional(ran.fault) : std::nullopt);
}

void RailDeck::setGridShown(bool shown)
{
    m_grid->setChecked(shown);
}

void RailDeck::setRunning(bool running)
{
    m_running = running;
    retranslate();
}

void RailDeck::setButtonsShown(bool shown)
{
    for (QWidget *button : std::initializer_list<QWidget *>{m_every, m_grid, m_compare})
        button->setVisible(shown);
}

void RailDeck::setPresenting(bool presenting)
{
    for (RailRow *row : {m_present, m_second})
        row->setPresenting(presenting);
}

void RailDeck::fillMenu()
{
    m_menu->clear();
    if (m_hasOther)
        m_menu->addAction(tr("No comparison"), this, [this] { Q_EMIT otherPicked(std::nullopt); });
    addDesigns(*m_menu, m_own, [this](const Design &design) { Q_EMIT otherPicked(design); });
    m_menu->addSeparator();
    m_menu->addAction(tr("Which design should I use?"), this, &RailDeck::adviceWanted);
}

void RailDeck::retranslate()
{
    m_every->setText(m_running ? tr("Stop") : tr("Try every kill point"));
    m_every->setToolTip(tr("Run the design once for each kill point and mark the outcomes on the diagram"));
    m_grid->setText(tr("Compare levels"));
    m_grid->setToolTip(tr("Show the verdict at every kill point, for a kill and for a power cut at each synchronous level"));
    m_compare->setText(tr("Compare with…"));
    m_compare->setToolTip(tr("Show a second design below this one and kill it in the same way"));
    m_present->rail().setWhatsThis(
        tr("The steps a worker follows to handle a request. Steps in one box commit atomically. Click between two steps to set "
           "the kill point. Each marker shows the outcome of a kill at that point."));
    for (RailRow *row : {m_present, m_second})
        row->retranslate();
    fillMenu();
}

void RailDeck::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace retrylab
