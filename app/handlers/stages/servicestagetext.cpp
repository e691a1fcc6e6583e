#include "handlers/stages/servicestagetext.h"

#include <QCoreApplication>

namespace retrylab {

namespace {

struct ServiceStages
{
    Q_DECLARE_TR_FUNCTIONS(Stages)
};

} // namespace

StageText outboxStageText()
{
    return {ServiceStages::tr("Send exactly one email for each job."),
            ServiceStages::tr("Every job gets exactly one email."),
            {ServiceStages::tr(
                 "The starter sends an email after COMMIT, so a crash in between loses it. Replace this dual write with a "
                 "transactional outbox: `submit()` stores what must be sent, and `relay(path)`, which runs in another process, "
                 "sends it in one pass and returns. You may use the table `outbox` (see Schema) or your own; the test reads "
                 "neither."),
             ServiceStages::tr(
                 "The test kills either function, loses calls and replies, and takes the service down for 12 hours. Two "
                 "relays, or a relay and a request, may run at once. The relay runs hourly, in simulated time, during the "
                 "outage and for up to a day after the last fault.")},
            {ServiceStages::tr(
                 "No transaction covers both the database and the email service. But a row that says “send this email” can "
                 "be committed atomically with the job."),
             ServiceStages::tr(
                 "In `submit()`, INSERT an outbox row before COMMIT, in place of the call. The relay reads the unsent rows, "
                 "and marks each one only after `mail()` has returned or was rejected. A crash in between repeats the "
                 "call, so the key must be the same in every pass."),
             ServiceStages::tr("The core of the relay, on a connection with `isolation_level=None`:")},
            QStringLiteral(R"py(    rows = db.execute(
        "SELECT id, scope, payload FROM outbox"
        " WHERE sent=0").fetchall()
    for row_id, scope, payload in rows:
        try:
            services.mail(scope, payload, key=row_id)
        except services.Timeout:
            continue
        except services.Rejected:
            pass
        db.execute(
            "UPDATE outbox SET sent=1 WHERE id=?",
            (row_id,)))py"),
            {ServiceStages::tr(
                 "Each committed job gets exactly one email, with its request’s scope and payload unchanged, even if `submit()` "
                 "crashes and the client never retries. Retries and conflicts get their usual replies. Nothing else is sent, "
                 "and once everything is delivered, the relay stops calling."),
             ServiceStages::tr("`submit()` replies as usual while the email service is down, and the email is sent later."),
             ServiceStages::tr("No email is lost or sent twice when the relay crashes, a call times out, the service is down, "
                               "or another relay or a request runs at the same time."),
             ServiceStages::tr("A rejected email is dropped, and blocks no other."),
             ServiceStages::tr("No call to `mail()` holds the write lock.")}};
}

StageText paymentStageText()
{
    return {
        ServiceStages::tr("Charge exactly once for each request."),
        ServiceStages::tr("Every acknowledged request has exactly one charge."),
        {ServiceStages::tr(
             "The starter charges inside its transaction, so a crash before COMMIT makes the retry charge again. Follow the "
             "design “payment with recovery points”: commit the job and its record, charge with a key, mark the job as paid, "
             "and reply. You may add a table. Retries must end before the service forgets the key; this one never does."),
         ServiceStages::tr(
             "The test kills `submit()`, loses calls and replies, takes the service down, and runs two requests at once. "
             "Other requests may arrive before a retry, which can come up to a day later. You need not handle `Rejected`.")},
        {ServiceStages::tr("A record no longer proves that the charge was made. A retry that finds an unpaid job must charge "
                           "before it replies, and the service must recognise a repeated call."),
         ServiceStages::tr("Derive the key from `scope` and `rid` alone. List the paid jobs in a table of your own. Let a "
                           "`Timeout` end the request without a reply."),
         ServiceStages::tr("Remove the call, and add this function. Call it just before you return `NEW`, and with `old[1]` as "
                           "the job just before you return `REPLAY`:")},
        QStringLiteral(R"py(def pay(db, scope, rid, payload, job):
    db.execute(
        "CREATE TABLE IF NOT EXISTS"
        " paid(job INTEGER PRIMARY KEY)")
    if db.execute(
            "SELECT 1 FROM paid WHERE job=?",
            (job,)).fetchall():
        return
    services.charge(
        scope, payload, key=repr((scope, rid)))
    db.execute(
        "INSERT OR IGNORE INTO paid VALUES(?)",
        (job,)))py"),
        {ServiceStages::tr("A request that got `NEW` or `REPLAY` has exactly one charge, even if an earlier attempt crashed. One "
                           "`scope` and `rid` never have more than one, even if no reply was given."),
         ServiceStages::tr("The same holds after a timeout. `submit()` may then end without a reply, by raising the exception. "
                           "Once the service works, a retry must get one."),
         ServiceStages::tr("Each `scope` and `rid` get their own charge, with the scope and payload unchanged, even if other "
                           "requests arrive between a failed attempt and its retry."),
         ServiceStages::tr(
             "The usual replies hold. If a failed attempt has already charged, the same `scope` and `rid` with another "
             "payload get `PAYLOAD_CONFLICT`."),
         ServiceStages::tr("Two requests that run at once get correct replies, and no `scope` and `rid` are charged twice.")}};
}

