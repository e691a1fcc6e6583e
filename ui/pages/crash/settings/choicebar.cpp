#include "pages/crash/settings/choicebar.h"

#include "export/lecture/scenario.h"
#include "export/lecture/settingstext.h"
#include "pages/crash/settings/clientsbutton.h"
#include "pages/crash/settings/scenariomenu.h"
#include "widgets/choicebutton.h"
#include "widgets/designlist.h"
#include "widgets/plaincombo.h"
#include "widgets/reservedplace.h"
#include "widgets/theme.h"

#include <QCheckBox>
#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QTextDocument>
#include <QToolButton>

#include <algorithm>

namespace retrylab {

namespace {
// In line heights.
constexpr int kWidthForAllTitles = 76, kWidthForTitlesAndJournal = 88, kWidthForPresentedJournalTitle = 54;
} // namespace

ChoiceBar::ChoiceBar(QWidget *parent)
    : QWidget(parent), m_designTitle(new QLabel), m_clientsTitle(new QLabel), m_failureTitle(new QLabel),
      m_synchronousTitle(new QLabel(QStringLiteral("synchronous"))), m_journalTitle(new QLabel(QStringLiteral("journal"))),
      m_otherFaults(new QLabel), m_borrowed(new QLabel), m_scenarioButton(new QToolButton), m_design(new ChoiceButton),
      m_reset(new QToolButton), m_more(new QToolButton), m_giveBack(new QToolButton), m_menu(new QMenu(this)),
      m_scenarioMenu(new ScenarioMenu(this)), m_clients(new ClientsButton), m_failure(new PlainCombo),
      m_synchronous(new PlainCombo), m_journal(new PlainCombo), m_deduplicates(new QCheckBox)
{
    m_scenarioButton->setObjectName(QStringLiteral("scenarios"));
    m_scenarioButton->setMenu(m_scenarioMenu);
    m_scenarioButton->setPopupMode(QToolButton::InstantPopup);
    QFont bold = m_scenarioButton->font();
    bold.setBold(true);
    m_scenarioButton->setFont(bold);
    connect(m_scenarioMenu, &ScenarioMenu::picked, this, &ChoiceBar::scenarioPicked);
    connect(m_scenarioMenu, &ScenarioMenu::chapterWanted, this, &ChoiceBar::chapterWanted);
    connect(m_scenarioMenu, &ScenarioMenu::ownSettingsWanted, this, &ChoiceBar::ownSettingsWanted);
    m_design->setObjectName(QStringLiteral("designs"));
    m_design->setMenu(m_menu);
    connect(m_menu, &QMenu::aboutToShow, this, [this] {
        for (QAction *action : m_menu->findChildren<QAction *>()) {
            action->setCheckable(action->data() == m_experiment.design.id && !m_experiment.design.id.isEmpty());
            action->setChecked(action->isCheckable());
        }
    });
    m_failure->setObjectName(QStringLiteral("failure"));
    m_failure->addItems({QString(), QString()});
    m_synchronous->setObjectName(QStringLiteral("synchronous"));
    for (const Synchronous level : allSynchronous())
        m_synchronous->addItem(synchronousWord(level), int(level));
    m_journal->setObjectName(QStringLiteral("journal"));
    for (const Journal journal : allJournals())
        m_journal->addItem(journalWord(journal), int(journal));
    for (PlainCombo *combo : {m_failure, m_synchronous, m_journal}) {
        combo->setMinimumContentsLength(1);
        combo->showWhole();
    }
    m_deduplicates->setObjectName(QStringLiteral("deduplicates"));
    m_deduplicates->setFocusPolicy(Qt::TabFocus);
    m_more->setObjectName(QStringLiteral("moreSettings"));
    m_more->setCheckable(true);
    m_giveBack->setObjectName(QStringLiteral("ownSettings"));
    m_more->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_reset->setObjectName(QStringLiteral("resetMoreSettings"));
    m_otherFaults->setObjectName(QStringLiteral("otherFaults"));
    m_otherFaults->setWordWrap(true);
    m_otherFaults->installEventFilter(this);
    for (QLabel *label : {m_otherFaults, m_borrowed})
        label->setTextFormat(Qt::PlainText);
    for (QToolButton *button : {m_scenarioButton, m_design, m_reset, m_more, m_giveBack})
        button->setFocusPolicy(Qt::TabFocus); // After a click, Space must still reach the presentation.

    auto *row = new QHBoxLayout;
    row->setSpacing(5);
    row->addWidget(m_scenarioButton);
    const std::pair<QLabel *, QWidget *> fields[]{{m_designTitle, m_design},
                                                  {m_clientsTitle, m_clients},
                                                  {m_failureTitle, m_failure},
                                                  {m_synchronousTitle, m_synchronous},
                                                  {m_journalTitle, m_journal}};
    for (const auto &[title, field] : fields) {
        title->setBuddy(field);
        title->setIndent(6);
        row->addWidget(title);
        row->addWidget(field);
    }
    row->addStretch();
    row->addWidget(m_reset);
    row->addWidget(m_more);
    auto *borrowed = new QHBoxLayout;
    borrowed->addWidget(m_otherFaults, 1);
    borrowed->addWidget(m_borrowed);
    borrowed->addWidget(m_giveBack);
    borrowed->addStretch();
    auto *rows = new QVBoxLayout(this);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->setSpacing(3);
    rows->addLayout(row);
    rows->addLayout(borrowed);
    rows->addWidget(m_deduplicates, 0, Qt::AlignLeft);

    connect(m_clients, &ClientsButton::picked, this, [this](int count, ClientMode mode) {
        Q_EMIT edited([count, mode](Experiment &experiment) { setClientsWithDefaults(experiment, count, mode); });
    });
    connect(m_failure, &QComboBox::activated, this, [this](int index) {
        if (const bool cutsPower = index == 1; cutsPower != m_experiment.fault.cutsPower())
            Q_EMIT edited([cutsPower](Experiment &experiment) { experiment.fault.setCutsPower(cutsPower); });
    });
    connect(m_synchronous, &QComboBox::activated, this, [this] {
        Q_EMIT edited([this](Experiment &e) { e.file.synchronous = Synchronous(m_synchronous->currentData().toInt()); });
        Q_EMIT levelPicked();
    });
    connect(m_journal, &QComboBox::activated, this,
            [this] { Q_EMIT edited([this](Experiment &e) { e.file.journal = Journal(m_journal->currentData().toInt()); }); });
    connect(m_deduplicates, &QCheckBox::clicked, this,
            [this](bool isOn) { Q_EMIT edited([isOn](Experiment &e) { e.receiverRecognises = isOn; }); });
    connect(m_more, &QToolButton::clicked, this, [this](bool shown) {
        setMoreShown(shown);
        Q_EMIT moreToggled();
    });
    connect(m_reset, &QToolButton::clicked, this, [this] { Q_EMIT edited(resetMoreSettings); });
    connect(m_giveBack, &QToolButton::clicked, this, &ChoiceBar::returnWanted);
    retranslate();
}

void ChoiceBar::setExperiment(const Experiment &experiment)
{
    m_experiment = experiment;
    m_clients->setExperiment(experiment);
    m_deduplicates->setChecked(experiment.receiverRecognises);
    m_synchronous->setCurrentIndex(m_synchronous->findData(int(experiment.file.synchronous)));
    m_journal->setCurrentIndex(m_journal->findData(int(experiment.file.journal)));
    updateVisibility();
    showChoices();
}

void ChoiceBar::setScenario(const Scenario *scenario, bool isModified)
{
    if (scenario == m_scenario && isModified == m_isModified)
        return;
    m_scenario = scenario;
    m_isModified = isModified;
    m_scenarioMenu->setCurrent(scenario);
    showOrigin();
}

void ChoiceBar::setOwnDesigns(const QList<Design> &own)
{
    m_own = own;
    fillMenu();
}

void ChoiceBar::reserveNoticeRow(bool reserves)
{
    if (m_giveBack->sizePolicy().retainSizeWhenHidden() == reserves)
        return;
    reservePlace(*m_giveBack, reserves);
    layout()->invalidate();
    layout()->activate();
}

void ChoiceBar::setBorrowedFrom(const QString &place, bool wereBorrowedBefore)
{
    m_place = place;
    m_wereBorrowedBefore = wereBorrowedBefore;
    retranslate();
}

void ChoiceBar::setJournalShown(bool shown)
{
    m_showsJournal = shown;
    updateVisibility();
}

/// In a narrow window, the three fields whose values explain themselves lose their titles.
void ChoiceBar::updateVisibility()
{
    const int room = width() / fontMetrics().height();
    for (QLabel *title : {m_designTitle, m_clientsTitle, m_failureTitle})
        title->setVisible(room >= kWidthForAllTitles);
    m_clients->setBrief(room < kWidthForAllTitles);
    const bool hasTitlePlace = !m_presenting || room >= kWidthForPresentedJournalTitle;
    const bool wouldShortenDesign = room >= kWidthForAllTitles && room < kWidthForTitlesAndJournal;
    for (QWidget *part : std::initializer_list<QWidget *>{m_journalTitle, m_journal})
        reservePlace(*part, hasTitlePlace && !wouldShortenDesign);
    const bool showsJournal = m_showsJournal || m_experiment.file.journal != FileSettings().journal;
    m_journalTitle->setVisible(showsJournal && hasTitlePlace);
    m_journal->setVisible(showsJournal);
    m_scenarioButton->setVisible(!m_presenting);
    m_more->setVisible(!m_presenting);
    m_deduplicates->setVisible(m_presenting && m_experiment.design.hasOutbox() && m_experiment.design.sendsMail());
}

void ChoiceBar::setMoreShown(bool shown)
{
    m_more->setChecked(shown);
    m_more->setArrowType(shown ? Qt::LeftArrow : Qt::RightArrow);
}

bool ChoiceBar::isMoreShown() const
{
    return m_more->isChecked();
}

void ChoiceBar::setPresenting(bool presenting)
{
    m_presenting = presenting;
    updateVisibility();
    retranslate(); // A presentation does not show where the settings came from.
}

void ChoiceBar::showChoices()
{
    m_design->setText(m_experiment.design.title());
    m_designTitle->setToolTip(tr("The steps that the server follows to handle a request"));
    m_design->setToolTip(m_designTitle->toolTip() + u'\n' + m_experiment.design.title() + QStringLiteral(": ") +
                         m_experiment.design.summary());
    m_design->setAccessibleName(tr("Design") + QStringLiteral(": ") + m_experiment.design.title());
    const bool cutsLater = m_experiment.isTraffic() && m_experiment.cutAfterRequests > 0;
    const bool hasCrash = m_experiment.fault.place || m_experiment.fault.cutsPower() ||
                          std::ranges::count(m_experiment.schedule, Choice::Kind::Kill, &Choice::kind) > 0;
    // In the user's own settings, the field says what a kill point will do once it is chosen.
    const bool hasNoCrash = !hasCrash && (m_presenting || cutsLater || !m_place.isEmpty());
    m_failure->setOther(cutsLater ? tr("cut the power") : tr("no crash"));
    m_failure->setCurrentIndex(hasNoCrash ? -1 : m_experiment.fault.cutsPower() ? 1 : 0);
    showHiddenSettings();
}

void ChoiceBar::showHiddenSettings()
{
    Experiment chosen = m_experiment;
    chosen.fault = {}; // Its target depends on the number of requests.
    Experiment reset = chosen;
    resetMoreSettings(reset);
    const QStringList faults = otherFaults(m_experiment), changed = differingSettings(chosen, reset);
    QPalette ink;
    ink.setColor(QPalette::WindowText, colorsOf(palette()).bad);
    m_otherFaults->setPalette(ink);
    m_otherFaults->setText((m_experiment.fault.place ? tr("Also armed: %1") : tr("Armed: %1")).arg(faults.join(u" · ")));
    m_otherFaults->setVisible(!faults.isEmpty());
    fitOtherFaults();
    m_more->setText(changed.isEmpty() ? tr("More") : tr("More (%1)").arg(changed.size()));
    m_more->setToolTip(changed.isEmpty() ? tr("Other settings: request, attempts, backoff and services")
                                         : Qt::convertFromPlainText(tr("Changed settings:") + u'\n' + changed.join(u'\n'),
                                                                    Qt::WhiteSpaceNormal));
    m_reset->setText(QStringLiteral("↺"));
    m_reset->setToolTip(tr("Reset the settings under More to their defaults"));
    m_reset->setAccessibleName(m_reset->toolTip());
    m_reset->setVisible(!changed.isEmpty() && !m_presenting);
}

void ChoiceBar::fitOtherFaults()
{
    const QRect room(0, 0, m_otherFaults->width(), 0);
    m_otherFaults->setFixedHeight(
        m_otherFaults->fontMetrics().boundingRect(room, Qt::TextWordWrap, m_otherFaults->text()).height());
}

bool ChoiceBar::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_otherFaults && (event->type() == QEvent::Resize || event->type() == QEvent::FontChange))
        fitOtherFaults();
    return QWidget::eventFilter(watched, event);
}

