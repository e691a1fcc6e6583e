#include "cli/casesverb.h"

#include "cli/saverun.h"
#include "engine/batch.h"
#include "i18n/contexts.h"

#include <QDir>
#include <QEventLoop>
#include <QFileInfo>

namespace retrylab {

namespace {

struct Ended
{
    Recording recording;
    Outcome outcome;
    std::optional<Error> error;
};

/// What kept a case from coming to its end, if anything did.
std::optional<Error> troubleOf(const Recording &recording, const Outcome &outcome)
{
    if (outcome.verdict)
        return std::nullopt;
    for (const Event &event : recording.events) {
        if (event.error)
            return event.error;
    }
    return std::nullopt;
}

} // namespace

void complain(const QString &line)
{
    QTextStream(stderr) << "retrylab: " << printableText(line) << '\n';
}

int wrong(const QString &line)
{
    complain(line);
    return ExitBadArguments;
}

Result<std::shared_ptr<WorkFolder>> WorkFolder::make(const QString &keep)
{
    auto folder = std::make_shared<WorkFolder>();
    if (keep.isEmpty()) {
        folder->m_temporary = std::make_unique<ScratchFolder>();
        folder->m_path = folder->m_temporary->path();
        if (!folder->m_temporary->isValid())
            return Error{ErrorCode::CannotCreate, folder->m_path, folder->m_temporary->errorString()};
    } else {
        folder->m_path = keep;
        const bool isNew = !QFileInfo::exists(keep);
        if (!QDir().mkpath(keep))
            return Error{ErrorCode::CannotCreate, keep, {}};
        if (isNew) // It may be misspelt.
            complain(CommandLineText::tr("created the folder %1").arg(QDir::toNativeSeparators(keep)));
    }
    return folder;
}

WorkFolder::~WorkFolder() = default;

Result<QList<FileOp>> recordStep(const Experiment &base, int step)
{
    WorkerPool pool(WorkerPool::defaultProgram(), 0, true);
    pool.forkWorkers();
    const auto folder = WorkFolder::make({});
    if (!folder)
        return folder.error();
    Case whole{QStringLiteral("whole"), base};
    whole.experiment.killGap.reset();
    Batch batch({whole}, (*folder)->path(), pool, 1);
    QList<FileOp> ops;
    std::optional<Error> error;
    QEventLoop loop;
    QObject::connect(&batch, &Batch::caseEnded, &loop, [&](int, const Recording &recording, const Outcome &outcome) {
        error = troubleOf(recording, outcome);
        for (const Event &event : recording.events) {
            if (event.kind == EventKind::StepDone && event.step == step)
                ops = event.facts->ops;
        }
    });
    QObject::connect(&batch, &Batch::caseFailed, &loop, [&](int, const Error &why) { error = why; });
    QObject::connect(&batch, &Batch::finished, &loop, &QEventLoop::quit, Qt::QueuedConnection);
    batch.start();
    loop.exec();
    pool.clear();
    if (error)
        return *error;
    return ops;
}

int runCases(const QString &name, const QList<Case> &cases, const Options &options)
{
    // The processes start while the files are made.
    WorkerPool pool(WorkerPool::defaultProgram(), 0, true);
    pool.forkWorkers();
    pool.startAhead(2);
    // Those that take the retries.
    pool.startBehind(int(std::min<qsizetype>(cases.size() - 1, 2)));
    const auto folder = WorkFolder::make(options.keep);
    if (!folder) {
        complain(folder.error().text());
        return ExitCouldNotRun;
    }
    QList<Ended> ended(cases.size());
    {
        Batch batch(cases, (*folder)->path(), pool, runsAtATime);
        QEventLoop loop;
        QObject::connect(&batch, &Batch::caseEnded, &loop, [&](int index, const Recording &r, const Outcome &o) {
            ended[index] = {r, o, troubleOf(r, o)};
        });
        QObject::connect(&batch, &Batch::caseFailed, &loop,
                         [&](int index, const Error &error) { ended[index].error = error; });
        QObject::connect(&batch, &Batch::finished, &loop, &QEventLoop::quit, Qt::QueuedConnection);
        batch.start();
        loop.exec();
    }
    pool.clear(); // Before the folder goes, in which they may still be closing files.
    for (const Ended &one : ended) {
        if (one.error) {
            complain(one.error->text());
            return ExitCouldNotRun;
        }
    }
    QHash<int, Outcome> outcomes;
    for (int i = 0; i < ended.size(); ++i)
        outcomes[i] = ended[i].outcome;
    Sheet sheet = casesSheet(name, cases, outcomes, options.base.file);
    sheet.notes = options.notes + sheet.notes;
    const QString first = options.base.request.rid, second = options.base.policy.asTry(options.base.request, 0, 2).rid;
    if (first != second)
        sheet.notes << CommandLineText::tr("The retry used request ID %2 instead of %1, so the server treats it as a different request.").arg(first, second);
    if (options.base.clients == 1) {
        sheet.notes << CommandLineText::tr("This test used one client and its retries. It does not cover race conditions, "
                                           "which need two concurrent requests.");
    }
    QTextStream out(stdout);
    print(sheet, options.format, out);
    out.flush();
    QList<Recording> runs;
    for (const Ended &one : ended)
        runs.append(one.recording);
    int exit = saveRuns(options.saveRun, runs) ? ExitOk : ExitCouldNotRun;
    for (qsizetype i = 0; options.expect && i < cases.size(); ++i) {
        const Outcome &outcome = ended[i].outcome;
        const auto &end = outcome.afterRetry ? outcome.afterRetry : outcome.afterKill; // Where nobody has tried again.
        if (end == options.expect)
            continue;
        complain(CommandLineText::tr("%1: expected %2, got %3")
                     .arg(cases[i].id, countsText(options.expect), countsText(end)));
        exit = ExitUnexpected;
    }
    return exit;
}

} // namespace retrylab
