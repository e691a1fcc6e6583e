#pragma once

#include "model/history/moment.h"
#include "narration/claim.h"

namespace retrylab {

/// Why the present outcome is what it is. Composed from what happened (which steps had run, what the file kept,
/// what the retry found), in the present language; never from the name of an experiment.
struct Why
{
    QString title;
    QStringList paragraphs; ///< Plain text.
    QString note;           ///< What the experiment does not show.
    QList<Claim> claims = {}; ///< All that is said in them, in order.
    std::optional<Judgement> verdict = {}; ///< Of the request or run that is explained; none before the first crash or result.
};

/// After a run with several clients, `chosenClient` selects whose request is explained. By default it is the worst one.
Why explain(const Moment &moment, int chosenClient = -1);

/// Explains one request of a traffic run, by its number in the assessment. With -1, the worst request of a finished run.
Why explainTraffic(const Moment &moment, int chosenRequest);

/// Parts of it. What the last kill met, and what it left.
QList<Claim> whatTheKillMet(const Moment &moment, const Moment::Kill &kill);
/// The outcome of a request and its causes. With `isWholeRun`, a good outcome is stated for all requests.
QList<Claim> whatCameOfIt(const Moment &moment, const RequestAssessment &request, bool isWholeRun);

} // namespace retrylab