void ChoiceBar::fillMenu()
{
    m_menu->clear();
    // These lead up to the atomic commit, which is the next entry.
    for (const QStringView id : {u"effect-only", u"effect-first"}) {
        const Design *design = findDesign(id);
        QAction *action = m_menu->addAction(design->title(), this, [this, design] { Q_EMIT designPicked(*design); });
        action->setToolTip(design->summary());
        action->setData(design->id);
    }
    m_menu->addSeparator();
    addDesigns(*m_menu, m_own, [this](const Design &design) { Q_EMIT designPicked(design); });
    m_menu->addSeparator();
    m_menu->addAction(tr("Which design should I use?"), this, &ChoiceBar::adviceWanted);
    showChoices();
}

void ChoiceBar::retranslate()
{
    m_designTitle->setText(tr("Design"));
    m_clientsTitle->setText(tr("Clients"));
    m_failureTitle->setText(tr("Failure"));
    m_failure->setItemText(0, tr("kill the process"));
    m_failure->setItemData(0, tr("At the kill point, kill the worker. The machine keeps running."), Qt::ToolTipRole);
    m_failure->setItemText(1, tr("cut the power"));
    m_failure->setItemData(1,
                           tr("At the kill point, simulate a power cut: every worker dies, and unsynced writes may be lost. "
                              "The run uses a temporary copy of the lab file."),
                           Qt::ToolTipRole);
    m_failure->updateGeometry();
    const auto describe = [](QLabel *title, const QString &tip) {
        title->setToolTip(tip);
        title->buddy()->setToolTip(tip);
        title->buddy()->setAccessibleName(title->text());
        describeField(*title->buddy(), tip);
    };
    describe(m_clientsTitle, tr("How many programs send requests, and what they send. They retry if no reply arrives."));
    m_clients->setExperiment(m_experiment); // Its accessible name includes its value.
    describe(m_failureTitle,
             tr("What happens at the kill point: only the server’s process dies, or the whole machine loses power"));
    describe(m_synchronousTitle, tr("PRAGMA synchronous: how thoroughly SQLite waits for a commit to reach the disk"));
    describe(m_journalTitle, tr("PRAGMA journal_mode: how SQLite makes a commit atomic"));
    m_scenarioButton->setText(tr("Scenarios"));
    m_scenarioButton->setToolTip(tr("Choose a question to set up a whole experiment and run it"));
    m_deduplicates->setText(tr("The email service deduplicates"));
    m_deduplicates->setToolTip(tr("The service ignores a message whose ID it has already seen"));
    setMoreShown(m_more->isChecked());
    showOrigin();
    fillMenu();
}

/// An unchanged scenario needs no note, because its caption describes it.
void ChoiceBar::showOrigin()
{
    const bool namesScenario = m_scenario && !m_isModified;
    for (QWidget *part : std::initializer_list<QWidget *>{m_borrowed, m_giveBack})
        part->setVisible(!m_place.isEmpty() && !m_presenting && !namesScenario);
    m_borrowed->setText(tr("Using temporary settings from “%1”.").arg(m_place));
    m_giveBack->setText(m_wereBorrowedBefore ? tr("Restore the previous settings") : tr("Restore my settings"));
    m_giveBack->setToolTip(tr("Restore all your previous settings"));
}

void ChoiceBar::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange)
        retranslate();
    if (event->type() == QEvent::FontChange)
        updateVisibility();
    QWidget::changeEvent(event);
}

void ChoiceBar::resizeEvent(QResizeEvent *event)
{
    updateVisibility();
    QWidget::resizeEvent(event);
}

} // namespace retrylab
