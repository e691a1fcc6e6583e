#include "figure/figureverb.h"

#include "cli/exitcode.h"
#include "design/designfile.h"
#include "experiment/retention.h"
#include "figure/figurefile.h"
#include "files/atomicwrite.h"
#include "i18n/contexts.h"
#include "i18n/duration.h"
#include "platform/death.h"
#include "run/labsession.h"
#include "search/searchsession.h"
#include "worker/workerpool.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QEventLoop>
#include <QFileInfo>
#include <QTextStream>

#include <algorithm>
#include <array>

namespace retrylab {

namespace {

Error wrong(const QString &why)
{
    return {ErrorCode::BadArgument, why, {}};
}

/// What is drawn, and the words below it if none are given.
struct Drawn
{
    FigureContent content;
    QString caption;
};

/// A run does not depend on how quick this machine is.
Experiment base()
{
    Experiment experiment;
    experiment.countedClock = true;
    return experiment;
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
    drawn.caption = recordings[shown].experiment.relayKillGap
        ? FigureText::tr("The relay process was killed with %1 while the machine kept running. A new relay then took over.").arg(killWord())
        : FigureText::tr("The worker process was killed with %1 while the machine kept running. The client then retried.").arg(killWord());
    return drawn;
}

Result<Drawn> runKillPoints()
{
    auto drawn = runCases(chapterCases(base()), 0, true);
    if (drawn)
        drawn->content.title = FigureText::tr("A worker is killed and the client retries");
    return drawn;
}

Result<Drawn> runCheck(const Design &design, const QString &killPoint)
{
    Experiment experiment = base();
    experiment.design = design;
    // Where most is to be seen: with everything done and nothing committed.
    const auto commit = design.steps.indexOf(Step::Commit);
    experiment.killGap = commit < 0 ? int(design.steps.size()) - 1 : int(commit);
    const auto killed = killPoint.isEmpty() ? std::optional(experiment) : killedAt(experiment, killPoint);
    if (!killed)
        return wrong(noKillPointText(killPoint, design.title(), design));
    const QList<Case> cases = killPointCases(experiment);
    const auto shown = std::find_if(cases.begin(), cases.end(), [&](const Case &one) { return one.experiment == *killed; });
    auto drawn = runCases(cases, int(shown - cases.begin()), !killPoint.isEmpty());
    if (drawn)
        drawn->content.title = figureTitle(design);
    return drawn;
}

/// Each design killed in every gap.
Result<Drawn> runComparison(const QList<Design> &designs)
{
    Drawn whole;
    for (const Design &design : designs) {
        Experiment experiment = base();
        experiment.design = design;
        const QList<Case> cases = killPointCases(experiment);
        auto drawn = runCases(cases, 0, true);
        if (!drawn)
            return drawn;
        whole.content.fates << KillPointResults{cases, drawn->content.outcomes};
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
        cases << Case{QStringLiteral("at-%1s").arg(seconds), retentionExperiment(base(), retention, seconds), std::nullopt};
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
    Experiment experiment = base();
    experiment.design = design;
    std::optional<Error> error;
    SearchSession session(WorkerPool::defaultProgram());
    QEventLoop loop;
    QObject::connect(&session, &SearchSession::failed, &loop, [&](const Error &why) { error = why; });
    QObject::connect(&session, &SearchSession::changed, &loop, [&] {
        if (!session.isRunning())
            QMetaObject::invokeMethod(&loop, &QEventLoop::quit, Qt::QueuedConnection);
    });
    session.start({Way::Orders, raceOf(experiment, 2)});
    loop.exec();
    if (error)
        return *error;
    Drawn drawn;
    const auto &report = std::get<ScheduleReport>(*session.report());
    const ScheduleClass *breaking = report.breaking();
    drawn.content.endings = session.endings();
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
    LevelTableOptions options;
    if (!timed)
        options.commits = 3;
    const auto cells = measureLevels(options);
    if (!cells)
        return cells.error();
    Drawn drawn;
    drawn.content.levels = *cells;
    drawn.content.title = FigureText::tr("Data at risk in a power cut");
    drawn.caption = FigureText::tr("Simulated with a disk model in which any part of a write may be lost until fsync.");
    return drawn;
}

struct Arguments
{
    QStringList names;
    QString output, format, killPoint;
    std::optional<QString> title, caption;
    int scale = 2;
    FigureOptions options;
};

Result<Arguments> read(const QCommandLineParser &parser)
{
    const auto value = [&](const char *name) { return parser.value(QString::fromLatin1(name)); };
    const auto given = [&](const char *name) { return parser.isSet(QString::fromLatin1(name)) ? std::optional(value(name)) : std::nullopt; };
    Arguments a;
    a.names = parser.positionalArguments();
    a.output = value("output");
    if (a.output.isEmpty())
        return wrong(FigureText::tr("figure requires an output file: -o FILE.png, .pdf or .svg"));
    a.format = QFileInfo(a.output).suffix().toLower();
    if (!figureFormats().contains(a.format))
        return Error{ErrorCode::UnknownFormat, a.output, figureFormats().join(QStringLiteral(", "))};
    a.killPoint = value("kill");
    a.title = given("title");
    a.caption = given("caption");
    bool isNumber = false;
    a.scale = value("scale").toInt(&isNumber);
    if (!isNumber || a.scale < kLeastScale || a.scale > kMostScale)
        return wrong(FigureText::tr("--scale: invalid value “%1”; expected an integer from %2 to %3").arg(value("scale")).arg(kLeastScale).arg(kMostScale));
    a.options.widthMm = value("width").toDouble(&isNumber);
    if (!isNumber || !(a.options.widthMm >= FigureOptions::leastWidthMm && a.options.widthMm <= FigureOptions::mostWidthMm))
        return wrong(FigureText::tr("--width: invalid value “%1”; expected %2 to %3 millimetres")
                         .arg(value("width")).arg(FigureOptions::leastWidthMm).arg(FigureOptions::mostWidthMm));
    const QStringList themes{QStringLiteral("light"), QStringLiteral("dark"), QStringLiteral("print")};
    const auto theme = themes.indexOf(value("theme"));
    if (theme < 0)
        return wrong(FigureText::tr("--theme: invalid value “%1”; expected light, dark or print").arg(value("theme")));
    a.options.scheme = std::array{Scheme::Light, Scheme::Dark, Scheme::Print}[std::size_t(theme)];
    a.options.masked = !parser.isSet(QStringLiteral("unmasked"));
    for (const QString &id : value("parts").split(u',', Qt::SkipEmptyParts)) {
        const auto part = figurePartFromId(id.trimmed());
        if (!part)
            return wrong(FigureText::tr("--parts: unknown part “%1”; see retrylab figure --help").arg(id));
        a.options.parts << *part;
    }
    return a;
}

Result<Drawn> run(const Arguments &a)
{
    const QString what = a.names.value(0);
    const qsizetype designs = what == u"compare" ? 2 : what == u"check" || what == u"schedules" ? 1 : 0;
    if (designs == 0 && what != u"kill-points" && what != u"powercut-table" && what != u"retention")
        return wrong(FigureText::tr("figure: unknown figure “%1”; expected kill-points, check, compare, schedules, retention "
                                    "or powercut-table").arg(what));
    if (a.names.size() != 1 + designs)
        return wrong(designs == 2   ? FigureText::tr("figure %1 takes two designs").arg(what)
                         : designs == 1 ? FigureText::tr("figure %1 takes one design").arg(what)
                                        : FigureText::tr("figure %1 takes no further arguments").arg(what));
    if (!a.killPoint.isEmpty() && what != u"check")
        return wrong(FigureText::tr("--kill can only be used with figure check"));
    if (designs == 0)
        return what == u"kill-points" ? runKillPoints() : what == u"retention" ? runRetention() : runPowerCutTable(!a.options.masked);
    QList<Design> given;
    for (const QString &name : a.names.mid(1)) {
        const auto design = designOfArgument(name);
        if (!design)
            return design.error();
        given << *design;
    }
    if (what == u"compare")
        return runComparison(given);
    return what == u"check" ? runCheck(given.constFirst(), a.killPoint) : runSchedules(given.constFirst());
}

Result<> draw(const Arguments &a)
{
    auto drawn = run(a);
    if (!drawn)
        return drawn.error();
    FigureOptions options = a.options;
    options.title = a.title.value_or(drawn->content.title);
    options.caption = a.caption.value_or(drawn->caption);
    const QList<FigurePart> there = drawn->content.parts();
    for (FigurePart part : options.parts) {
        if (!there.contains(part))
            return wrong(FigureText::tr("--parts: figure %1 has no part “%2”").arg(a.names[0], figurePartId(part)));
    }
    const auto data = figureData(Figure(drawn->content, options), a.format, a.scale);
    return data ? writeWhole(a.output, *data) : Result<>(data.error());
}

} // namespace

int figureVerb(const QStringList &arguments)
{
    QCommandLineParser parser;
    parser.setApplicationDescription(FigureText::tr("Runs an experiment and saves it as a figure for lecture notes."));
    parser.addPositionalArgument(QStringLiteral("what"), FigureText::tr("kill-points, check DESIGN, compare DESIGN DESIGN, schedules DESIGN, retention or powercut-table"),
                                 QStringLiteral("WHAT"));
    const auto option = [&](const QStringList &names, const QString &description, const char *value, const char *usual = "") {
        parser.addOption({names, description, QString::fromLatin1(value), QString::fromLatin1(usual)});
    };
    option({QStringLiteral("o"), QStringLiteral("output")}, FigureText::tr("Output file, with the extension .png, .pdf or .svg."), "FILE");
    option({QStringLiteral("lang")}, CommandLineText::tr("Language: en or ko."), "LANGUAGE");
    option({QStringLiteral("theme")}, FigureText::tr("light, dark or print (greyscale)."), "THEME", "light");
    option({QStringLiteral("width")}, FigureText::tr("Width in millimetres."), "MM", "160");
    option({QStringLiteral("scale")}, FigureText::tr("PNG resolution as a multiple of 96 dpi, from 1 to 4."), "TIMES", "2");
    option({QStringLiteral("parts")}, FigureText::tr("Parts to include, separated by commas: fates, periods, rail, timeline, "
                                                     "tables, matrix, why, schedule, endings, levels."), "PARTS");
    option({QStringLiteral("title")}, FigureText::tr("The title; may be empty."), "TEXT");
    option({QStringLiteral("caption")}, FigureText::tr("The caption; may be empty."), "TEXT");
    option({QStringLiteral("kill")}, FigureText::tr("For check: the kill point to illustrate."), "POINT");
    parser.addOption({QStringLiteral("unmasked"), FigureText::tr("Include process IDs and measured times, which vary between runs.")});
    const QCommandLineOption help = parser.addHelpOption();
    const auto complain = [](const QString &line) { QTextStream(stderr) << "retrylab: " << line << '\n'; };
    if (!parser.parse(arguments)) {
        complain(parser.errorText());
        return ExitBadArguments;
    }
    if (parser.isSet(help)) {
        QTextStream(stdout) << parser.helpText().replace(QCoreApplication::arguments().constFirst(), QStringLiteral("retrylab figure"));
        return ExitOk;
    }
    const auto given = read(parser);
    const Result<> done = given ? draw(*given) : Result<>(given.error());
    if (done)
        return ExitOk;
    complain(done.error().text());
    const auto code = done.error().code;
    return code == ErrorCode::BadArgument || code == ErrorCode::UnknownFormat ? ExitBadArguments : ExitCouldNotRun;
}

} // namespace retrylab
