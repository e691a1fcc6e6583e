#pragma once

// Within headline*.cpp: each kind of event has its sentence in one of them.
#include "narration/headline.h"

#include <QCoreApplication>

#include <span>

namespace retrylab {

struct HeadlineText
{
    Q_DECLARE_TR_FUNCTIONS(Headline)
};

/// What is committed of a request.
struct Committed
{
    qint64 jobs = 0;
    qint64 records = 0;
    bool inProgress = false; ///< The record names no job yet.
    bool isOfItems = false;  ///< jobs is the number for one item of several.
    bool carriesKey = false; ///< The job tells itself which request it is of.
};
Committed committedOf(const Request &request, const Moment &now);
/// Empty where no short sentence is true of it.
Headline stateInFile(const Committed &committed);

/// Each nothing where the event changes nothing that a class should hear of. now: after the event, or after later ones that
/// have no headline.
std::optional<Headline> headlineOfStep(const Event &event, const Moment &now);
std::optional<Headline> headlineOfCrash(const Event &event, const Moment &now);
/// events: those before the end of the run.
Headline headlineOfVerdict(std::span<const Event> events, const Moment &now);

} // namespace retrylab
