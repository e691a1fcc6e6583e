#include "pages/durability/durabilityview.h"

#include "export/sheet/commitsheet.h"
#include "export/sheet/powercutsheets.h"
#include "narration/commitframes.h"
#include "narration/committext.h"
#include "pages/durability/commitcolumn.h"
#include "pages/durability/safetycolumn.h"
#include "views/durability/filesettingsfield.h"
#include "views/explanation/headlinebar.h"
#include "widgets/card.h"
#include "widgets/pagecolumns.h"
#include "widgets/textwidgets.h"

#include <QDir>
#include <QShortcut>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

constexpr int kSafetyColumnPercent = 22;
constexpr std::array kTileScales{7.0 / 6, 4.0 / 3, 3.0 / 2};
constexpr int kLinesAroundTiles = 19; ///< For the headline and the outcomes.

FileSettings modeAndLevelOf(const FileSettings &file)
{
    return {file.journal, file.synchronous};
}

} // namespace

DurabilityView::DurabilityView(const QString &workerProgram, const FileSettings &settings)
    : m_labSettings(modeAndLevelOf(settings)), m_source(workerProgram), m_commit(new CommitColumn(m_viewer)),
      m_safety(new SafetyColumn(m_source)), m_headline(new HeadlineBar), m_middle(makeWhiteColumn(new QWidget)),
      m_right(makeWhiteColumn(m_safety)), m_openInLab(new LinkButton("openCut")), m_addToLecture(new QToolButton(this))
{
    m_headline->setInColumn(true);
    m_headline->setReservesRoom(false);
    m_addToLecture->setObjectName(u"addCommit"_s);
    m_addToLecture->setFocusPolicy(Qt::TabFocus); // After a click, Space must not repeat it.
    m_addToLecture->hide();
    QVBoxLayout *middle = makePageLayout(*m_middle->widget());
    middle->addWidget(m_headline);
    middle->addWidget(m_viewer.tiles());
    middle->addSpacing(kPageSpacing);
    middle->addWidget(m_viewer.outcomes());
    middle->addWidget(m_openInLab);
    middle->addStretch();
    auto *columns = new QHBoxLayout(this);
    columns->setContentsMargins({});
    columns->setSpacing(0);
    columns->addWidget(m_commit);
    columns->addWidget(m_middle, 1);
    columns->addWidget(new ColumnLine);
    columns->addWidget(m_right);

    connect(m_commit, &CommitColumn::settingsPicked, this, &DurabilityView::setSettings);
    connect(m_safety, &SafetyColumn::settingsPicked, this, &DurabilityView::setSettings);
    connect(m_safety, &SafetyColumn::modesToggled, this, [this] {
        const bool isHidden = !m_safety->showsAllModes() && m_settings.journal != Journal::Delete &&
                              m_settings.journal != Journal::Wal;
        isHidden ? setSettings({Journal::Delete, m_settings.synchronous}) : requestAnalyses();
    });
    connect(m_safety, &SafetyColumn::modelRequested, this, &DurabilityView::modelRequested);
    connect(m_safety, &SafetyColumn::failed, this, &DurabilityView::failed);
    connect(&m_source, &CommitSource::changed, this, [this] {
        if (!shown().analysis)
            showWorstCut();
    });
    connect(&m_viewer, &CommitViewer::changed, this, &DurabilityView::showHeadline);
    connect(m_openInLab, &QToolButton::clicked, this,
            [this] { Q_EMIT runRequested(shown().analysis->labExperiment(shown().cut)); });
    connect(m_addToLecture, &QToolButton::clicked, this, &PageView::addToLectureRequested);
    createKeys();
    setSettings(settings);
    retranslate();
}

void DurabilityView::createKeys()
{
    for (const auto &[key, by] : {std::pair(Qt::Key_PageDown, 1), std::pair(Qt::Key_PageUp, -1)})
        connect(new QShortcut(key, this), &QShortcut::activated, this, [this, by = by] { step(by); });
}

void DurabilityView::setSettings(const FileSettings &settings)
{
    m_settings = modeAndLevelOf(settings);
    m_safety->setChosen(m_settings);
    requestAnalyses();
    m_commit->setSettings(m_settings);
    showWorstCut();
}

void DurabilityView::requestAnalyses()
{
    m_commit->setOffersAllModes(m_safety->showsAllModes());
    QList<FileSettings> wanted{m_settings};
    for (const SettingResult &cell : m_safety->results())
        wanted << cell.settings;
    m_source.setWanted(wanted);
}

void DurabilityView::showWorstCut()
{
    const auto analysis = m_source.find(m_settings);
    m_viewer.show({.analysis = analysis, .cut = analysis ? analysis->worstCut() : 0, .listsOperations = shown().listsOperations});
}

