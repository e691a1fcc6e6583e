#include "export/figure.h"

#include "export/blocks/diagramblock.h"
#include "export/blocks/durabilityblocks.h"
#include "export/blocks/outcometable.h"
#include "export/blocks/runblock.h"
#include "export/blocks/runtableblock.h"
#include "export/blocks/stepsblock.h"
#include "export/lecture/interventions.h"
#include "export/lecture/settingstext.h"
#include "export/runfile/runfile.h"
#include "export/blocks/tableblock.h"
#include "export/blocks/timelineblock.h"
#include "export/pairtext.h"
#include "guarantees/guaranteetext.h"
#include "model/history/masked.h"
#include "model/history/timeline.h"
#include "narration/headline.h"
#include "narration/powercuttext.h"
#include "narration/why.h"
#include "pages/retention/retentionband.h"
#include "support/i18n/contexts.h"
#include "trace/runtracebuilder.h"
#include "trace/tracecaptions.h"
#include "trace/tracescope.h"
#include "views/guarantees/guaranteeview.h"
#include "views/steps/designsteps.h"
#include "views/steps/fileoptrack.h"
#include "views/tables/tablepanel.h"
#include "widgets/printing.h"

#include <QHeaderView>
#include <QLayout>
#include <QPainter>
#include <QTableWidget>

#include <algorithm>
#include <array>
#include <cmath>

