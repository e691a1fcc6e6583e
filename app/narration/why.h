#pragma once

#include "model/history/moment.h"
#include "narration/citedevents.h"
#include "narration/claim.h"

namespace retrylab {

/// The explanation of an outcome, in the current language: a conclusion, then the recorded events that prove it.
struct Why
{
    QString title;
    QStringList paragraphs; ///< Plain text.
    QString note;           ///< What the experiment does not show.
    QList<Claim> claims = {}; ///< All that is said in them, in order.
    std::optional<Judgement> verdict = {}; ///< Of the request or run that is explained; none before the first crash or result.
    int request = -1;                      ///< Whose events to cite, by its number in the assessment.
    QList<CitedEvent> events = {};         ///< See withEvents().

    /// The paragraphs, then the numbered events, with omittedEventsText() wherever some are left out.
    QStringList lines() const;
};

/// Explains the run by its worst request.
Why explain(const Moment &moment);

/// Explains one of many requests, by its number in the assessment. With -1, the worst request of a traffic run.
Why explainTraffic(const Moment &moment, int chosenRequest);

/// The request with the most notable state, preferably the one that explain() is about. -1 if none has been sent.
int keyRequest(const Moment &moment);

/// Adds the events to a conclusion about this moment. They are those of its run, and may go on past it.
Why withEvents(Why why, const Moment &moment, const QList<Event> &events);
inline Why explain(const Moment &moment, const QList<Event> &events)
{
    return withEvents(explain(moment), moment, events);
}

/// The outcome of a request and its causes. With `isWholeRun`, a good outcome is stated for all requests.
QList<Claim> whatCameOfIt(const Moment &moment, const RequestAssessment &request, bool isWholeRun);

} // namespace retrylab
