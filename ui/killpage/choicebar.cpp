#include "killpage/choicebar.h"

#include "killpage/scenariomenu.h"
#include "lecture/scenario.h"
#include "widgets/designlist.h"
#include "widgets/elidedbutton.h"
#include "widgets/plaincombo.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QSpinBox>
#include <QToolButton>

namespace retrylab {

ChoiceBar::ChoiceBar(QWidget *parent)
    : QWidget(parent), m_designTitle(new QLabel), m_clientsTitle(new QLabel),
      m_synchronousTitle(new QLabel(QStringLiteral("synchronous"))), m_journalTitle(new QLabel(QStringLiteral("journal"))),
      m_borrowed(new QLabel), m_scenarioButton(new ElidedButton),
      m_design(new ElidedButton), m_failures{new ElidedButton, new ElidedButton}, m_more(new QToolButton),
      m_giveBack(new QToolButton), m_menu(new QMenu(this)), m_scenarioMenu(new ScenarioMenu(this)), m_clients(new QSpinBox),
      m_synchronous(new PlainCombo), m_journal(new PlainCombo)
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
    m_design->setPopupMode(QToolButton::InstantPopup);
    m_design->setUnelidedWidth(6);
    auto *failures = new QHBoxLayout;
    failures->setSpacing(1);
    for (const bool cutsPower : {false, true}) {
        ElidedButton *button = m_failures[std::size_t(cutsPower)];
        button->setObjectName(cutsPower ? QStringLiteral("cutPower") : QStringLiteral("killProcess"));
        button->setCheckable(true);
        button->setUnelidedWidth(5);
        failures->addWidget(button);
        connect(button, &QToolButton::clicked, this, [this, cutsPower] {
            showChoices(); // Clicking the selected button must not uncheck it.
            if (cutsPower != m_experiment.fault.cutsPower())
                Q_EMIT edited([cutsPower](Experiment &experiment) { experiment.fault.setCutsPower(cutsPower); });
        });
    }
    m_clients->setObjectName(QStringLiteral("clientsInSight"));
    m_clients->setRange(limits::clients.low, limits::clients.high);
    m_clients->setKeyboardTracking(false);
    m_synchronous->setObjectName(QStringLiteral("synchronousInSight"));
    for (const Synchronous level : allSynchronous())
        m_synchronous->addItem(synchronousWord(level), int(level));
    m_journal->setObjectName(QStringLiteral("journalInSight"));
    for (const Journal journal : allJournals())
        m_journal->addItem(journalWord(journal), int(journal));
    m_synchronous->showWhole();
    m_journal->showWhole();
    m_more->setObjectName(QStringLiteral("moreSettings"));
    m_more->setCheckable(true);
    m_giveBack->setObjectName(QStringLiteral("ownSettings"));
    for (QToolButton *button :
         std::initializer_list<QToolButton *>{m_scenarioButton, m_design, m_failures[0], m_failures[1], m_more, m_giveBack})
        button->setFocusPolicy(Qt::TabFocus); // After a click, Space must still reach the presentation.

    auto *row = new QHBoxLayout;
    row->addWidget(m_scenarioButton);
    m_designTitle->setIndent(6);
    row->addWidget(m_designTitle);
    row->addWidget(m_design);
    row->addStretch();
    row->addLayout(failures);
    const std::pair<QLabel *, QWidget *> fields[]{
        {m_synchronousTitle, m_synchronous}, {m_journalTitle, m_journal}, {m_clientsTitle, m_clients}};
    for (const auto &[title, field] : fields) {
        title->setBuddy(field);
        title->setIndent(6);
        row->addWidget(title);
        row->addWidget(field);
    }
    row->addWidget(m_more);
    auto *borrowed = new QHBoxLayout;
    borrowed->addWidget(m_borrowed);
    borrowed->addWidget(m_giveBack);
    borrowed->addStretch();
    auto *rows = new QVBoxLayout(this);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->setSpacing(3);
    rows->addLayout(row);
    rows->addLayout(borrowed);

    connect(m_clients, &QSpinBox::valueChanged, this, [this](int clients) {
        if (clients != m_experiment.clients)
            Q_EMIT edited([clients](Experiment &experiment) { experiment.clients = clients; });
    });
    connect(m_synchronous, &QComboBox::activated, this, [this] {
        Q_EMIT edited([this](Experiment &e) { e.file.synchronous = Synchronous(m_synchronous->currentData().toInt()); });
    });
    connect(m_journal, &QComboBox::activated, this,
            [this] { Q_EMIT edited([this](Experiment &e) { e.file.journal = Journal(m_journal->currentData().toInt()); }); });
    connect(m_more, &QToolButton::clicked, this, &ChoiceBar::moreToggled);
    connect(m_giveBack, &QToolButton::clicked, this, [this] {
        Q_EMIT ownSettingsWanted();
        if (m_leadsToAdvice)
            Q_EMIT adviceWanted();
    });
    retranslate();
}

