#include "pages/lab/setupcolumn.h"

#include "export/lecture/settingstext.h"
#include "pages/lab/settings/designbutton.h"
#include "pages/lab/settings/killpointfield.h"
#include "pages/lab/settings/settingsnotice.h"
#include "pages/lab/state/experimentmodel.h"
#include "pages/lab/state/killpointoutcomes.h"
#include "views/guarantees/guaranteerow.h"
#include "widgets/card.h"
#include "widgets/reservedplace.h"
#include "widgets/segmentedcontrol.h"
#include "widgets/style.h"
#include "widgets/textwidgets.h"

#include <QEvent>
#include <QPushButton>
#include <QSpinBox>
#include <QTextDocument>

#include <utility>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

constexpr int kLeastSetupWidth = 270; ///< In pixels, with a font of 12 pixels.
constexpr int kSectionGap = kPageMargin - 3, kCompactSectionGap = 2;
constexpr int kUsualRacers = 2, kUsualTrafficClients = 5;
const QList<Journal> kUsualJournals{Journal::Delete, Journal::Wal};

bool hasPowerCut(const Experiment &experiment)
{
    return (experiment.fault.place && experiment.fault.cutsPower()) || experiment.cutAfterRequests > 0;
}

/// Keeps the journal mode while this column shows it.
void resetHiddenSettings(Experiment &experiment)
{
    const Journal journal = experiment.file.journal;
    resetMoreSettings(experiment);
    if (hasPowerCut(experiment) && kUsualJournals.contains(journal))
        experiment.file.journal = journal;
}

} // namespace

SetupColumn::SetupColumn(ExperimentModel &settings, KillPointOutcomes &outcomes, const QString &workerProgram)
    : m_settings(settings), m_outcomes(outcomes), m_clientsTitle(new SectionTitle), m_designTitle(new SectionTitle),
      m_levelTitle(new SectionTitle), m_levelNote(new NoteLabel), m_count(new QSpinBox), m_journalRow(new QWidget),
      m_faults(new QWidget), m_clientMode(new SegmentedControl("clientMode", 3)),
      m_journal(new SegmentedControl("journalMode", int(kUsualJournals.size()))),
      m_level(new SegmentedControl("synchronous", int(allSynchronous().size()))), m_notice(new SettingsNotice(settings)),
      m_run(new QPushButton), m_levels(new LinkButton("compareLevels")), m_more(new LinkButton("moreSettings")),
      m_reset(new LinkButton("resetMoreSettings")), m_guarantees(new GuaranteeRow(workerProgram))
{
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Preferred);
    m_count->setObjectName(u"clients"_s);
    m_count->setRange(limits::clients.low, limits::clients.high);
    m_count->setKeyboardTracking(false); // One change for a number that is typed.
    m_count->setCorrectionMode(QAbstractSpinBox::CorrectToNearestValue);
    m_levelTitle->setText(u"synchronous"_s);
    m_levelNote->setObjectName(u"levelNote"_s);
    m_levelNote->setAlignment(Qt::AlignTop);
    m_levelNote->setWordWrap(true);
    m_levelNote->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_run->setObjectName(u"runButton"_s);
    m_run->setProperty(kPrimaryProperty, true);
    m_run->setFocusPolicy(Qt::TabFocus); // After a click, Space must not repeat it.
    m_run->setAutoDefault(true);         // Enter presses it while it has the focus.
    m_more->setCheckable(true);
    reservePlace(*m_faults);
    reservePlace(*m_guarantees);

    auto *design = new DesignButton(settings);
    auto *clients = new QHBoxLayout;
    clients->addWidget(m_count);
    clients->addWidget(m_clientMode, 1);
    QVBoxLayout *faults = makeColumnLayout(*m_faults);
    faults->setSpacing(3);
    faults->addWidget(new KillPointField(settings, outcomes), 1);
    faults->addWidget(m_notice);
    auto *journalTitle = new SectionTitle;
    journalTitle->setText(u"journal_mode"_s);
    m_journal->setAccessibleName(journalTitle->text());
    auto *journal = new QHBoxLayout(m_journalRow);
    journal->setContentsMargins({});
    journal->addWidget(journalTitle);
    journal->addWidget(m_journal, 1);
    auto *level = new QHBoxLayout;
    level->addWidget(m_levelTitle, 1);
    level->addWidget(m_levels);
    auto *more = new QHBoxLayout;
    more->addWidget(m_more);
    more->addStretch();
    more->addWidget(m_reset);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(kPageMargin, kPageMargin - 2, kPageMargin, 2);
    column->setSpacing(3);
    column->addWidget(m_clientsTitle);
    column->addLayout(clients);
    column->addSpacing(kSectionGap);
    column->addWidget(m_designTitle);
    column->addWidget(design);
    column->addSpacing(kSectionGap);
    column->addWidget(m_faults, 1);
    column->addSpacing(kSectionGap);
    column->addWidget(m_journalRow);
    column->addLayout(level);
    column->addWidget(m_level);
    column->addWidget(m_levelNote);
    column->addSpacing(kSectionGap);
    column->addWidget(m_run);
    column->addLayout(more);
    column->addSpacing(kSectionGap);
    column->addWidget(m_guarantees);

    connect(m_count, &QSpinBox::valueChanged, this,
            [this](int count) { chooseClients(count, clientModeOf(m_settings.current())); });
    connect(m_clientMode, &SegmentedControl::picked, this, [this](int index) {
        const auto mode = ClientMode(index);
        const int usual = mode == ClientMode::SameRequest  ? kUsualRacers
                          : mode == ClientMode::Continuous ? kUsualTrafficClients
                                                           : 1;
        chooseClients(m_count->value() > 1 ? m_count->value() : usual, mode);
    });
    connect(m_journal, &SegmentedControl::picked, this, [this](int index) {
        m_settings.edit([index](Experiment &experiment) { experiment.file.journal = kUsualJournals[index]; });
    });
    connect(m_level, &SegmentedControl::picked, this, [this](int index) {
        m_settings.edit([index](Experiment &experiment) { experiment.file.synchronous = allSynchronous()[index]; });
    });
    connect(design, &DesignButton::adviceWanted, this, &SetupColumn::adviceWanted);
    connect(&outcomes, &KillPointOutcomes::changed, this, &SetupColumn::nameLevelsLink);
    connect(m_levels, &QToolButton::clicked, this, &SetupColumn::levelsWanted);
    connect(m_more, &QToolButton::toggled, this, &SetupColumn::showSettings);
    connect(m_more, &QToolButton::toggled, this, &SetupColumn::moreToggled);
    connect(m_reset, &QToolButton::clicked, this, [this] { m_settings.edit(resetHiddenSettings); });
    connect(&settings, &ExperimentModel::changed, this, &SetupColumn::showSettings);
    connect(&settings, &ExperimentModel::changed, this, &SetupColumn::showNotes);
    retranslate();
}

