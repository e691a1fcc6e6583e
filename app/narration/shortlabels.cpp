#include "narration/shortlabels.h"

#include "support/i18n/contexts.h"
#include "support/i18n/ordinal.h"
#include "support/platform/death.h"

#include <algorithm>
#include <tuple>

namespace retrylab {

namespace {

constexpr int kLongestWord = 24; ///< Of what the user typed.

QString shortened(const QString &text)
{
    return text.size() > kLongestWord ? text.left(kLongestWord - 1) + QChar(0x2026) : text;
}

QStringList wordsOfRequest(const Event &e)
{
    const QString rid = shortened(e.request->rid);
    if (e.tryNo < 2)
        return {QStringLiteral("%1 “%2”").arg(rid, shortened(e.request->payload)), rid};
    const QString no = ordinal(e.tryNo);
    return {TimelineText::tr("%1, attempt %2").arg(rid, no), TimelineText::tr("attempt %1").arg(no)};
}

QStringList wordsOfReply(const Event &e)
{
    QStringList words;
    for (const QString &word : {e.reply->text(), replyWord(e.reply->kind)})
        words << (e.lost ? TimelineText::tr("%1, lost").arg(word) : e.late ? TimelineText::tr("%1, late").arg(word) : word);
    return words;
}

/// Labels for the result of a service call.
QStringList callLabels(const Event &e)
{
    const protocol::CallAnswer answer = e.callAnswer.value_or(protocol::CallAnswer());
    if (answer.error == protocol::keyConflictError)
        return {TimelineText::tr("key rejected: different payload"), TimelineText::tr("key rejected")};
    if (!answer.error.isEmpty())
        return {TimelineText::tr("no reply")};
    using CallKind = protocol::Call::Kind;
    const CallKind kind = e.call ? e.call->kind : CallKind::Charge;
    if (kind == CallKind::Find)
        return {answer.known ? TimelineText::tr("cache hit") : TimelineText::tr("cache miss")};
    if (kind == CallKind::Keep)
        return {TimelineText::tr("key cached")};
    const bool isMail = kind == CallKind::Mail;
    return {(e.kind == EventKind::Refunded ? TimelineText::tr("charge %1 refunded")
             : answer.known                ? TimelineText::tr("duplicate of %1, ignored")
             : isMail                      ? TimelineText::tr("email %1 sent")
                                           : TimelineText::tr("charge %1 made"))
                .arg(answer.id),
            (e.kind == EventKind::Refunded ? QStringLiteral("↩ ") : QString()) + QString::number(answer.id)};
}

QStringList wordsOfStep(const Event &e, const Experiment &experiment)
{
    const QList<Step> &steps = e.relay ? experiment.design.relay : experiment.designOfTry(e.tryNo).steps;
    if (e.step < 0 || e.step >= steps.size())
        return {};
    const QString label = stepLabel(steps[e.step]);
    const QString line = stepLine(steps[e.step]);
    if (!e.facts->error.isEmpty())
        return {TimelineText::tr("%1\nfailed").arg(line), label};
    if (e.facts->found.value_or(false) && !e.relay)
        return {(e.facts->foundResult ? TimelineText::tr("%1\nfound") : TimelineText::tr("%1\nin progress")).arg(line), label};
    return {label};
}

} // namespace

QStringList shortLabels(const Event &event, const Experiment &experiment)
{
    switch (event.kind) {
    case EventKind::RequestSent: return wordsOfRequest(event);
    case EventKind::RequestQueued: return {TimelineText::tr("waits for a worker"), TimelineText::tr("waits")};
    case EventKind::RequestLost: return {TimelineText::tr("request lost"), TimelineText::tr("lost")};
    case EventKind::MessageHeld: return {TimelineText::tr("delayed")};
    case EventKind::MessageDoubled: return {TimelineText::tr("duplicated")};
    case EventKind::StepBlocked: return {TimelineText::tr("waits for the lock"), TimelineText::tr("waits")};
    case EventKind::StepDone: return wordsOfStep(event, experiment);
    case EventKind::Replied: return wordsOfReply(event);
    case EventKind::Killed:
        if (event.powerCut)
            return {TimelineText::tr("power cut (simulated)")};
        return {event.signal == 9 ? TimelineText::tr("killed (SIGKILL)")
                                  : TimelineText::tr("killed (%1)").arg(deathText(event.signal)),
                TimelineText::tr("killed")};
    case EventKind::WorkerEnded: return {TimelineText::tr("exited")};
    case EventKind::ClientTimedOut: return {TimelineText::tr("timeout: retry"), TimelineText::tr("timeout")};
    case EventKind::ClientGaveUp: return {TimelineText::tr("gives up")};
    case EventKind::CallAnswered:
    case EventKind::Refunded: return callLabels(event);
    case EventKind::ServiceEnded: return {TimelineText::tr("killed")};
    case EventKind::RecordsDeleted:
        return {event.outside && !event.changes ? TimelineText::tr("cache cleared") : TimelineText::tr("records deleted")};
    case EventKind::RecordsPurged:
        return {event.worker >= 0 ? TimelineText::tr("keys in the worker’s memory expired")
                                  : TimelineText::tr("old records deleted")};
    case EventKind::FileChanged: return {TimelineText::tr("changed by another program")};
    case EventKind::Failed: return {shortened(event.error ? event.error->text() : QString()), TimelineText::tr("error")};
    default: break;
    }
    return {};
}

QStringList countLabels(const Event &event)
{
    if (!event.changes)
        return {};
    const auto &[counts, damage] = std::tie(event.changes->rows.counts, event.changes->rows.damage);
    const QString jobs = damage.jobs ? QStringLiteral("?") : QString::number(counts.jobs);
    const QString records = damage.records ? QStringLiteral("?") : QString::number(counts.records);
    return {TimelineText::tr("jobs %1 · records %2").arg(jobs, records), QStringLiteral("%1 · %2").arg(jobs, records)};
}

int restoredPages(const Event &event, const Experiment &experiment)
{
    const auto isPage = [](const FileOp &op) { return op.kind == FileOpKind::Write && op.role == FileRole::Database; };
    const bool isRecovery = event.kind == EventKind::FileRead && event.intact && experiment.file.journal != Journal::Wal;
    return isRecovery ? int(std::ranges::count_if(event.ops, isPage)) : 0;
}

QString recoveryLabel(int restoredPages)
{
    return restoredPages == 1 ? TimelineText::tr("recovery: journal restores 1 page")
                              : TimelineText::tr("recovery: journal restores %1 pages").arg(restoredPages);
}

QString changeLabel(const QString &change, const QString &counts)
{
    return counts.isEmpty() ? change : TimelineText::tr("%1; now %2").arg(change, counts);
}

} // namespace retrylab
