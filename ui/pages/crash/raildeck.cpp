#include "pages/crash/raildeck.h"

#include "pages/crash/railrow.h"
#include "pages/crash/settings/targetbutton.h"
#include "views/steps/railview.h"
#include "widgets/designlist.h"

#include <QEvent>
#include <QGridLayout>
#include <QLabel>
#include <QMenu>
#include <QToolButton>
#include <QVBoxLayout>

#include <utility>

namespace retrylab {

RailDeck::RailDeck(QAction *outcomeTable, QWidget *parent)
    : QWidget(parent), m_present(new RailRow), m_second(new RailRow), m_service(new QLabel), m_button(new QToolButton),
      m_target(new TargetButton), m_menu(new QMenu(this)), m_compare(new QMenu(m_menu)), m_every(m_menu->addAction(QString())),
      m_grid(m_menu->addAction(QString()))
{
    m_every->setObjectName(QStringLiteral("everyGap"));
    m_grid->setObjectName(QStringLiteral("compareLevels"));
    m_grid->setCheckable(true);
    m_compare->setObjectName(QStringLiteral("compare"));
    m_menu->addMenu(m_compare);
    m_menu->addSeparator();
    m_menu->addAction(outcomeTable);
    m_menu->setToolTipsVisible(true);
    m_button->setObjectName(QStringLiteral("tryAll"));
    m_button->setPopupMode(QToolButton::InstantPopup);
    m_button->setFocusPolicy(Qt::TabFocus);
    m_second->rail().setObjectName(QStringLiteral("otherRail"));
    m_second->setTitleShown(true);
    QFont bold;
    bold.setBold(true);
    m_service->setFont(bold);
    m_service->setObjectName(QStringLiteral("emailService"));
    m_service->setFrameShape(QFrame::Box);
    m_service->setAlignment(Qt::AlignCenter);
    m_service->setMargin(4);
    m_service->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);

    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setVerticalSpacing(2);
    grid->addWidget(m_present, 0, 0);
    grid->addWidget(m_service, 1, 0);
    grid->addWidget(m_second, 2, 0);
    auto *buttons = new QVBoxLayout;
    buttons->addWidget(m_button);
    buttons->addWidget(m_target);
    buttons->addStretch();
    grid->addLayout(buttons, 0, 1);
    grid->setColumnStretch(0, 1);

    connect(m_present, &RailRow::killGapPicked, this, &RailDeck::killGapPicked);
    connect(m_present, &RailRow::relayKillGapPicked, this, &RailDeck::relayKillGapPicked);
    connect(m_present, &RailRow::resultPicked, this, [this](int row) { Q_EMIT resultPicked(row, false); });
    connect(m_second, &RailRow::resultPicked, this, [this](int row) { Q_EMIT resultPicked(row, true); });
    const auto keepWithoutKill = [this] { m_second->setKill({}); }; // Run does not use the second design.
    connect(m_second, &RailRow::killGapPicked, this, keepWithoutKill);
    connect(m_second, &RailRow::relayKillGapPicked, this, keepWithoutKill);
    connect(m_target, &TargetButton::picked, this, &RailDeck::targetPicked);
    connect(m_target, &TargetButton::anywherePicked, this, &RailDeck::anywherePicked);
    connect(m_every, &QAction::triggered, this, &RailDeck::everyKillPointRequested);
    connect(m_grid, &QAction::toggled, this, &RailDeck::updateButton);
    connect(m_grid, &QAction::toggled, this, &RailDeck::gridToggled);
    connect(m_button, &QToolButton::clicked, this, [this] { m_running ? Q_EMIT stopWanted() : m_grid->setChecked(false); });
    setOther({});
    retranslate();
}