void DurabilityView::showHeadline()
{
    const auto &analysis = shown().analysis;
    const std::optional<int> moment = shown().moment;
    if (analysis && moment)
        m_headline->showHeadline(healthyFrame(*analysis, *moment).headline);
    else if (analysis)
        m_headline->showHeadline(commitHeadline(*analysis, shown().cut));
    else if (const auto &error = m_source.error())
        m_headline->showHeadline(headlineOfProblem(*error));
    else
        m_headline->showHeadline({Headline::Kind::Progress, tr("Recording a commit…"), {}});
    m_viewer.outcomes()->setVisible(!moment);
    m_safety->setVisible(!moment); // Its grid would give the outcome away.
    m_openInLab->setVisible(analysis && !moment);
    m_addToLecture->setEnabled(analysis != nullptr);
    Q_EMIT presentedSlideChanged();
}

void DurabilityView::follow(const Experiment &shown, const Experiment &)
{
    const FileSettings settings = modeAndLevelOf(shown.file);
    if (std::exchange(m_labSettings, settings) != settings && settings != m_settings)
        setSettings(settings);
}

void DurabilityView::start()
{
    m_commit->togglePlaying();
}

void DurabilityView::step(int by)
{
    m_commit->stopPlaying();
    if (!m_viewer.turnFrame(by) && by > 0 && shown().analysis)
        m_viewer.rewind();
}

std::optional<SavedRun> DurabilityView::presentedSlide() const
{
    const Headline &state = m_headline->headline();
    return asSlide().value_or(SavedRun{.recording = {}, .words = state.detail, .name = state.text});
}

QWidget *DurabilityView::makeSlideSettings()
{
    auto *field = new FileSettingsField(Qt::Horizontal);
    field->setOffersAllModes(m_safety->showsAllModes());
    field->setSettings(m_settings);
    connect(field, &FileSettingsField::picked, this, &DurabilityView::setSettings);
    return field;
}

QWidget *DurabilityView::tools() const
{
    return m_addToLecture;
}

std::optional<SavedRun> DurabilityView::asSlide() const
{
    if (!shown().analysis)
        return std::nullopt;
    return SavedRun{.recording = {}, .commitCut = shown().analysis->storedCut(shown().cut)};
}

FigureContent DurabilityView::figureContent() const
{
    FigureContent content;
    content.commit = shown();
    content.commit.moment.reset();
    if (shown().analysis)
        content.title = commitHeadline(*shown().analysis, shown().cut).text;
    if (const QList<SettingResult> cells = m_safety->results();
        std::ranges::all_of(cells, [](const auto &cell) { return cell.risk.has_value(); }))
        content.levels = cells;
    return content;
}

QList<std::pair<QString, Sheet>> DurabilityView::sheets() const
{
    QList<std::pair<QString, Sheet>> sheets;
    if (shown().analysis)
        sheets.append({tr("Power-cut outcomes"), commitSheet(*shown().analysis)});
    if (const QList<LevelCell> &cells = m_safety->measuredCells(); !cells.isEmpty())
        sheets.append({figurePartLabel(FigurePart::Levels), levelsSheet(cells, QDir::tempPath())});
    return sheets;
}

/// The picture is larger than the rest of the page, where there is room.
void DurabilityView::fitColumns()
{
    m_right->setFixedWidth(std::max(m_right->minimumSizeHint().width(), width() * kSafetyColumnPercent / 100));
    const int room = width() - m_commit->sizeHint().width() - m_right->width() - 4 * kPageMargin;
    PageTilesView *tiles = m_viewer.tiles();
    tiles->setFont({});
    QFont large;
    for (const qreal scale : kTileScales) {
        const int lines = kLinesAroundTiles * tiles->fontMetrics().height();
        const bool isHighEnough = scale == kTileScales.front() || (tiles->heightForWidth(room) + lines) * scale <= height();
        if (room >= tiles->wideWidth() * scale && isHighEnough)
            large.setPixelSize(qRound(fontInfo().pixelSize() * scale));
    }
    tiles->setFont(large);
    m_viewer.outcomes()->setFont(large);
    tiles->setMinimumHeight(
        std::clamp(height() - kLinesAroundTiles * tiles->fontMetrics().height(), 0, tiles->largestHeight(room)));
}

void DurabilityView::retranslate()
{
    m_openInLab->setText(tr("Run this cut in the Lab"));
    m_openInLab->setToolTip(tr("Run the nearest power cut that the Lab can make, with the trace and the tables"));
    m_addToLecture->setText(tr("Add to lecture"));
    m_addToLecture->setToolTip(tr("Add this picture to the open lecture, or start a new lecture with it"));
    showHeadline();
}

void DurabilityView::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    if (event->type() == QEvent::FontChange)
        fitColumns();
    PageView::changeEvent(event);
}

void DurabilityView::resizeEvent(QResizeEvent *event)
{
    fitColumns();
    PageView::resizeEvent(event);
}

void DurabilityView::showEvent(QShowEvent *)
{
    m_source.setPageVisible(true);
}

void DurabilityView::hideEvent(QHideEvent *)
{
    m_source.setPageVisible(false);
}

} // namespace retrylab
