#include "export/figurecommand.h"

#include "cli/options.h"
#include "cli/output.h"
#include "cli/progressline.h"
#include "cli/replacing.h"
#include "export/figurefile.h"
#include "export/lecture/chapterlecture.h"
#include "export/lecture/slide.h"
#include "export/pairtext.h"
#include "export/runfile/runfile.h"
#include "model/design/designfile.h"
#include "model/experiment/retention.h"
#include "session/labsession.h"
#include "simulation/search/attack.h"
#include "simulation/search/raceendings.h"
#include "simulation/worker/workerpool.h"
#include "storage/labfile/scratchfolder.h"
#include "support/files/typedpath.h"
#include "support/i18n/contexts.h"
#include "support/i18n/duration.h"
#include "support/platform/death.h"

#include <QCoreApplication>
#include <QEventLoop>
#include <QFileInfo>

#include <algorithm>

namespace retrylab {

namespace {

static_assert(figureScaleRange.low == kLeastScale && figureScaleRange.high == kMostScale);
static_assert(figureWidthRange.low == FigureOptions::leastWidthMm && figureWidthRange.high == FigureOptions::mostWidthMm);

/// What is drawn, and the words below it if none are given.
struct Drawn
{
    FigureContent content;
    QString caption;
};

QString faultCaption(const Recording &run)
{
    const Experiment &experiment = run.experiment;
    if (experiment.fault.losesReply) // The settings line names it.
        return {};
    if (experiment.fault.cutsPower())
        return FigureText::tr("The worst outcome of a simulated power cut, with journal %1 and synchronous %2.")
            .arg(journalWord(experiment.file.journal), synchronousWord(experiment.file.synchronous));
    if (experiment.fault.place.relayStep())
        return FigureText::tr("The relay process was killed with %1 while the machine kept running. A new relay then took over.").arg(killWord());
    if (endOf(run).totals().retries == 0)
        return FigureText::tr("The worker process was killed with %1 while the machine kept running.").arg(killWord());
    return FigureText::tr("The worker process was killed with %1 while the machine kept running. The client then retried.").arg(killWord());
}

/// Runs the cases; the run of one of them is drawn in full: shown, unless nobody has chosen it and another goes wrong.
Result<Drawn> runCases(const QList<Case> &cases, int shown, bool isChosen)
{
    Drawn drawn;
    QHash<int, Recording> recordings;
    drawn.content.cases = cases;
    std::optional<Error> error;
    LabSession session(WorkerPool::defaultProgram());
    QEventLoop loop;
    QObject::connect(&session, &LabSession::caseEnded, &loop, [&](int, int index, const Recording &recording, const Outcome &outcome) {
        drawn.content.outcomes[index] = outcome;
        recordings[index] = recording;
        for (const Event &event : recording.events) {
            if (event.error && !outcome.verdict)
                error = event.error;
        }
    });
    QObject::connect(&session, &LabSession::caseFailed, &loop, [&](int, int, const Error &why) { error = why; });
    QObject::connect(&session, &LabSession::failed, &loop, [&](const Error &why) { error = why; });
    QObject::connect(&session, &LabSession::casesEnded, &loop, &QEventLoop::quit, Qt::QueuedConnection);
    session.runCases(cases);
    loop.exec();
    if (error)
        return *error;
    for (int i = 0; i < cases.size() && !isChosen; ++i) {
        if (isBad(drawn.content.outcomes[i].verdict.value_or(Verdict::Nothing))) {
            shown = i;
            isChosen = true;
        }
    }
    drawn.content.run = recordings[shown];
    drawn.caption = faultCaption(recordings[shown]);
    return drawn;
}

Result<Drawn> runKillPoints()
{
    auto drawn = runCases(chapterCases(Experiment()), 0, true);
    if (drawn)
        drawn->content.title = FigureText::tr("A worker is killed and the client retries");
    return drawn;
}

Result<Drawn> runCheck(const Experiment &given, const QString &killPoint)
{
    const Design &design = given.design;
    Experiment experiment = given;
    // Where most is to be seen: with everything done and nothing committed.
    const auto commit = design.steps.indexOf(Step::Commit);
    experiment.fault.place = FaultPlace::beforeStep(commit < 0 ? int(design.steps.size()) - 1 : int(commit));
    const auto killed = killPoint.isEmpty() ? std::optional(experiment) : killedAt(experiment, killPoint);
    if (!killed)
        return badArgument(noKillPointText(killPoint, design.title(), design));
    const QList<Case> cases = killPointCases(experiment);
    const auto shown = std::find_if(cases.begin(), cases.end(), [&](const Case &one) { return one.experiment == *killed; });
    auto drawn = runCases(cases, int(shown - cases.begin()), !killPoint.isEmpty());
    if (drawn)
        drawn->content.title = figureTitle(design);
    return drawn;
}

Result<Drawn> runLostReply(const Experiment &experiment)
{
    auto drawn = runCases({lostReplyCase(experiment)}, 0, true);
    if (!drawn)
        return drawn;
    drawn->content.cases.clear();
    drawn->content.title = figureTitle(experiment.design);
    return drawn;
}

/// Each design killed in every gap.
Result<Drawn> runComparison(const QList<Design> &designs)
{
    Drawn whole;
    for (const Design &design : designs) {
        Experiment experiment;
        experiment.design = design;
        const QList<Case> cases = killPointCases(experiment);
        auto drawn = runCases(cases + QList{caseWithoutKill(cases.constFirst())}, 0, true);
        if (!drawn)
            return drawn;
        const Outcome withoutKill = drawn->content.outcomes.take(int(cases.size()));
        whole.content.fates << KillPointResults{cases, drawn->content.outcomes, withoutKill};
        whole.caption = drawn->caption;
    }
    whole.content.title = headlineOf(whole.content.fates).text;
    return whole;
}

/// Just before the record goes, when it goes, and at the end of the time in which clients may retry.
Result<Drawn> runRetention()
{
    const Retention retention;
    QList<Case> cases;
    for (const qint64 seconds : {retention.keepSeconds - 1, retention.keepSeconds, retention.windowSeconds})
        cases << Case{QStringLiteral("at-%1s").arg(seconds), retentionExperiment(Experiment(), retention, seconds), std::nullopt};
    auto drawn = runCases(cases, 1, false);
    if (drawn) {
        drawn->content.retention = retention;
        drawn->content.title = FigureText::tr("A retry after the record has expired");
        drawn->caption = FigureText::tr("Completion records are kept for %1, and clients may retry for %2.")
                             .arg(durationText(retention.keepSeconds * 1000), durationText(retention.windowSeconds * 1000));
    }
    return drawn;
}

Result<Drawn> runSchedules(const Design &design)
{
    Experiment experiment;
    experiment.design = design;
    const auto found = findRaceEndings(experiment);
    if (!found)
        return found.error();
    const ScheduleReport &report = *found;
    Drawn drawn;
    const ScheduleClass *breaking = report.breaking();
    drawn.content.endings = report.classes;
    drawn.content.schedule = (breaking ? *breaking : report.classes.constFirst()).story;
    drawn.content.title = breaking ? FigureText::tr("%1: the shortest failing interleaving").arg(figureTitle(design))
                                   : FigureText::tr("%1: no interleaving fails").arg(figureTitle(design));
    drawn.caption = FigureText::tr("Two workers handle the same request concurrently. Every interleaving of their steps was tested.");
    if (!report.complete) {
        drawn.content.title = incompleteSearchText() + u' ' + figureTitle(design);
        drawn.caption = report.advice();
    }
    return drawn;
}

Result<Drawn> runPowerCutTable(bool timed)
{
    ProgressLine progress;
    LevelTableOptions options;
    options.progress = [&progress](int done, int total, const LevelCell &) { progress.showSettings(done, total); };
    if (!timed)
        options.commits = 3;
    const auto cells = measureLevels(options);
    if (!cells)
        return cells.error();
    Drawn drawn;
    for (const LevelCell &cell : *cells) {
        drawn.content.levels.append({cell.settings, std::max(cell.risk, cell.acrossCheckpoint.value_or(cell.risk)),
                                     cell.syncsPerCommit + cell.directorySyncsPerCommit, cell.commitMicroseconds});
    }
    drawn.content.title = FigureText::tr("Data at risk in a power cut");
    drawn.caption = FigureText::tr("Simulated with a disk model in which any part of a write may be lost until fsync.");
    return drawn;
}

Result<Drawn> runLevels(const Experiment &experiment)
{
    const ScratchFolder folder;
    if (!folder.isValid())
        return folder.error();
    WorkerPool pool(WorkerPool::defaultProgram(), 0, true);
    pool.forkWorkers();
    const auto grid = runLevelGrid(levelGridColumns(experiment), folder.path(), pool);
    if (!grid)
        return grid.error();
    Drawn drawn;
    drawn.content.grid = *grid;
    drawn.content.title = figureTitle(experiment.design);
    return drawn;
}

/// number counts from 1.
Result<Drawn> loadSavedRun(const QString &typedPath, int number)
{
    const auto runs = loadRuns(pathFromText(typedPath));
    if (!runs)
        return badArgument(runs.error().text());
    if (number > runs->size())
        return badArgument(CommandLineText::tr("--%1: expected an integer from %3 to %4, got “%2”")
                               .arg(u"run", QString::number(number), u"1", QString::number(runs->size())));
    const auto computed = withCommitPictures({runs->at(number - 1)});
    if (!computed)
        return computed.error();
    const SavedRun &saved = computed->constFirst();
    if (saved.isText() && !saved.commit)
        return badArgument(CommandLineText::tr("step %1 is a text slide; choose a run with --run").arg(number));
    Drawn drawn;
    drawn.content = figureContentOf(saved);
    drawn.content.title = saved.name;
    if (saved.name.isEmpty()) {
        drawn.content.title = saved.commit ? slideTitle(saved) : nameOf(saved.recording);
        drawn.content.title = defaultFigureTitle(drawn.content);
    }
    drawn.caption = saved.words;
    return drawn;
}

Result<Drawn> runSubcommand(const Invocation &call, const Experiment &experiment)
{
    const Design &design = experiment.design;
    const QString what = call.command().words().value(1);
    if (what == u"kill-points")
        return runKillPoints();
    if (what == u"check")
        return experiment.fault.losesReply ? runLostReply(experiment) : runCheck(experiment, call.value(u"kill"));
    if (what == u"compare") {
        const auto other = readDesignArgument(call.value(u"other-design"));
        return other ? runComparison({design, *other}) : badArgument(other.error().text());
    }
    if (what == u"schedules")
        return runSchedules(design);
    if (what == u"levels")
        return runLevels(experiment);
    if (what == u"retention")
        return runRetention();
    if (what == u"powercut-table")
        return runPowerCutTable(call.has(u"unmasked"));
    return loadSavedRun(call.value(u"file"), call.integer(u"run"));
}

Result<> drawFigure(const Invocation &call, const Experiment &experiment)
{
    const QString output = call.value(u"output"), theme = call.value(u"theme");
    const QString format = call.has(u"format") ? call.value(u"format")
                         : output == u"-"      ? QStringLiteral("svg")
                                               : QFileInfo(output).suffix().toLower();
    if (!figureFormats().contains(format))
        return Error{ErrorCode::UnknownFormat, output, figureFormats().join(QStringLiteral(", "))};
    if (auto allowed = checkOutputName(output, OutputKind::Figure, call.has(u"force")); !allowed)
        return allowed;
    if (call.has(u"scale") && format != u"png")
        warnIgnored(QStringLiteral("scale"), format.toUpper());
    FigureOptions options;
    const FigurePreset preset = figurePresetFromId(call.value(u"preset")).value_or(FigurePreset::Page);
    options.widthMm = call.has(u"width") ? call.value(u"width").toDouble() : figurePresetWidthMm(preset);
    options.isSlide = preset == FigurePreset::Slide;
    options.scheme = theme == u"dark" ? Scheme::Dark : theme == u"print" ? Scheme::Print : Scheme::Light;
    options.masked = !call.has(u"unmasked");
    for (const QString &id : call.value(u"parts").split(u',', Qt::SkipEmptyParts)) {
        const auto part = figurePartFromId(id.trimmed());
        if (!part)
            return badArgument(FigureText::tr("--parts: unknown part “%1”; see retrylab figure --help").arg(id));
        options.parts << *part;
    }
    const auto drawn = runSubcommand(call, experiment);
    if (!drawn)
        return drawn.error();
    options.title = call.has(u"title") ? call.value(u"title") : drawn->content.title;
    options.caption = call.has(u"caption") ? call.value(u"caption") : drawn->caption;
    const QList<FigurePart> there = drawn->content.parts();
    for (FigurePart part : options.parts) {
        if (!there.contains(part))
            return badArgument(FigureText::tr("--parts: figure %1 has no part “%2”")
                                   .arg(call.command().words().value(1, call.value(u"file")), figurePartId(part)));
    }
    Figure figure(drawn->content, options);
    if (call.has(u"kill") && options.parts.isEmpty() && !options.isSlide && !figure.fitsHalfPage()) {
        FigureContent oneKillPoint = drawn->content;
        oneKillPoint.cases.clear();
        if (call.has(u"power-cut") && !call.has(u"caption")) // It would repeat the settings line.
            options.caption.clear();
        figure = Figure(oneKillPoint, options);
    }
    const auto data = figureData(figure, format, call.integer(u"scale"));
    return data ? writeOutput(output, *data, call.has(u"force")) : Result<>(data.error());
}

} // namespace

int figureCommand(const Invocation &call, const Options &options)
{
    const Result<> done = drawFigure(call, options.base);
    if (done)
        return ExitOk;
    const ErrorCode code = done.error().code;
    return code == ErrorCode::BadArgument || code == ErrorCode::UnknownFormat ? usageError(done.error().text()) : runError(done.error());
}

} // namespace retrylab
