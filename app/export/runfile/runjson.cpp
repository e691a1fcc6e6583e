#include "export/runfile/runjson.h"

#include "export/runfile/experimentjson.h"
#include "export/runfile/validation.h"
#include "model/history/trafficscore.h"
#include "support/files/jsonchunks.h"
#include "support/files/jsonsize.h"
#include "support/upgrades/runfileupgrade.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QJsonDocument>

#include <utility>

namespace retrylab {

template<>
QJsonValue jsonOf<FileJson>(const QList<RequestCell> &cells)
{
    return encodeCells(cells);
}

template<>
bool readJson<FileJson>(const QJsonValue &json, QList<RequestCell> &cells)
{
    const auto read = decodeCells(json.toString());
    cells = read.value_or(QList<RequestCell>());
    return json.isString() && read;
}

template<typename Archive>
void fields(Archive &archive, TrafficSummary &run)
{
    archive(u"experiment", run.experiment);
    archive(u"cells", run.cells);
    archive(u"firstAttemptsMs", run.times.first);
    archive(u"retriesMs", run.times.retries);
    archive(u"kills", run.score.kills);
    archive(u"lostReplies", run.score.lostReplies);
    archive(u"retries", run.score.retries);
    archive(u"gaveUp", run.score.gaveUp);
    archive(u"deletedRecords", run.score.deletedRecords);
    archive(u"fsyncs", run.score.fsyncs);
    archive(u"powerCut", run.score.hasLostPower);
    archive(u"ended", run.score.hasEnded);
    run.score.countCells(run.cells);
}

/// Without "events", which are read and written one at a time.
template<typename Archive>
void fields(Archive &archive, SavedRun &run)
{
    archive(u"words", run.words);
    archive(u"conclusion", run.conclusion);
    archive(u"scenario", run.scenario);
    archive(u"name", run.name);
    archive(u"question", run.question);
    archive(u"answerTitle", run.answerTitle);
    archive(u"options", run.options);
    archive(u"file", run.recording.file);
    archive(u"experiment", run.recording.experiment);
    archive(u"baseline", run.recording.baseline);
}

/// A text slide is stored as {"text": {…}}.
struct StoredTextSlide
{
    SavedRun step;
};

template<typename Archive>
void fields(Archive &archive, StoredTextSlide &slide)
{
    archive(u"name", slide.step.name);
    archive(u"words", slide.step.words);
    archive(u"scenario", slide.step.scenario);
    archive(u"options", slide.step.options);
    archive(u"commit", slide.step.commitCut);
}

namespace {

struct RunJsonText
{
    Q_DECLARE_TR_FUNCTIONS(RunFile)
};

constexpr int kRunsDepth = 2, kEventsDepth = 4; // {"runs": [{"events": [

Error invalidRuns(const QString &why)
{
    return {ErrorCode::BadArgument, why, {}};
}

QByteArray compactText(const QJsonValue &object)
{
    return QJsonDocument(object.toObject()).toJson(QJsonDocument::Compact);
}

Result<> checkRunLimits(const QByteArray &json)
{
    const JsonSize size = JsonSize::of(json, maxRunFileValues, {{{}, {}, "runs", {}, "events"}});
    if (size.entriesAtDepth[kRunsDepth] > maxRunFileRuns)
        return invalidRuns(RunJsonText::tr("it exceeds the limit of %L1 runs per file").arg(maxRunFileRuns));
    if (size.entriesAtDepth[kEventsDepth] > maxRunFileEvents)
        return invalidRuns(RunJsonText::tr("it exceeds the limit of %L1 events per file").arg(maxRunFileEvents));
    if (size.values > maxRunFileValues)
        return invalidRuns(RunJsonText::tr("it exceeds the limit of %L1 JSON values per file").arg(maxRunFileValues));
    return Done{};
}

/// Why a run's experiment was rejected. Empty if its structure is damaged.
QString experimentProblem(const QJsonObject &json, const Experiment &experiment)
{
    for (const QStringView key : {QStringView(u"design"), QStringView(u"retryDesign")}) {
        const QJsonValue stored = json[u"experiment"][key];
        if (const auto design = Design::fromJson(stored.toObject()); stored.isObject() && !design)
            return design.error().text();
    }
    const QString limit = exceededLimit(experiment);
    return limit.isEmpty() && json[u"experiment"][u"request"].isObject() ? experiment.problem() : limit;
}

Error invalidRun(qsizetype number, QString problem, const QString &otherwise)
{
    problem.chop(problem.endsWith(u'.') ? 1 : 0); // It becomes part of a longer sentence.
    return invalidRuns(problem.isEmpty() ? otherwise : RunJsonText::tr("run %1: %2").arg(QString::number(number), problem));
}

Result<SavedRun> runFromJson(RunUpgrade upgrade, qsizetype number, JsonChunks &chunks, bool keepsEvents)
{
    QJsonObject json = upgrade.run();
    if (StoredTextSlide slide; json.size() == 1 && readJson(json.value(u"text"), slide))
        return slide.step;
    const QJsonArray events = json.take(u"events").toArray();
    SavedRun run;
    if (!readJson(json, run) || !isValid(run.recording.experiment) || events.isEmpty() ||
        (run.recording.baseline && !isValid(*run.recording.baseline)))
        return invalidRun(number, experimentProblem(json, run.recording.experiment),
                          RunJsonText::tr("run %1 is corrupt").arg(number));
    EventChecker checker(run.recording.experiment);
    qsizetype count = 0;
    for (const auto &placeholder : events) {
        const auto chunk = chunks.take(placeholder);
        if (!chunk)
            return invalidRuns(RunJsonText::tr("the file is corrupt"));
        for (const auto &stored : *chunk) {
            Event event;
            ++count;
            if (!readJson(upgrade.event(stored), event) || !checker.accept(event))
                return invalidRun(number, exceededLimit(event),
                                  RunJsonText::tr("event %1 of run %2 is corrupt").arg(count).arg(number));
            if (keepsEvents)
                run.recording.events.append(std::move(event));
        }
    }
    return run;
}

Result<QList<SavedRun>> parseRuns(const QByteArray &json, int version, bool keepsEvents)
{
    if (const auto fits = checkRunLimits(json); !fits)
        return fits.error();
    JsonChunks chunks(json, "events", kEventsDepth);
    const QJsonArray stored = QJsonDocument::fromJson(chunks.outline())[u"runs"].toArray();
    if (stored.isEmpty())
        return invalidRuns(RunJsonText::tr("the file is corrupt"));
    QList<SavedRun> runs;
    std::optional<Recording> compared;
    const auto corruptRun = [&runs] { return invalidRuns(RunJsonText::tr("run %1 is corrupt").arg(runs.size() + 1)); };
    for (const auto &entry : stored) {
        QJsonObject object = entry.toObject();
        const QJsonValue mark = object.take(u"comparedWithNext");
        const auto run = runFromJson(RunUpgrade(object, version), runs.size() + 1, chunks, keepsEvents);
        if (!run)
            return run.error();
        const bool canCompare = object.contains(u"events") && !run->recording.experiment.isTraffic();
        if (mark.isUndefined() && (!compared || canCompare))
            runs.emplaceBack(*run).comparedRun = std::exchange(compared, std::nullopt);
        else if (mark.toBool() && !compared && canCompare)
            compared = run->recording;
        else
            return corruptRun();
    }
    if (compared)
        return corruptRun();
    return runs;
}

} // namespace

std::optional<QByteArray> runsToJson(const QList<SavedRun> &runs, qsizetype maxBytes)
{
    QByteArray text = R"({"runs":[)";
    const auto addEntry = [&text](const QByteArray &entry) { text.append(text.endsWith('[') ? "" : ",").append(entry); };
    const auto addRun = [&](SavedRun run, const QByteArray &opening) {
        addEntry(opening + R"("events":[)");
        for (const Event &event : std::as_const(run.recording.events)) {
            addEntry(compactText(jsonOf(event)));
            if (text.size() > maxBytes)
                return false;
        }
        run.recording.file = QFileInfo(run.recording.file).fileName();
        text += "]," + compactText(jsonOf(run)).mid(1); // The other fields and the closing brace.
        return true;
    };
    for (const SavedRun &run : runs) {
        if (run.isText())
            addEntry(R"({"text":)" + compactText(jsonOf(StoredTextSlide{run})) + '}');
        else if ((run.comparedRun && !addRun({*run.comparedRun}, R"({"comparedWithNext":true,)")) || !addRun(run, "{"))
            return std::nullopt;
    }
    text += "]}";
    return text.size() > maxBytes ? std::nullopt : std::optional(text);
}

Result<QList<SavedRun>> runsFromJson(const QByteArray &json, int version)
{
    return parseRuns(json, version, true);
}

Result<> checkRunsJson(const QByteArray &json)
{
    if (const auto runs = parseRuns(json, runFileVersion, false); !runs)
        return runs.error();
    return Done{};
}

} // namespace retrylab
