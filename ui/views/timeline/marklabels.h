#pragma once

#include "views/timeline/model/commitsync.h"
#include "views/timeline/model/mark.h"

#include <QString>
#include <QStringList>

// The texts of a sequence diagram, in the current language.
namespace retrylab {

struct Event;
class TimelineModel;

/// The label of any mark. That of a step has up to two lines unless `isOneLine` is set. Row counts are those of the
/// request in `row` of the RequestLog, or of the whole tables if `row` is negative.
QString markLabel(const TimelineModel &model, const Mark &mark, bool isOneLine, int row);
/// The label of a Replied event.
QString replyLabel(const TimelineModel &model, const Event &event);
/// The label of a box that stands for several steps, on two lines: "BEGIN, SELECT" and "INSERT ×2".
QString foldedStepsLabel(const QList<Step> &steps);
/// The rows after a step's commit, or the result of its service call.
QString effectLabel(const TimelineModel &model, const Mark &mark, int row);
QString commitSyncLabel(CommitSync sync);
/// "2 h later", rounded to seconds or minutes.
QString pauseLabel(qint64 ms);
QString clockMoveLabel(qint64 ms);
/// "client 2", or "client" if it is the only one. In queue designs, the client is the queue.
QString clientTitle(const TimelineModel &model, int client);

} // namespace retrylab
