#include "views/timeline/model/forecast.h"

#include <algorithm>
#include <tuple>

namespace retrylab {

namespace {

/// Leaves out what differs between executions, such as times and process IDs.
auto courseOf(const Event &event)
{
    return std::tuple(event.kind, event.client, event.worker, event.tryNo, event.step, event.op, event.relay, event.powerCut,
                      event.reply ? std::optional(event.reply->kind) : std::nullopt);
}

} // namespace

std::unique_ptr<Forecast> Forecast::of(const Timeline &run, const QList<Event> &expected)
{
    const QList<Event> &events = run.events();
    if (std::ranges::mismatch(events, expected, {}, courseOf, courseOf).in1 != events.end())
        return nullptr;
    std::unique_ptr<Forecast> forecast(new Forecast);
    forecast->m_timeline.start(run.experiment());
    for (const Event &event : events + expected.sliced(events.size()))
        forecast->m_timeline.append(event);
    forecast->m_model.update();
    return forecast;
}

} // namespace retrylab
