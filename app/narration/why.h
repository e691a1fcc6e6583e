#pragma once

#include "history/moment.h"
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
};

/// After a run with several clients, `chosenClient` selects whose request is explained. By default it is the worst one.
Why explain(const Moment &moment, int chosenClient = -1);

/// Parts of it. What the last kill met, and what it left.
QList<Claim> whatTheKillMet(const Moment &moment, const Moment::Kill &kill);
/// What has become of the requests, and why; evidence is that of the one which the verdict is about, as asked for here.
QList<Claim> whatCameOfIt(const Moment &moment, const Evidence &evidence, const Request &request);

} // namespace retrylab