void ChoiceBar::setExperiment(const Experiment &experiment)
{
    m_experiment = experiment;
    const QSignalBlocker blocker(m_clients);
    m_clients->setValue(experiment.clients);
    m_synchronous->setCurrentIndex(m_synchronous->findData(int(experiment.file.synchronous)));
    m_journal->setCurrentIndex(m_journal->findData(int(experiment.file.journal)));
    showChoices();
    setMoreShown(isMoreShown());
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

void ChoiceBar::setBorrowedFrom(const QString &place)
{
    m_place = place;
    retranslate();
}

void ChoiceBar::setLeadsToAdvice(bool leads)
{
    m_leadsToAdvice = leads;
    retranslate();
}

void ChoiceBar::setMoreShown(bool shown)
{
    // The drawer has the same fields.
    for (QWidget *part : std::initializer_list<QWidget *>{m_synchronousTitle, m_synchronous, m_clientsTitle, m_clients})
        part->setVisible(!shown || m_presenting);
    for (QWidget *part : std::initializer_list<QWidget *>{m_journalTitle, m_journal}) // A kill gives the same result in any mode.
        part->setVisible(!shown && !m_presenting && m_experiment.fault.cutsPower());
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
    m_scenarioButton->setVisible(!presenting);
    m_design->setUnelidedWidth(presenting ? 4 : 6);
    m_designTitle->setVisible(!presenting);
    m_more->setVisible(!presenting);
    retranslate(); // A presentation does not show where the settings came from.
}

void ChoiceBar::showChoices()
{
    m_design->setText(m_experiment.design.title());
    m_design->setToolTip(m_experiment.design.title() + u'\n' + tr("All designs, by category"));
    m_design->setAccessibleName(tr("Design") + QStringLiteral(": ") + m_experiment.design.title());
    m_failures[0]->setChecked(!m_experiment.fault.cutsPower());
    m_failures[1]->setChecked(m_experiment.fault.cutsPower());
}

void ChoiceBar::fillMenu()
{
    m_menu->clear();
    // These lead up to the atomic commit, which is the next entry.
    for (const QStringView id : {u"effect-only", u"effect-first"}) {
        const Design *design = findDesign(id);
        QAction *action = m_menu->addAction(design->title(), this, [this, design] { Q_EMIT designPicked(*design); });
        action->setToolTip(design->summary());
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
    m_failures[0]->setText(tr("Kill the process"));
    m_failures[0]->setToolTip(tr("At the kill point, kill the worker. The machine keeps running."));
    m_failures[1]->setText(tr("Cut the power"));
    m_failures[1]->setToolTip(tr("At the kill point, simulate a power cut: every worker dies, and unsynced writes may be lost. "
                                 "The run uses a temporary copy of the lab file."));
    m_clientsTitle->setText(tr("Clients"));
    m_clients->setToolTip(tr("Number of clients sending requests"));
    m_clients->setAccessibleName(m_clientsTitle->text());
    m_synchronous->setToolTip(tr("PRAGMA synchronous: controls when SQLite calls fsync"));
    m_synchronous->setAccessibleName(m_synchronousTitle->text());
    m_journal->setToolTip(tr("PRAGMA journal_mode: how SQLite makes a commit atomic"));
    m_journal->setAccessibleName(m_journalTitle->text());
    m_more->setText(tr("More"));
    m_more->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_more->setToolTip(tr("Other settings: request, attempts, backoff, journal and services"));
    setMoreShown(m_more->isChecked());
    showOrigin();
    fillMenu();
}

/// An unchanged scenario needs no note, because its button names it.
void ChoiceBar::showOrigin()
{
    const bool namesScenario = m_scenario && !m_isModified;
    m_scenarioButton->setText(namesScenario ? m_scenario->title() : tr("Scenarios"));
    m_scenarioButton->setToolTip(tr("Choose a question. It sets up the whole experiment and runs it."));
    for (QWidget *part : std::initializer_list<QWidget *>{m_borrowed, m_giveBack})
        part->setVisible(!m_place.isEmpty() && !m_presenting && !namesScenario);
    m_borrowed->setText(tr("Using temporary settings from “%1”.").arg(m_place));
    m_giveBack->setText(m_leadsToAdvice ? tr("Back to the questions") : tr("Restore my settings"));
    m_giveBack->setToolTip(tr("Restore all your previous settings"));
}

void ChoiceBar::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace retrylab
