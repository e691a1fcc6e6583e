#include "narration/why.h"

#include "model/history/requeststate.h"
#include "model/history/safety.h"
#include "model/history/testedcauses.h"
#include "narration/headlineparts.h"
#include "narration/powercuttext.h"
#include "narration/requestaccount.h"

namespace retrylab {

namespace {

struct WhyText
{
    Q_DECLARE_TR_FUNCTIONS(Why)
};

/// What happened to the request. May be empty.
QString accountOf(const Moment &moment, int request)
{
    if (request < 0 || moment.verdict() == Verdict::Corrupt)
        return {};
    if (const QList<Cause> causes = testedCauses(moment, request); !causes.isEmpty())
        return harmAccount(moment, request, causes);
    return joinedSentences({effectAccount(moment, request), safeguardAccount(moment, request)});
}

/// In running traffic, a request has its result long before the run ends.
bool hasFinalResult(const Moment &moment, int request, bool isChosen)
{
    if (moment.verdict() == Verdict::Corrupt)
        return moment.hasEnded() || moment.error();
    if (request < 0 || moment.hasEnded())
        return request >= 0;
    const bool isPowerOff = moment.hasLostPower() && !moment.cut();
    return isChosen && moment.experiment().isTraffic() && !isPowerOff && !pendingRequests(moment).contains(request);
}

} // namespace

Why explain(const Moment &moment, int request)
{
    const Assessment &run = moment.assessment();
    const bool isChosen = request >= 0 && request < run.requestCount();
    Why why{WhyText::tr("What happened"), {}};
    why.request = isChosen ? request : keyRequest(moment);
    if (!hasFinalResult(moment, why.request, isChosen))
        return why;
    why.verdict = withLuckOfCut(isChosen ? judgementOf(moment, run.at(request)) : judgementOf(moment), moment);
    const QString account = accountOf(moment, why.request);
    why.paragraphs << (account.isEmpty() ? headlineOf(moment, request).whole() : account);
    return why;
}

} // namespace retrylab