void SetupColumn::setRunAction(QAction *run)
{
    const auto follow = [this, run] {
        m_run->setText(run->text());
        m_run->setIcon(run->icon());
        m_run->setToolTip(run->toolTip());
        m_run->setEnabled(run->isEnabled());
    };
    connect(run, &QAction::changed, this, follow);
    connect(m_run, &QPushButton::clicked, this, [this, run] {
        m_count->interpretText();
        run->trigger();
    });
    follow();
}

/// Traffic keeps the kill point that the user has chosen. A race starts without one, because it is a fault of its own.
void SetupColumn::chooseClients(int count, ClientMode mode)
{
    m_settings.edit([count, mode](Experiment &experiment) {
        const FaultPlace place = experiment.fault.place;
        const bool wasRace = experiment.sharedRequest;
        setClientsWithDefaults(experiment, count, mode);
        if (experiment.isTraffic())
            experiment.fault.place = place;
        if (experiment.sharedRequest && !wasRace)
            experiment.fault = {};
    });
}

void SetupColumn::setCompact(bool compact)
{
    if (std::exchange(m_isCompact, compact) == compact)
        return;
    for (int i = 0; i < layout()->count(); ++i) {
        if (QSpacerItem *gap = layout()->itemAt(i)->spacerItem())
            gap->changeSize(0, compact ? kCompactSectionGap : kSectionGap, QSizePolicy::Minimum, QSizePolicy::Fixed);
    }
    layout()->invalidate();
    showNotes();
}

void SetupColumn::setPresenting(bool presenting)
{
    m_isPresenting = presenting;
    m_run->setVisible(!presenting); // The toolbar has it.
    showNotes();
}

void SetupColumn::setCovered(bool isCovered)
{
    if (std::exchange(m_isCovered, isCovered) == isCovered)
        return;
    m_faults->setHidden(isCovered);
    showSettings();
}

void SetupColumn::setShowsExample(bool shows)
{
    m_showsExample = shows;
    showNotes();
}

/// The notice of temporary settings takes the place of the level's note, so that the kill points keep their room.
void SetupColumn::showNotes()
{
    const bool showsOrigin = !m_isPresenting && !m_showsExample;
    m_notice->setOriginShown(showsOrigin);
    m_levelNote->setVisible(!m_isPresenting && !m_isCompact && !(showsOrigin && m_settings.isBorrowed()));
}

void SetupColumn::setAsking(bool isAsking)
{
    if (m_run->property(kPrimaryProperty).toBool() != isAsking)
        return;
    m_run->setProperty(kPrimaryProperty, !isAsking);
    m_run->update();
}

void SetupColumn::setLevelsOffered(bool offered)
{
    m_levels->setEnabled(offered);
}

void SetupColumn::setMoreShown(bool shown)
{
    m_more->setChecked(shown);
}

bool SetupColumn::isMoreShown() const
{
    return m_more->isChecked();
}