StageText clientStageText()
{
    return {
        ServiceStages::tr("Retry safely, and know when to stop."),
        ServiceStages::tr("Your client retries safely."),
        {ServiceStages::tr(
             "Now write the other side. `send(scope, payload)` places one order with `services.post()`, and returns the "
             "job’s ID, `\"FAILED\"` or `\"UNKNOWN\"`. The starter uses a new key for each attempt, so a lost reply "
             "creates two jobs."),
         ServiceStages::tr(
             "The test loses calls and replies, rejects an order, and takes the server down for a minute or for longer. "
             "Time is simulated: `time.sleep()` returns at once, and sleeps and timeouts advance the clocks of `time` and "
             "`datetime`. The client is never killed, but its process may run for hours and place thousands of orders.")},
        {ServiceStages::tr("A timeout does not say whether the job was created. A retry is safe only with the same key, and only "
                           "while the server remembers that key."),
         ServiceStages::tr(
             "Before the loop, create one key with `uuid.uuid4()`, and a deadline from `time.monotonic()`. Check the "
             "clock before each attempt: counting attempts ignores slow timeouts. Double the wait up to a limit, and sleep for a "
             "random part of it."),
         ServiceStages::tr("With `import random` and `import time`, the loop looks like this:")},
        QStringLiteral(R"py(    key = uuid.uuid4()
    deadline = time.monotonic() + 300
    wait = 1
    while time.monotonic() < deadline:
        try:
            return services.post(scope, payload, key)
        except services.Rejected:
            return "FAILED"
        except services.Timeout:
            time.sleep(random.uniform(0, wait))
            wait = min(2 * wait, 30)
    return "UNKNOWN")py"),
        {ServiceStages::tr(
             "Each call of `send()` is a new order, even with the same arguments, in the same process or another. It "
             "creates at most one job, with its scope and payload unchanged, and returns that job’s ID even if one call or "
             "reply is lost."),
         ServiceStages::tr("After `Rejected`, return `\"FAILED\"` at once."),
         ServiceStages::tr(
             "After timeouts, retry for about five minutes, then return `\"UNKNOWN\"`. The server forgets a key after "
             "ten minutes, and one timeout can take any time."),
         ServiceStages::tr("Backoff is judged by the load on a server that is down, with timeouts of one second. After the first "
                           "minute, make at most 50 calls in any minute; a client that never waits makes 60. The load must also "
                           "fall: the longest wait is at least a second, and at least twice the first.")}};
}

InterfaceText serviceInterfaceText(const Assignment::Service &service)
{
    return {QStringLiteral("services.%1(scope, payload, key=None)").arg(service.function),
            {ServiceStages::tr("Returns an ID. With a key that the service knows, it does nothing and returns the first ID."),
             service.forgetsKeys ? ServiceStages::tr("All scopes share one set of keys.")
                                 : ServiceStages::tr("All scopes share one set of keys, which never expire."),
             ServiceStages::tr("`services.Timeout`: the call may or may not have taken effect"),
             ServiceStages::tr("`services.Rejected`: the call can never succeed; the scope `\"nobody\"` causes this"),
             ServiceStages::tr("`services.KeyConflict`: the key was used with another scope or payload"),
             ServiceStages::tr("Retry Lab imports your file. Put your own experiments under `if __name__ == \"__main__\":`.")}};
}

} // namespace retrylab