namespace retrylab {

namespace {

constexpr double kPixelsPerMm = 96 / 25.4;
// The usual size is 9 pt. A page needs at least 8 pt, and a column or a slide 7 pt.
constexpr qreal kSmallestPageScale = 8.05 / 9, kSmallestColumnScale = 7.05 / 9;
constexpr qreal kSlideLines = 50; ///< The least width of a slide, in lines of text.
constexpr qreal kWideningStep = 1.04;
constexpr qreal kNearlyHalfPage = 1.4; ///< A figure that stays higher than so many half pages keeps its usual spacing.
constexpr int kSlideTableRows = 6, kTrafficTableRows = 6;
constexpr std::array kParts{FigurePart::KillPointResults, FigurePart::Periods, FigurePart::Rail, FigurePart::Inside,
                            FigurePart::Diagram, FigurePart::Timeline, FigurePart::Tables, FigurePart::Matrix,
                            FigurePart::Why, FigurePart::Order, FigurePart::Endings, FigurePart::Layers,
                            FigurePart::Grid, FigurePart::Levels, FigurePart::Verdict, FigurePart::Guarantees, FigurePart::Commit};

/// "worker 1: PID 4711 · worker 2: PID 4712", since a trace names processes only by their numbers.
QString processIdsText(const Experiment &experiment, const QList<Event> &events)
{
    constexpr qsizetype maxProcesses = 12;
    QMap<int, QString> processes;
    for (const Event &event : events) {
        if (event.worker >= 0 && event.pid > 0)
            processes[event.worker] = QStringLiteral("%1: PID %2").arg(processName(experiment, event)).arg(event.pid);
    }
    return abridgedList(processes.values(), maxProcesses, u" · ");
}

bool hasPageBreaks(const PlacedBlocks &blocks)
{
    return std::ranges::any_of(blocks, [](const PlacedBlock &one) { return !one.block->pageBreaks().isEmpty(); });
}

bool isInColumn(const FigureOptions &options)
{
    return !options.isSlide && options.widthMm <= figurePresetWidthMm(FigurePreset::Column);
}

qreal halfPageHeight(qreal width)
{
    return FigureOptions::halfPageMm * std::max(kPixelsPerMm, width / FigureOptions().widthMm);
}

} // namespace

QString figurePartId(FigurePart part)
{
    switch (part) {
    case FigurePart::Verdict: return QStringLiteral("verdict");
    case FigurePart::KillPointResults: return QStringLiteral("fates");
    case FigurePart::Periods: return QStringLiteral("periods");
    case FigurePart::Rail: return QStringLiteral("rail");
    case FigurePart::Inside: return QStringLiteral("inside");
    case FigurePart::Diagram: return QStringLiteral("diagram");
    case FigurePart::Timeline: return QStringLiteral("timeline");
    case FigurePart::Tables: return QStringLiteral("tables");
    case FigurePart::Matrix: return QStringLiteral("matrix");
    case FigurePart::Why: return QStringLiteral("why");
    case FigurePart::Order: return QStringLiteral("schedule");
    case FigurePart::Endings: return QStringLiteral("endings");
    case FigurePart::Layers: return QStringLiteral("layers");
    case FigurePart::Grid: return QStringLiteral("grid");
    case FigurePart::Commit: return QStringLiteral("commit");
    case FigurePart::Levels: return QStringLiteral("levels");
    case FigurePart::Guarantees: return QStringLiteral("guarantees");
    }
    return {};
}

std::optional<FigurePart> figurePartFromId(QStringView id)
{
    for (FigurePart part : kParts) {
        if (figurePartId(part) == id)
            return part;
    }
    return std::nullopt;
}

QString figurePresetId(FigurePreset preset)
{
    return QString::fromUtf16(std::array{u"page", u"slide", u"column"}[std::size_t(preset)]);
}

std::optional<FigurePreset> figurePresetFromId(QStringView id)
{
    for (FigurePreset preset : {FigurePreset::Page, FigurePreset::Slide, FigurePreset::Column}) {
        if (figurePresetId(preset) == id)
            return preset;
    }
    return std::nullopt;
}

double figurePresetWidthMm(FigurePreset preset)
{
    return std::array{160, 254, 85}[std::size_t(preset)];
}

/// The notes explain in their own words, and few are about files.
bool isUsualPart(FigurePart part, const FigureContent &content)
{
    if (content.showsComparison()) { // A trace counts the rows of one request only.
        const auto hasSeveral = [&content](int run) { return hasSeveralOperations(content.clock->run(run).experiment()); };
        return part == FigurePart::Timeline || (part == FigurePart::Tables && (hasSeveral(0) || hasSeveral(1)));
    }
    if (part == FigurePart::Rail && content.run) // A trace has the same steps and the same kill point.
        return (content.run->experiment.isTraffic() && content.request < 0) || content.position == 0 || content.position == 1;
    if (part == FigurePart::Diagram) // At the end of a run, it would repeat the trace.
        return content.position != kNoPosition;
    if (part == FigurePart::KillPointResults) // Beside a run, it is about other runs.
        return !content.run;
    if (part == FigurePart::Matrix && content.run) // It would give away the end of a rewound run.
        return content.fates.isEmpty() && content.position == kNoPosition && content.outcomes.size() >= content.cases.size();
    if (part == FigurePart::Tables && content.run && content.run->experiment.isTraffic()) // The grid sums up their rows.
        return content.request >= 0;
    if (part == FigurePart::Levels)
        return !content.commit.analysis;
    if (part == FigurePart::Layers)
        return content.run && content.showsLayers.value_or(content.run->experiment.fault.cutsPower());
    return part != FigurePart::Inside && part != FigurePart::Why;
}

QList<PlacedText> userTextsOf(const Experiment &experiment)
{
    return {{FigureText::tr("design title"), experiment.design.ownTitle + u' ' + experiment.designOfTry(2).ownTitle},
            {FigureText::tr("scope"), experiment.request.scope},
            {FigureText::tr("request ID"), experiment.request.rid},
            {FigureText::tr("payload"), experiment.request.payload}};
}

FigureContent figureContentOf(const SavedRun &step)
{
    FigureContent content;
    content.guarantees = step.guarantees;
    if (step.commitCut)
        content.commit = ShownCommit::at(step.commit, *step.commitCut);
    if (!step.isText())
        content.run = step.recording;
    content.request = step.options ? step.options->request : -1;
    if (step.comparedRun)
        content.columns = content.clock.emplace(*step.comparedRun, step.recording).columnCount();
    return content;
}

Figure::Figure(const FigureContent &content, const FigureOptions &options)
    : m_look(options.scheme), m_title(options.title), m_caption(options.caption), m_place(FigureText::tr("figure")),
      m_userTexts{{FigureText::tr("title"), m_title}, {FigureText::tr("caption"), m_caption}},
      m_maxRunRows(options.isSlide ? kSlideTableRows : TableBlock::usualMaxRows)
{
    if (content.run)
        m_userTexts += userTextsOf(content.run->experiment);
    QList<FigurePart> parts = content.parts();
    parts.removeIf([&](FigurePart part) { return options.parts.isEmpty() ? !isUsualPart(part, content) : !options.parts.contains(part); });
    if (!m_title.isEmpty())
        add(std::make_unique<TextBlock>(m_look, m_title, TextBlock::Rank::Title));
    const auto isOfRun = [](FigurePart part) {
        return part == FigurePart::Diagram || part == FigurePart::Timeline || part == FigurePart::Tables || part == FigurePart::Layers;
    };
    const bool showsRun = std::ranges::any_of(parts, isOfRun);
    const bool explainsPowerCut = content.run && std::ranges::any_of(content.run->events, &Event::powerCut) &&
                                  (parts.contains(FigurePart::Why) || parts.contains(FigurePart::Verdict));
    if ((showsRun || explainsPowerCut) && options.namesSettings)
        addSettings(content);
    else if (parts.contains(FigurePart::KillPointResults) && content.fates.size() == 1 && options.namesSettings)
        addSettingsLine(commonSettings(content.fates[0].cases.constFirst().experiment, content.fates[0].cases.constLast().experiment),
                        content.fates[0].cases.constFirst().experiment);
    if (parts.contains(FigurePart::KillPointResults))
        addKillPointResults(content.fates);
    if (parts.contains(FigurePart::Periods))
        addPeriods(content);
    if (content.run)
        addRun(content, parts, options);
    if (content.showsComparison())
        addTwoRuns(content, parts, options.masked);
    if (parts.contains(FigurePart::Order))
        add(TimelineBlock::of(m_look, options.masked ? masked(content.schedule->recording) : content.schedule->recording, {}));
    if (parts.contains(FigurePart::Endings))
        addEndings(content.endings);
    if (parts.contains(FigurePart::Layers) && content.showsComparison())
        add(makeLayersBlock(m_look, *content.run, content.position, options.listsCutOutcomes));
    if (parts.contains(FigurePart::Grid))
        add(makeLevelGridBlock(m_look, *content.grid));
    if (parts.contains(FigurePart::Commit))
        addCommit(content.commit, options.isSlide);
    if (parts.contains(FigurePart::Levels))
        addLevels(content.levels, options.masked);
    if (parts.contains(FigurePart::Guarantees))
        addGuarantees(*content.guarantees, options.isSlide || isInColumn(options));
    if (!m_caption.isEmpty())
        add(std::make_unique<TextBlock>(m_look, m_caption, TextBlock::Rank::Caption));
    layOut(options, showsRun || parts.contains(FigurePart::Commit));
}

Figure::Figure(std::vector<std::unique_ptr<FigureBlock>> blocks, const FigureOptions &options, bool showsRun)
    : m_look(options.scheme), m_title(options.title), m_caption(options.caption), m_maxRunRows(0)
{
    if (!m_title.isEmpty())
        add(std::make_unique<TextBlock>(m_look, m_title, TextBlock::Rank::Title));
    if (!m_caption.isEmpty())
        add(std::make_unique<TextBlock>(m_look, m_caption, TextBlock::Rank::Caption));
    for (std::unique_ptr<FigureBlock> &block : blocks)
        add(std::move(block));
    layOut(options, showsRun);
}

Figure::Figure(std::unique_ptr<FigureBlock> block, qreal width, Scheme scheme)
    : m_look(scheme), m_maxRunRows(0), m_size(width, block->heightFor(width))
{
    m_blocks.push_back({std::move(block), QRectF({}, m_size)});
}

void Figure::add(std::unique_ptr<FigureBlock> block)
{
    m_blocks.push_back({std::move(block), {}});
}

void Figure::place(qreal inner, FigureDensity density)
{
    const qreal gap = m_look.em() * (density == FigureDensity::Usual ? 0.8 : 0.5);
    qreal y = m_margin;
    for (PlacedBlock &one : m_blocks) {
        one.block->setDensity(density);
        one.area = QRectF(m_margin, y, inner, one.block->heightFor(inner));
        y = one.area.bottom() + gap;
    }
    m_scale = m_size.width() / (inner + 2 * m_margin);
    m_size.setHeight(std::ceil((y - gap + m_margin) * m_scale));
}

/// Lays the blocks out wider and wider, and so draws them smaller, until they fit. Returns false if they never do.
bool Figure::shrinkTo(qreal height, qreal narrowest, qreal widest, FigureDensity density)
{
    qreal inner = narrowest;
    place(inner, density);
    while (m_size.height() > height && inner < widest) {
        inner = std::min(inner * kWideningStep, widest);
        place(inner, density);
    }
    return m_size.height() <= height;
}

/// Text shrinks to save height, but only to its least size. A part that needs more width than that leaves must wrap. If it
/// cannot, everything is drawn smaller, so that no word is cut.
void Figure::layOut(const FigureOptions &options, bool showsRun)
{
    const double width = options.widthMm * kPixelsPerMm;
    const bool isColumn = isInColumn(options);
    const bool isWholeSlide = options.isSlide && options.slideAspect == FigureOptions().slideAspect;
    m_size.setWidth(width);
    m_margin = m_look.em() * (isWholeSlide ? 1.2 : 0.4);
    const qreal widest = width / (isColumn || options.isSlide ? kSmallestColumnScale : kSmallestPageScale) - 2 * m_margin;
    qreal inner = options.isSlide ? m_look.em() * kSlideLines : width - 2 * m_margin;
    for (const PlacedBlock &one : m_blocks) {
        if (isColumn || (!options.isSlide && one.block->wantedWidth() > widest)) {
            one.block->makeNarrow();
            inner = std::max(inner, widest);
        }
        inner = std::max(inner, one.block->wantedWidth());
    }
    if (options.isSlide) {
        const qreal height = std::round(width * options.slideAspect);
        // A long trace keeps 7 pt, even if that makes the figure higher than a slide.
        if (!shrinkTo(height, inner, inner, FigureDensity::Usual) && !shrinkTo(height, inner, widest, FigureDensity::TwoColumns) &&
            !hasPageBreaks(m_blocks))
            shrinkTo(height, std::max(inner, widest), m_look.em() * kSlideLines * 20, FigureDensity::TwoColumns);
        m_top = std::max(0.0, (height - m_size.height()) / 2);
        m_size.setHeight(std::max(height, m_size.height()));
        return;
    }
    if (const qreal half = halfPageHeight(width); showsRun && !isColumn) {
        if (shrinkTo(half, inner, inner, FigureDensity::Usual) || shrinkTo(half, inner, widest, FigureDensity::Tight) ||
            shrinkTo(half, inner, widest, FigureDensity::TwoColumns) || m_size.height() <= half * kNearlyHalfPage)
            return;
    }
    const qreal page = FigureOptions::pageHeightMm * kPixelsPerMm;
    if (!shrinkTo(page, inner, widest, FigureDensity::Usual) && !shrinkTo(page, inner, widest, FigureDensity::TwoColumns))
        place(std::max(inner, widest), FigureDensity::Usual);
}

bool Figure::fitsHalfPage() const
{
    return m_size.height() <= halfPageHeight(m_size.width());
}

/// The heading of each compared run names what is special about it.
void Figure::addSettings(const FigureContent &content)
{
    QStringList settings;
    if (content.showsComparison()) {
        settings = sharedSettings(content.clock->runIn(0, content.columns).latest(), content.clock->runIn(1, content.columns).latest());
    } else if (showsTrafficPair(content)) {
        settings = commonSettings(content.run->baseline->experiment, content.run->experiment); // Each grid names the others.
    } else {
        const Recording &run = *content.run;
        settings = runSettings({run.experiment, {}, run.events.mid(0, content.position == kNoPosition ? -1 : content.position)});
    }
    addSettingsLine(settings, content.showsComparison() ? content.clock->run(0).experiment() : content.run->experiment);
}

/// Without the design of `experiment`, if the title names it.
void Figure::addSettingsLine(QStringList settings, const Experiment &experiment)
{
    if (m_title.startsWith(experiment.design.title(), Qt::CaseInsensitive))
        settings.removeOne(decidingSettings(experiment).constFirst());
    if (!settings.isEmpty())
        add(std::make_unique<TextBlock>(m_look, settingsLine(settings), TextBlock::Rank::Caption));
}

void Figure::addKillPointResults(const QList<KillPointResults> &fates)
{
    std::vector<std::unique_ptr<FigureBlock>> designs;
    for (const KillPointResults &one : fates) {
        const QString heading = fates.size() > 1 ? figureTitle(one.design()) : QString();
        designs.push_back(std::make_unique<StepsBlock>(m_look, stepListWithOutcomes(one), heading, headlineOf({one}).whole()));
    }
    add(std::make_unique<RowBlock>(m_look, std::move(designs)));
}

void Figure::addPeriods(const FigureContent &content)
{
    auto band = std::make_unique<RetentionBand>();
    QMap<qint64, Outcome> outcomes;
    for (auto it = content.outcomes.cbegin(); it != content.outcomes.cend(); ++it)
        outcomes.insert(content.cases[it.key()].experiment.retryAfterSeconds.value_or(0), *it);
    const qint64 retrySeconds = content.run ? content.run->experiment.retryAfterSeconds.value_or(0) : content.retryAtSeconds;
    band->showResult({*content.retention, retrySeconds}, outcomes);
    setBeingPrinted(*band, true);
    add(std::make_unique<PanelBlock>(m_look, std::move(band), nullptr, m_look.em() * RetentionBand::minimumEms));
}

void Figure::addRun(const FigureContent &content, const QList<FigurePart> &parts, const FigureOptions &options)
{
    const Recording run = options.masked ? masked(*content.run) : *content.run;
    const qsizetype count = content.position == kNoPosition ? run.events.size() : content.position;
    Moment moment(run.experiment);
    for (qsizetype i = 0; i < count; ++i)
        moment.apply(run.events[i]);

    const int request = content.request < moment.assessment().requestCount() ? content.request : -1;
    const bool isPair = showsTrafficPair(content);
    if (parts.contains(FigurePart::Verdict) && isPair)
        add(std::make_unique<TextBlock>(m_look, trafficPairVerdict(run.baseline, moment), TextBlock::Rank::Heading));
    if (parts.contains(FigurePart::Verdict) && !isPair)
        addVerdict(moment, request);
    if (parts.contains(FigurePart::Rail))
        addSteps(isPair ? run.baseline->experiment : run.experiment, run.experiment);
    if (parts.contains(FigurePart::Inside)) {
        auto track = std::make_unique<FileOpTrack>(run.experiment.design, moment.stepOps(), run.experiment.fault.place);
        const QString legend = track->legend();
        add(std::make_unique<PanelBlock>(m_look, std::move(track)));
        if (!legend.isEmpty())
            add(std::make_unique<TextBlock>(m_look, legend, TextBlock::Rank::Caption));
    }
    if (parts.contains(FigurePart::Diagram) && !content.showsComparison())
        add(DiagramBlock::of(m_look, run, content));
    std::vector<std::unique_ptr<FigureBlock>> panels;
    if (parts.contains(FigurePart::Layers) && !content.showsComparison())
        panels.push_back(makeLayersBlock(m_look, *content.run, content.position, options.listsCutOutcomes));
    if (parts.contains(FigurePart::Tables) && !content.showsComparison())
        panels.push_back(tablesBlock(moment, {.request = request, .momentName = isPair ? trafficSideName(1) : QString()}));
    if (parts.contains(FigurePart::Timeline) && !content.showsComparison()) {
        add(std::make_unique<RunBlock>(m_look, TimelineBlock::of(m_look, run, content), std::exchange(panels, {})));
        if (!options.masked)
            add(std::make_unique<TextBlock>(m_look, processIdsText(run.experiment, run.events.mid(0, count)), TextBlock::Rank::Caption));
    }
    for (std::unique_ptr<FigureBlock> &panel : panels)
        add(std::move(panel));
    if (parts.contains(FigurePart::Matrix))
        addMatrix(content);
    if (parts.contains(FigurePart::Why) && isPair)
        add(std::make_unique<TextBlock>(m_look, trafficSideName(1), TextBlock::Rank::Caption));
    if (parts.contains(FigurePart::Why))
        addWhy({run.experiment, {}, run.events.mid(0, count)}, moment, request);
}

/// One list, unless the design or the fault has changed.
void Figure::addSteps(const Experiment &before, const Experiment &after)
{
    if (before.design == after.design && before.fault == after.fault)
        return add(std::make_unique<StepsBlock>(m_look, stepListWithFault(after)));
    std::vector<std::unique_ptr<FigureBlock>> lists;
    for (const int side : {0, 1})
        lists.push_back(std::make_unique<StepsBlock>(m_look, stepListWithFault(side == 0 ? before : after), trafficSideName(side)));
    add(std::make_unique<RowBlock>(m_look, std::move(lists)));
}

void Figure::addCommit(const ShownCommit &commit, bool isOnSlide)
{
    add(makeCommitBlock(m_look, commit, isOnSlide));
    if (commit.outcomes == ShownCommit::Outcomes::OfEveryCut) {
        add(std::make_unique<TextBlock>(m_look, FigureText::tr("Each circle is a point at which the power can fail, with its worst outcome on the right."),
                                        TextBlock::Rank::Caption));
    }
}

void Figure::addVerdict(const Moment &moment, int request)
{
    const Headline headline = headlineOf(moment, request);
    add(std::make_unique<TextBlock>(m_look, headline.text, TextBlock::Rank::Heading));
    if ((headline.verdict || moment.hasEnded()) && !headline.detail.isEmpty())
        add(std::make_unique<TextBlock>(m_look, headline.detail, TextBlock::Rank::Plain));
}

void Figure::addWhy(const Recording &run, const Moment &moment, int request)
{
    const Why why = explain(moment, request);
    add(std::make_unique<TextBlock>(m_look, why.title, TextBlock::Rank::Heading));
    for (const QString &paragraph : why.paragraphs)
        add(std::make_unique<TextBlock>(m_look, paragraph, TextBlock::Rank::Plain));
    if (const RunTrace proof = buildTrace(run, {.request = why.request}).proofOnly(); !proof.rows.isEmpty()) {
        add(std::make_unique<TextBlock>(m_look, FigureText::tr("Only the rows that show the harm:"), TextBlock::Rank::Caption));
        add(std::make_unique<TimelineBlock>(m_look, nullptr, proof));
    }
}

void Figure::addTwoRuns(const FigureContent &content, const QList<FigurePart> &parts, bool isMasked)
{
    const auto runOf = [&](int number) {
        const Recording recording = content.clock->recordingOf(number);
        return isMasked ? masked(recording) : recording;
    };
    const RunAlignment clock(runOf(0), runOf(1));
    const std::array shown{clock.runIn(0, content.columns), clock.runIn(1, content.columns)};
    if (parts.contains(FigurePart::Timeline)) {
        const auto detailOf = [](const Timeline &run) {
            return (interventionsIn({run.experiment(), {}, run.events()}) << headlineOf(run.latest()).whole()).join(u'\n');
        };
        std::array<std::unique_ptr<FigureBlock>, 2> tables;
        for (std::size_t side = 0; parts.contains(FigurePart::Tables) && side < tables.size(); ++side)
            tables[side] = tablesBlock(shown[side].latest(), {.showsAnnotations = false});
        add(std::make_unique<ComparisonBlock>(m_look, clock, content.columns, pairTitles(shown[0].latest(), shown[1].latest()),
                                              std::array{detailOf(shown[0]), detailOf(shown[1])}, std::move(tables)));
    }
    for (int number : {0, 1}) {
        if (const Timeline &run = shown[std::size_t(number)]; parts.contains(FigurePart::Timeline) && !isMasked) {
            const QString ids = RunAlignment::nameOf(number) + QStringLiteral(": ") + processIdsText(run.experiment(), run.events());
            add(std::make_unique<TextBlock>(m_look, ids, TextBlock::Rank::Caption));
        }
        if (parts.contains(FigurePart::Tables) && !parts.contains(FigurePart::Timeline)) {
            add(std::make_unique<TextBlock>(m_look, RunAlignment::nameOf(number) + QStringLiteral(": ") + shown[std::size_t(number)].experiment().design.title(),
                                            TextBlock::Rank::Heading));
            add(tablesBlock(shown[std::size_t(number)].latest(), {}));
        }
    }
}

std::unique_ptr<FigureBlock> Figure::tablesBlock(const Moment &moment, RunTableOptions options) const
{
    options.maxRows = moment.experiment().isTraffic() ? kTrafficTableRows : m_maxRunRows;
    std::vector<std::unique_ptr<FigureBlock>> tables;
    for (const ShownTable::Which table : ShownTable::askedAbout(Counted::Jobs, moment))
        tables.push_back(makeRunTableBlock(m_look, table, moment, options));
    return std::make_unique<RowBlock>(m_look, std::move(tables));
}

void Figure::addMatrix(const FigureContent &content)
{
    auto table = makeOutcomeTable(content.cases, content.outcomes, m_look.colors());
    m_look.dress(*table);
    const QTableWidget *view = table.get();
    const Experiment &tested = content.cases.constFirst().experiment;
    const QString title = tested.fault.cutsPower()
                              ? FigureText::tr("Worst outcome of a simulated power cut, %1 (jobs · records)").arg(cutConditions(tested.file, 1, true, false))
                              : FigureText::tr("Outcome (jobs · records)");
    add(std::make_unique<TableBlock>(m_look, std::move(table), view, title));
}

void Figure::addEndings(const QList<ScheduleClass> &endings)
{
    auto table = makeInterleavingTable(endings, m_look.colors());
    m_look.dress(*table);
    const QTableWidget *view = table.get();
    add(std::make_unique<TableBlock>(m_look, std::move(table), view, FigureText::tr("Possible outcomes")));
}

void Figure::addLevels(QList<SettingResult> cells, bool isMasked)
{
    for (SettingResult &cell : cells)
        cell.microseconds = isMasked ? 0 : cell.microseconds;
    add(makeSettingsGridBlock(m_look, cells));
}

void Figure::addGuarantees(const GuaranteeTable &table, bool isCompact)
{
    QList<int> everyRow;
    for (const DesignGuarantees &row : table.rows) {
        m_userTexts.append({FigureText::tr("design title"), row.design.ownTitle});
        everyRow << int(everyRow.size());
    }
    auto owner = std::make_unique<GuaranteeView>(false);
    m_look.dress(*owner);
    if (isCompact)
        owner->allowCompact();
    owner->setTable(table);
    const GuaranteeView *view = owner.get();
    auto block = std::make_unique<TableBlock>(m_look, std::move(owner), view, QString(), everyRow);
    block->allowWrapping();
    add(std::move(block));
    add(std::make_unique<TextBlock>(m_look, guaranteeLegend(table), TextBlock::Rank::Caption));
}

void Figure::paint(QPainter &painter) const
{
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.fillRect(QRectF(QPointF(), m_size), m_look.colors().base);
    painter.translate(0, m_top);
    painter.scale(m_scale, m_scale);
    if (m_part && m_part->top > 0)
        painter.translate(0, m_margin + m_part->repeated - m_part->top);
    paintBlocks(painter, m_blocks, m_part ? m_part->top : 0, m_part ? m_part->bottom : std::numeric_limits<qreal>::max());
    painter.restore();
}

QList<Figure> Figure::pages() const
{
    const qreal pageHeight = FigureOptions::pageHeightMm * kPixelsPerMm;
    if (m_part || m_size.height() <= pageHeight || !hasPageBreaks(m_blocks))
        return {*this};
    QList<Figure> pages;
    const qreal room = pageHeight / m_scale - 2 * m_margin;
    for (const PagePart &part : splitIntoPages(pageBreaksOf(m_blocks), m_blocks.back().area.bottom(), room)) {
        Figure &page = pages.emplace_back(*this);
        page.m_part = part;
        page.m_size.setHeight(std::ceil((part.height() + m_margin * (part.top > 0 ? 2 : 1)) * m_scale));
    }
    return pages;
}

void Figure::setOrigin(const QString &place, const QList<PlacedText> &userTexts)
{
    m_place = place;
    m_userTexts = userTexts;
}

} // namespace retrylab