void RailDeck::setExperiment(const Experiment &experiment)
{
    const bool isOtherDesign = experiment.design != m_present->design();
    m_present->setDesign(experiment.design);
    m_present->setKill(experiment);
    m_target->setExperiment(experiment);
    m_serviceDeduplicates = experiment.receiverRecognises;
    updateService();
    if (isOtherDesign)
        Q_EMIT designChanged();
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
    const auto &start = moment.start();
    const bool hadRows = start && start->changes && start->changes->rows.counts != Counts();
    const bool hasOtherFault = ran.messages || !ran.schedule.isEmpty() || ran.script != Script() || ran.isTraffic() ||
                               !ran.askAgain || hadRows;
    const bool hides = hasRun && (isPresentDesign || isOthers) && (hasOtherFault || !relation.hasResults);
    if (std::exchange(m_hidesResults, hides) != hides)
        showKillPointResults();

    const Moment nothing;
    const bool isPresents = hasRun && !isOthers && !isNextRun;
    m_present->setMoment(isPresents ? moment : nothing, isPresents ? activeWorker : -1, !relation.isEarlier);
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
    updateButton();
}

/// While a sweep runs or the grid is shown, the button ends that instead of opening the menu.
void RailDeck::updateButton()
{
    const bool isGridShown = m_grid->isChecked();
    m_button->setMenu(m_running || isGridShown ? nullptr : m_menu);
    m_button->setText(tr("Try all"));
    m_button->setMinimumWidth(m_button->fontMetrics().horizontalAdvance(tr("Try all")) + 2 * m_button->fontMetrics().height());
    m_button->setToolTip(tr("Test every kill point, every synchronous level or a second design"));
    if (m_running || isGridShown) {
        m_button->setText(m_running ? tr("Stop") : tr("Close"));
        m_button->setToolTip(m_running ? tr("Stop the test") : tr("Close the comparison of levels"));
    }
}

void RailDeck::setButtonShown(bool shown)
{
    m_button->setVisible(shown);
    m_target->setOffered(shown);
}

void RailDeck::setPresenting(bool presenting)
{
    for (RailRow *row : {m_present, m_second})
        row->setPresenting(presenting);
}

void RailDeck::setAlone(bool alone)
{
    m_isAlone = alone;
    m_present->setStacked(alone);
    updateService();
}

QSizeF RailDeck::linesNeededAlone() const
{
    constexpr qreal stepWidth = 5.5, margins = 3, leastWidth = 36, railHeight = 8.5, serviceHeight = 2;
    const Design &design = m_present->design();
    return {std::max(leastWidth, qreal(design.steps.size()) * stepWidth + margins),
            design.relay.isEmpty() ? railHeight : 2 * railHeight + serviceHeight};
}

void RailDeck::updateService()
{
    const Design &design = m_present->design();
    m_service->setVisible(m_isAlone && design.hasOutbox() && design.sendsMail());
    m_service->setText(m_serviceDeduplicates ? tr("The email service deduplicates by message ID.")
                                             : tr("The email service does not deduplicate."));
}

void RailDeck::fillMenu()
{
    m_compare->clear();
    if (m_hasOther)
        m_compare->addAction(tr("No comparison"), this, [this] { Q_EMIT otherPicked(std::nullopt); });
    addDesigns(*m_compare, m_own, [this](const Design &design) { Q_EMIT otherPicked(design); });
}

void RailDeck::retranslate()
{
    m_every->setText(tr("Try every kill point"));
    m_every->setToolTip(tr("Run the design once for each kill point and mark the outcomes on the diagram"));
    m_grid->setText(tr("Compare levels"));
    m_grid->setToolTip(tr("Show the verdict at every kill point, for a kill and for a power cut at each synchronous level"));
    m_compare->setTitle(tr("Compare with"));
    m_compare->menuAction()->setToolTip(tr("Show a second design below this one and kill it in the same way"));
    updateButton();
    updateService();
    for (RailRow *row : {m_present, m_second})
        row->retranslate();
    fillMenu();
}

void RailDeck::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    if (event->type() == QEvent::FontChange)
        updateButton();
    QWidget::changeEvent(event);
}

} // namespace retrylab
