#include "pages/durability/safetycolumn.h"

#include "session/commitsource.h"
#include "views/durability/settingsgrid.h"
#include "widgets/card.h"
#include "widgets/textwidgets.h"

#include <QDir>
#include <QEvent>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

SafetyColumn::SafetyColumn(const CommitSource &source)
    : m_source(source), m_title(new SectionTitle), m_subtitle(new NoteLabel), m_conclusion(new SectionTitle),
      m_hint(new NoteLabel), m_timing(new NoteLabel), m_grid(new SettingsGrid), m_otherGrid(new SettingsGrid),
      m_measure(new LinkButton("measureCommits")), m_otherModes(new LinkButton("otherModes")), m_model(new LinkButton("model"))
{
    m_conclusion->setObjectName(u"safeLevels"_s);
    m_timing->setObjectName(u"timingNote"_s);
    m_otherGrid->setObjectName(u"otherSettingsGrid"_s);
    m_otherModes->setCheckable(true);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(kPageMargin, kPageMargin - 2, kPageMargin, kPageSpacing);
    column->setSpacing(4);
    for (QLabel *label : {m_title, m_subtitle, m_conclusion, m_hint, m_timing})
        label->setWordWrap(true);
    for (QWidget *part : std::initializer_list<QWidget *>{m_title, m_subtitle, m_grid, m_otherGrid, m_conclusion, m_hint,
                                                          m_otherModes, m_measure, m_timing, m_model})
        column->addWidget(part);
    column->addStretch();

    for (const SettingsGrid *grid : {m_grid, m_otherGrid})
        connect(grid, &SettingsGrid::picked, this, &SafetyColumn::settingsPicked);
    connect(m_otherModes, &QToolButton::toggled, this, &SafetyColumn::refresh);
    connect(m_otherModes, &QToolButton::toggled, this, &SafetyColumn::modesToggled);
    connect(m_measure, &QToolButton::clicked, this, &SafetyColumn::toggleMeasuring);
    connect(m_model, &QToolButton::clicked, this, &SafetyColumn::modelRequested);
    connect(&source, &CommitSource::changed, this, &SafetyColumn::refresh);
    connect(&m_session, &LevelsSession::diskFound, this, [this](const QString &fileSystem) { m_fileSystem = fileSystem; });
    connect(&m_session, &LevelsSession::cellMeasured, this, [this](const LevelCell &cell) {
        m_measured << cell;
        refresh();
    });
    connect(&m_session, &LevelsSession::failed, this, &SafetyColumn::failed);
    connect(&m_session, &LevelsSession::ended, this, &SafetyColumn::refresh);
    refresh();
}

void SafetyColumn::setChosen(const FileSettings &settings)
{
    m_chosen = settings;
    if (settings.journal == Journal::Truncate || settings.journal == Journal::Persist)
        m_otherModes->setChecked(true);
    refresh();
}

bool SafetyColumn::showsAllModes() const
{
    return m_otherModes->isChecked();
}

QList<SettingResult> SafetyColumn::resultsOf(const QList<Journal> &journals) const
{
    QList<SettingResult> results;
    for (const Journal journal : journals) {
        for (const Synchronous level : allSynchronous()) {
            SettingResult &result = results.emplaceBack(SettingResult{{journal, level}});
            if (const auto commit = m_source.find(result.settings))
                result = {result.settings, commit->risk(), commit->syncCount()};
            if (const auto timed = std::ranges::find(m_measured, result.settings, &LevelCell::settings);
                timed != m_measured.end())
                result.microseconds = timed->commitMicroseconds;
        }
    }
    return results;
}

QList<SettingResult> SafetyColumn::results() const
{
    return showsAllModes() ? m_grid->results() + m_otherGrid->results() : m_grid->results();
}

/// Empty until every cell is known.
QString SafetyColumn::conclusion() const
{
    const QList<SettingResult> cells = results();
    QStringList levels;
    for (qsizetype index = 0; index < cells.size(); ++index) {
        const auto &[journal, level] = std::pair(cells[index].settings.journal, cells[index].settings.synchronous);
        if (!cells[index].risk)
            return {};
        const bool followsSafe = level != Synchronous::Off && cells[index - 1].risk == PowerCutRisk::NothingLost;
        if (cells[index].risk == PowerCutRisk::NothingLost && !followsSafe)
            levels << tr("%1 for %2").arg(synchronousWord(level), journalWord(journal));
    }
    return tr("The cheapest safe level: %1.").arg(levels.join(u", "));
}

QString SafetyColumn::timingNote() const
{
    if (m_session.isMeasuring())
        return tr("Measured %1 of %2 settings.").arg(m_measured.size()).arg(allJournals().size() * allSynchronous().size());
    if (m_measured.isEmpty())
        return {};
    const QString folder = QDir::toNativeSeparators(QDir::tempPath());
    const QString disk = m_fileSystem.isEmpty() ? folder : u"%1 (%2)"_s.arg(folder, m_fileSystem);
    const QString warning = timingNoiseWarning(m_measured);
    return tr("The median time of COMMIT on the disk that holds %1.").arg(disk) + u' ' +
           (warning.isEmpty() ? tr("Times vary between runs, so the number of fsyncs is the better guide.") : warning);
}

void SafetyColumn::toggleMeasuring()
{
    if (m_session.isMeasuring())
        return m_session.cancel();
    m_measured.clear();
    m_session.start({});
    refresh();
}

void SafetyColumn::refresh()
{
    m_grid->setResults(resultsOf({Journal::Delete, Journal::Wal}));
    m_otherGrid->setResults(resultsOf({Journal::Truncate, Journal::Persist}));
    for (SettingsGrid *grid : {m_grid, m_otherGrid})
        grid->setChosen(m_chosen);
    m_otherGrid->setVisible(showsAllModes());
    m_title->setText(tr("Which setting is safe on Linux?"));
    m_subtitle->setText(tr("The worst outcome of any cut, and the fsyncs per commit. The job and its record are in one COMMIT."));
    m_conclusion->setText(conclusion());
    m_hint->setText(tr("Click a cell to see its worst cut. A killed process loses no commit at any setting."));
    m_otherModes->setText(showsAllModes() ? tr("Hide TRUNCATE and PERSIST") : tr("TRUNCATE and PERSIST"));
    m_otherModes->setToolTip(tr("Two more journal modes, which clear the journal instead of deleting it"));
    m_measure->setText(m_session.isMeasuring() ? tr("Stop measuring") : tr("Measure the cost on this disk"));
    m_measure->setToolTip(tr("Time real commits with every setting. The disk should be idle."));
    m_timing->setText(timingNote());
    m_timing->setVisible(!m_timing->text().isEmpty());
    m_model->setText(tr("What the simulation assumes"));
    m_model->setToolTip(tr("Open the disk model in the manual"));
}

void SafetyColumn::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        refresh();
    QWidget::changeEvent(event);
}

} // namespace retrylab
