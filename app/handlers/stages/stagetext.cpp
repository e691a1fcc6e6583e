#include "handlers/stages/stagetext.h"

#include "handlers/stages/servicestagetext.h"

#include <QCoreApplication>

namespace retrylab {

namespace {

struct Stages
{
    Q_DECLARE_TR_FUNCTIONS(Stages)
};

StageText replayStage()
{
    return {
        Stages::tr("Make a retry return the first result."),
        Stages::tr("A retry now returns the first result."),
        {Stages::tr("A client that gets no reply sends the same request again. The starter inserts a job every time, so each "
                    "retry creates a duplicate.") +
             u' ' + Stages::tr("To see it, press Send twice on the tab “Try it”, and watch the tables."),
         Stages::tr("Change `submit()` so that it stores a record of each new request in the table `requests`. If a record "
                    "with the same `scope` and `rid` already exists, insert nothing and return `REPLAY n`, where n is the ID "
                    "of the first job.")},
        {Stages::tr("Every request runs in a new process, so variables do not survive. Only the database can remember that a "
                    "request was handled."),
         Stages::tr("Before inserting the job, SELECT the row of `requests` with this `scope` and `rid`. `fetchone()` returns "
                    "`None` if there is none. After inserting the job, INSERT that row, with the job ID in `result`. Pass "
                    "values with `?` placeholders."),
         Stages::tr("Put the lookup before the line that inserts the job, and the INSERT after it:")},
        QStringLiteral(R"py(        old = db.execute(
            "SELECT payload, result FROM requests"
            " WHERE scope=? AND rid=?",
            (scope, rid)).fetchone()
        if old:
            return f"REPLAY {old[1]}"
        # job = ...
        db.execute(
            "INSERT INTO requests VALUES(?, ?, ?, ?)",
            (scope, rid, payload, job)))py")};
}

StageText conflictStage()
{
    return {Stages::tr("Reject a reused request ID with another payload."),
            Stages::tr("A reused request ID is now rejected."),
            {Stages::tr("A client may reuse a request ID for different work by mistake. Replaying the old result would report "
                        "success for work that was never done."),
             Stages::tr("If the record for `scope` and `rid` has a different `payload`, change nothing and return "
                        "`PAYLOAD_CONFLICT`. The same payload must still get `REPLAY n`.")},
            {Stages::tr("A request is a retry only if both its idempotency key and its payload match the record."),
             Stages::tr("SELECT the stored `payload` along with `result`. Compare it exactly with the new one before you return "
                        "`REPLAY n`."),
             Stages::tr("Put this right after the lookup, where `old[0]` is the stored payload:")},
            QStringLiteral(R"py(        if old and old[0] != payload:
            return "PAYLOAD_CONFLICT")py")};
}

StageText crashStage()
{
    return {Stages::tr("Survive a crash at any line."),
            Stages::tr("Your handler survives a crash at any line."),
            {Stages::tr("The test now kills your program at every point where it writes, and makes writes fail. Then the client "
                        "retries.") +
                 u' ' +
                 Stages::tr("To do that by hand, open the tab “Try it”, click a line number to kill the process before that "
                            "line, and press Send twice."),
             Stages::tr("After the retry there must be exactly one job. Make sure that the job and its record are either both "
                        "stored or both missing, and reply only when they are stored."),
             Stages::tr("The starter connects with `isolation_level=None`, which is autocommit mode: Python never begins a "
                        "transaction for you, not even in `with db:`. Keep the PRAGMA outside any transaction.")},
            {Stages::tr("In autocommit mode, each INSERT commits separately. What does the retry find after a crash between the "
                        "two?"),
             Stages::tr("Swapping the INSERTs only moves the problem. Put both in one transaction, which is atomic: execute "
                        "`BEGIN` before the first, and `COMMIT` after the second and before `return`."),
             Stages::tr("Surround the two INSERTs like this:")},
            QStringLiteral(R"py(        db.execute("BEGIN")
        # INSERT INTO jobs ...
        # INSERT INTO requests ...
        db.execute("COMMIT"))py")};
}

StageText raceStage()
{
    return {
        Stages::tr("Handle two copies of a request at once."),
        Stages::tr("Your handler survives concurrent requests."),
        {Stages::tr(
             "In “Repair”, you race a supplied handler and repair it. This is your own handler: can it fail in the same way?"),
         Stages::tr("A retry can arrive while the first attempt is still running. The test now pauses your program at each "
                    "step and runs a second process meanwhile."),
         Stages::tr("In every interleaving there must be one job, and both clients must get its ID. A process that fails without "
                    "replying is retried, so the primary key of `requests` may already protect you: the second INSERT raises "
                    "an exception, and its transaction rolls back. A better handler makes the second process wait and return "
                    "`REPLAY n`.")},
        {Stages::tr("This is a check-then-act race: both processes can find no record before either has inserted one."),
         Stages::tr("Take the write lock before the lookup. A plain `BEGIN` takes it only at the first write. `BEGIN "
                    "IMMEDIATE` takes it at once, so the second process waits and then finds the record."),
         Stages::tr("Remove your `BEGIN`, and start the transaction before the lookup instead:")},
        QStringLiteral(R"py(        db.execute("BEGIN IMMEDIATE")
        # SELECT ... FROM requests ...)py")};
}

StageText powerCutStage()
{
    return {
        Stages::tr("Keep every acknowledged job through a power cut."),
        Stages::tr("Your handler survives every fault in the test."),
        {Stages::tr("A crash leaves the operating system’s page cache intact, but a power cut does not. The test now simulates "
                    "power cuts, in which writes without an fsync may be lost."),
         Stages::tr("Once your program has replied `NEW n`, that job must survive, and the database must never be corrupted. "
                    "Make each COMMIT durable.") +
             u' ' + strictDurabilityText()},
        {Stages::tr("A COMMIT is durable only if SQLite calls fsync before it returns. One line of the starter turns that off."),
         Stages::tr(
             "`PRAGMA synchronous` controls fsync, and must be set before the transaction begins. With the default, "
             "`FULL`, the deleted journal can reappear and roll back the last commit. On Linux, `EXTRA` syncs the directory "
             "after the deletion, which prevents that. In WAL mode, `FULL` is enough, but `PRAGMA journal_mode=WAL` may "
             "fail without waiting for a lock, and must then be retried."),
         Stages::tr("Change the line that sets `synchronous=OFF`, and keep its indentation:")},
        QStringLiteral(R"py(    db.execute("PRAGMA synchronous=EXTRA"))py")};
}

StageText repairStage()
{
    return {
        Stages::tr("Race this handler into a duplicate job, then repair it."),
        Stages::tr("Your repair survives concurrent requests."),
        {Stages::tr("This handler deduplicates retries and survives crashes, but it has a race condition. On the tab “Try it”, "
                    "press “Send and step” twice, then step the two processes so that both insert a job."),
         Stages::tr("Then change the code so that every interleaving leaves one job, and press F5. The test pauses the handler "
                    "at each step, and runs a second process meanwhile. Every reply must be correct, also after a crash. A "
                    "process that fails without replying is retried.")},
        {Stages::tr("This is a check-then-act race: both processes can find no record before either has inserted one."),
         Stages::tr("Step both processes past the SELECT before either commits. `INSERT OR IGNORE` then hides the primary key "
                    "conflict. To repair it, make the lookup and the INSERTs one write transaction."),
         Stages::tr("Move this line above the lookup:")},
        QStringLiteral(R"py(    db.execute("BEGIN IMMEDIATE"))py"),
        {},
        true};
}

InterfaceText submitInterface(const Assignment &assignment)
{
    QStringList items{Stages::tr("`path`: a SQLite database with the tables `jobs` and `requests` (see Schema)"),
                      Stages::tr("`scope`, `rid`: the client and its request ID, which together are the idempotency key"),
                      Stages::tr("`payload`: the work to do, stored in the job"),
                      Stages::tr("Replies: `NEW n` for a new job with ID n, `REPLAY n` for a retry, or `PAYLOAD_CONFLICT`")};
    items << (assignment.service
                  ? Stages::tr("`submit()` returns the reply as a string. After an exception or a crash, the client may retry.")
                  : Stages::tr("`submit()` returns the reply as a string, and the last line of the file prints it"));
    return {QStringLiteral("submit(path, scope, rid, payload)"), items};
}

} // namespace

QString strictDurabilityText()
{
    return Stages::tr("This is the strict durability rule. Neither the starter’s settings nor SQLite’s defaults meet it.");
}

QString ruleScoringText()
{
    return Stages::tr("These rules are what is tested and scored. With partial credit, each is worth the same, but a program "
                      "that does no better than the starter earns nothing.");
}

StageText stageText(ProgramStage stage)
{
    switch (stage) {
    case ProgramStage::Replay: return replayStage();
    case ProgramStage::Conflict: return conflictStage();
    case ProgramStage::Crash: return crashStage();
    case ProgramStage::Race: return raceStage();
    case ProgramStage::PowerCut: return powerCutStage();
    case ProgramStage::Repair: return repairStage();
    case ProgramStage::Outbox: return outboxStageText();
    case ProgramStage::Payment: return paymentStageText();
    case ProgramStage::Client: return clientStageText();
    }
    return {};
}

QList<InterfaceText> interfaceText(const Assignment &assignment)
{
    QList<InterfaceText> all;
    if (assignment.service)
        all << serviceInterfaceText(*assignment.service);
    if (assignment.entry == EntryPoint::Submit)
        all << submitInterface(assignment);
    return all;
}

} // namespace retrylab
