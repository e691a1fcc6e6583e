#include "model/events/eventkinds.h"

#include <algorithm>
#include <iterator>

namespace retrylab {

namespace {

struct EventKindInfo
{
    enum Visibility { Hidden, Shown };
    enum Requirement : unsigned {
        NeedsWorker = 1U << 0,
        NeedsClient = 1U << 1,
        NeedsStep = 1U << 2,
        NeedsRequest = 1U << 3,
        NeedsReply = 1U << 4,
        NeedsFacts = 1U << 5,
        NeedsCall = 1U << 6,
        NeedsCallAnswer = 1U << 7,
        NeedsError = 1U << 8,
    };

    EventKind kind;
    QStringView name;
    Visibility visibility;
    unsigned requirements = 0;
};

namespace eventtable {
using enum EventKindInfo::Visibility;
using enum EventKindInfo::Requirement;
constexpr EventKindInfo kRows[] = {
    {EventKind::RunStarted, u"run-started", Shown},
    {EventKind::RequestSent, u"request-sent", Shown, NeedsClient | NeedsRequest},
    {EventKind::RequestQueued, u"request-queued", Shown, NeedsClient | NeedsRequest},
    {EventKind::RequestLost, u"request-lost", Shown, NeedsClient | NeedsRequest},
    {EventKind::MessageDoubled, u"message-doubled", Shown, NeedsClient | NeedsRequest},
    {EventKind::MessageHeld, u"message-held", Shown, NeedsClient | NeedsRequest},
    {EventKind::WorkerStarted, u"worker-started", Hidden, NeedsWorker},
    {EventKind::RequestReceived, u"request-received", Shown, NeedsWorker},
    {EventKind::StepReached, u"step-reached", Hidden, NeedsWorker | NeedsStep},
    {EventKind::FileOpReached, u"file-op-reached", Hidden, NeedsWorker},
    {EventKind::StepBlocked, u"step-blocked", Shown, NeedsWorker},
    {EventKind::StepDone, u"step-done", Shown, NeedsWorker | NeedsStep | NeedsFacts},
    {EventKind::Replied, u"replied", Shown, NeedsWorker | NeedsClient | NeedsRequest | NeedsReply},
    {EventKind::WorkFinished, u"work-finished", Hidden, NeedsWorker},
    {EventKind::Killed, u"killed", Shown, NeedsWorker},
    {EventKind::WorkerEnded, u"worker-ended", Shown, NeedsWorker},
    {EventKind::FilesSeen, u"files-seen", Hidden},
    {EventKind::FileRead, u"file-read", Shown},
    {EventKind::ClientTimedOut, u"client-timed-out", Shown, NeedsClient},
    {EventKind::ClientBacksOff, u"client-backs-off", Hidden, NeedsClient},
    {EventKind::ClientGaveUp, u"client-gave-up", Shown, NeedsClient},
    {EventKind::RecordsDeleted, u"records-deleted", Shown},
    {EventKind::RecordsPurged, u"records-purged", Shown},
    {EventKind::ServiceStarted, u"service-started", Hidden},
    {EventKind::CallSent, u"call-sent", Hidden, NeedsWorker | NeedsCall},
    {EventKind::CallAnswered, u"call-answered", Shown, NeedsCall | NeedsCallAnswer},
    {EventKind::ServiceEnded, u"service-ended", Shown},
    {EventKind::Refunded, u"refunded", Shown},
    {EventKind::ClockMoved, u"clock-moved", Hidden},
    {EventKind::FileChanged, u"file-changed", Shown},
    {EventKind::KillPointMissed, u"kill-point-missed", Hidden, NeedsWorker},
    {EventKind::TrafficStopped, u"traffic-stopped", Hidden},
    {EventKind::RunEnded, u"run-ended", Hidden},
    {EventKind::Failed, u"failed", Shown, NeedsError},
};
static_assert(std::size(kRows) == std::size_t(EventKind::Failed) + 1, "Each EventKind needs a row.");
static_assert(std::ranges::is_sorted(kRows, {}, &EventKindInfo::kind), "The rows must be in the order of EventKind.");
} // namespace eventtable

const EventKindInfo &eventKindInfo(EventKind kind)
{
    return eventtable::kRows[std::size_t(kind)];
}

} // namespace

QString eventKindName(EventKind kind)
{
    return eventKindInfo(kind).name.toString();
}

std::optional<EventKind> eventKindFromName(QStringView name)
{
    const auto *row = std::ranges::find(eventtable::kRows, name, &EventKindInfo::name);
    return row == std::end(eventtable::kRows) ? std::nullopt : std::optional(row->kind);
}

bool isShownInDiagram(EventKind kind)
{
    return eventKindInfo(kind).visibility == EventKindInfo::Shown;
}

bool hasRequiredFields(const Event &event)
{
    using enum EventKindInfo::Requirement;
    const auto has = [&event](EventKindInfo::Requirement field, bool isSet) {
        return isSet || (eventKindInfo(event.kind).requirements & field) == 0;
    };
    return has(NeedsWorker, event.worker >= 0) && has(NeedsClient, event.client >= 0) && has(NeedsStep, event.step >= 0) &&
           has(NeedsRequest, event.request.has_value()) && has(NeedsReply, event.reply.has_value()) &&
           has(NeedsFacts, event.facts.has_value()) && has(NeedsCall, event.call.has_value()) &&
           has(NeedsCallAnswer, event.callAnswer.has_value()) && has(NeedsError, event.error.has_value());
}

} // namespace retrylab
