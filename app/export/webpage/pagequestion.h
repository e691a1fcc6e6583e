#pragma once

#include "export/runfile/runfile.h"
#include "export/webpage/jsonpool.h"
#include "narration/headline.h"

#include <QJsonObject>

namespace retrylab {

/// A prediction for resources/webpage/page.js. `end` is the state after all events of the step's run.
///
///   at          the position at which it is asked
///   text, detail, choices
///   said        the feedback for each choice
///   correct     the index of the correct choice, or -1 if a corrupt database fits none
///   label       shown before the choices once they are marked
///   answeredAt  if it is about the crash: the number of events before the state that answers it
///   answer      the headline from there until the end
///   isVote      no choice is right. It is asked at the start, with the server covered, and the cover lifts at `answeredAt`
QJsonObject questionJson(const SavedRun &step, qsizetype at, const CrashQuestion &question, const Moment &end,
                         JsonPool<QString> &texts);

} // namespace retrylab