void SetupColumn::showSettings()
{
    const Experiment &experiment = m_settings.current();
    const QSignalBlocker blocker(m_count);
    m_count->setValue(experiment.clients);
    m_clientMode->setCurrent(int(clientModeOf(experiment)));
    m_level->setCurrent(int(allSynchronous().indexOf(experiment.file.synchronous)));
    m_journal->setCurrent(int(kUsualJournals.indexOf(experiment.file.journal)));
    m_journalRow->setVisible(hasPowerCut(experiment) && !m_isCovered);
    const QString ofCut = experiment.file.journal == Journal::Wal
                              ? tr("A commit appends pages to a log, the WAL. The level sets its fsyncs.")
                              : tr("A commit first saves the old pages in a journal. The level sets its fsyncs.");
    const QString ofOtherFault = experiment.fault.losesReply
                                     ? tr("The level matters in a power cut, not for a lost reply.")
                                     : tr("The level matters in a power cut. A kill has the same result at every level.");
    const QString note = hasPowerCut(experiment) ? ofCut : ofOtherFault;
    m_levelNote->setText(m_isCovered ? QString() : note);
    m_levelTitle->setToolTip(m_levelNote->text());

    Experiment chosen = experiment, usual = experiment;
    resetHiddenSettings(usual);
    chosen.fault = usual.fault = {}; // Its target depends on the number of requests.
    const QStringList changed = differingSettings(chosen, usual);
    m_more->setText(m_more->isChecked() ? tr("Fewer settings")
                    : changed.isEmpty() ? tr("More settings")
                                        : tr("More settings (%1 changed)").arg(changed.size()));
    m_more->setToolTip(changed.isEmpty() ? tr("The journal mode, a kill inside a step, the request, retries and services")
                                         : tr("Changed settings:") + u'\n' + changed.join(u'\n'));
    m_reset->setVisible(!changed.isEmpty());
}

void SetupColumn::nameLevelsLink()
{
    m_levels->setText(m_outcomes.awaitsAnyPrediction() ? tr("Predict all points first") : tr("Compare the levels"));
}

void SetupColumn::retranslate()
{
    m_clientsTitle->setText(tr("Clients"));
    m_count->setAccessibleName(tr("Number of clients"));
    m_count->setToolTip(tr("How many programs send requests. They retry if no reply arrives."));
    m_clientMode->setAccessibleName(tr("What the clients send"));
    m_clientMode->setSegment(int(ClientMode::DifferentRequests), tr("One each"),
                             tr("Each client sends an order with its own ID and payload"));
    m_clientMode->setSegment(
        int(ClientMode::SameRequest), tr("Race"),
        tr("All clients send one request at once. Each gets its own worker, up to %1.").arg(maxRacingWorkers));
    m_clientMode->setSegment(int(ClientMode::Continuous), tr("Traffic"),
                             tr("Each client sends its next order when it has finished the last one, until you click Stop"));
    m_designTitle->setText(tr("Server design"));
    m_journal->setSegment(0, journalWord(Journal::Delete),
                          tr("A commit saves the old pages in a journal, writes the database, and deletes the journal"));
    m_journal->setSegment(1, journalWord(Journal::Wal), tr("A commit appends the new pages to a write-ahead log"));
    m_level->setAccessibleName(m_levelTitle->text());
    for (int index = 0; index < allSynchronous().size(); ++index) {
        m_level->setSegment(index, synchronousWord(allSynchronous()[index]),
                            tr("PRAGMA synchronous: how thoroughly SQLite waits for a commit to reach the disk"));
    }
    nameLevelsLink();
    m_levels->setToolTip(tr("Show the verdict at every kill point, for a kill and for a power cut at each synchronous level"));
    m_reset->setText(tr("Reset"));
    m_reset->setToolTip(tr("Reset the settings under More settings to their defaults"));
    m_reset->setAccessibleName(m_reset->toolTip());

    m_levelNote->setFixedHeight(fontMetrics().size(0, m_levels->text() + u'\n' + m_levels->text()).height());
    m_run->setFixedHeight(fontMetrics().height() * 9 / 4);
    QFont bold;
    bold.setBold(true);
    m_run->setFont(bold);
    showSettings();
}

QSize SetupColumn::minimumSizeHint() const
{
    const int clients = m_count->sizeHint().width() + kPageSpacing + m_clientMode->sizeHint().width();
    const int needed = std::max(clients, m_level->sizeHint().width()) + 2 * kPageMargin;
    return {std::max(needed, kLeastSetupWidth * fontInfo().pixelSize() / 12), layout()->minimumSize().height()};
}

void SetupColumn::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::FontChange)
        retranslate();
    QWidget::changeEvent(event);
}

void SetupColumn::paintEvent(QPaintEvent *)
{
    QPainter(this).fillRect(width() - 1, 0, 1, height(), colorsOf(palette()).line);
}

} // namespace retrylab
