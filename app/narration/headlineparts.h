#pragma once

// Internal to headline*.cpp.
#include "narration/headline.h"

#include <QCoreApplication>

namespace retrylab {

struct HeadlineText
{
    Q_DECLARE_TR_FUNCTIONS(Headline)
};

/// The committed rows of one request.
struct Committed
{
    qint64 jobs = 0;
    qint64 records = 0;
    bool inProgress = false; ///< The record has no result yet.
    bool isOfItems = false;  ///< The request has several items, and jobs counts one of them.
    bool carriesKey = false; ///< The job contains the request's key.
};
Committed committedOf(const Request &request, const Moment &now);
/// The text is empty if no short sentence describes the state.
Headline stateInFile(const Committed &committed);

/// These return nothing if the event needs no headline. now is the state after the event, or after later events that have no
/// headline.
std::optional<Headline> headlineOfStep(const Event &event, const Moment &now);
std::optional<Headline> headlineOfCrash(const Event &event, const Moment &now);
/// Rewords the headline of an event for a queue design. A verdict already has the right terms.
Headline inQueueTerms(Headline headline, const Event &event, const Moment &now);
Headline headlineOfVerdict(const Moment &now);
Headline headlineOfTraffic(const Moment &now);
/// "Cause: …" for one harm of the run, or for all; empty if there is none.
QString causesOf(const Moment &now, std::optional<Verdict> harm = {});
/// Leaves out the empty ones.
QString joinedSentences(QStringList sentences);

} // namespace retrylab
