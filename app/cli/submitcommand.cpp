#include "cli/handlers.h"
#include "cli/saverun.h"
#include "cli/scratchrun.h"
#include "export/sheet/labsheets.h"
#include "support/i18n/contexts.h"

namespace retrylab {

int submitCommand(const Invocation &, const Options &options)
{
    const auto scratch = ScratchRun::make(options.base, QStringLiteral("submit"), options);
    if (!scratch)
        return runError(scratch.error());
    Run &run = (*scratch)->run();
    using For = Sheet::For;
    Sheet sheet;
    sheet.name = QStringLiteral("submit");
    sheet.columns = {{QStringLiteral("ask"), {}, For::Machines},
                     {QStringLiteral("what"), CommandLineText::tr("event"), For::People},
                     {QStringLiteral("reply"), CommandLineText::tr("reply"), For::All},
                     {QStringLiteral("http"), CommandLineText::tr("HTTP"), For::People},
                     {QStringLiteral("result"), CommandLineText::tr("result"), For::All},
                     {QStringLiteral("counts"), CommandLineText::tr("(jobs, records)"), For::People},
                     {QStringLiteral("jobs"), {}, For::Machines},
                     {QStringLiteral("records"), {}, For::Machines}};
    const FileSettings &settings = options.base.file;
    sheet.facts = {{QStringLiteral("journal"), journalWord(settings.journal)},
                   {QStringLiteral("synchronous"), synchronousWord(settings.synchronous)},
                   {QStringLiteral("sqlite"), sqliteVersion()}};

    Counts last;
    const auto row = [&](const QString &id, const QString &what, bool asked) {
        const Moment &now = run.timeline().latest();
        last = now.counts();
        const auto reply = asked && !now.clients().isEmpty() ? now.clients().constFirst().reply : std::nullopt;
        sheet.rows.append({id, what, reply ? replyWord(reply->kind) : QString(), reply ? httpStatus(reply->kind) : QString(),
                           reply && reply->result ? QVariant(*reply->result) : QVariant(), countsText(last),
                           last.jobs, last.records});
        return !now.error();
    };
    sheet.notes << CommandLineText::tr("HTTP status codes follow the IETF draft “The Idempotency-Key HTTP Header Field”. A "
                                       "request without an idempotency key gets 400.");
    const Request request = options.base.request;
    Request other = request;
    other.payload += QStringLiteral(" (different)");

    run.start();
    (*scratch)->wait();
    bool ok = row(QStringLiteral("first"), CommandLineText::tr("first request"), true);
    const auto ask = [&](const Request &asked, const QString &id, const QString &what) {
        if (!ok)
            return;
        run.askAgain(asked);
        (*scratch)->wait();
        ok = row(id, what, true);
    };
    ask(request, QStringLiteral("again"), CommandLineText::tr("retry"));
    ask(other, QStringLiteral("other-payload"), CommandLineText::tr("same ID, different payload"));
    if (ok) {
        run.deleteRecords();
        ok = row(QStringLiteral("delete-records"), CommandLineText::tr("records deleted"), false);
    }
    ask(request, QStringLiteral("after-delete"), CommandLineText::tr("retry after deletion"));
    if (!ok)
        return runError(*run.timeline().latest().error());
    options.print(sheet);
    const bool isSaved = saveRequestedRuns(options, {run.recording()});
    if (!options.meetsExpectation(sheet.name, last))
        return ExitUnexpected;
    return isSaved ? ExitOk : ExitCouldNotRun;
}

} // namespace retrylab
