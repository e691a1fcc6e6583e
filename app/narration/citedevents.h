#pragma once

#include <QList>
#include <QString>

namespace retrylab {

class Moment;
struct Event;

struct CitedEvent
{
    int index = 0; ///< In the run's events.
    QString text;
    bool followsOmission = false, precedesOmission = false; ///< A relevant event next to it did not fit into the list.
};

inline constexpr int maxCitedEvents = 7;

/// The events up to this moment that best show what became of a request, in order. `request` is its number in the assessment.
QList<CitedEvent> citeEvents(const Moment &moment, const QList<Event> &events, int request);
/// The line that stands for omitted events.
QString omittedEventsText();

} // namespace retrylab
