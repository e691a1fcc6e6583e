#pragma once

#include "export/runfile/runfile.h"

#include <QJsonObject>

namespace retrylab {

/// The state of each run after each of its events, for resources/webpage/states.js. It is the same in every language.
/// Each distinct worker state and row is stored once:
///
///   workerStates  [{phase, step, failed, done, inTransaction, isRetry, relay}]
///   runs          for each run, and then for each run that one of them is compared with:
///     workerAfter   for each event, the state of its worker afterwards, as an index into workerStates; -1 if it has no worker
///     requestOf     for each event, the request that it is about, or -1
///     tables        [{name, columns, rows}]; a row is [id, worker, attempt, cells, history, request], with -1 for unknown
///
/// A history is a list of [number of events, mark], one for each change of the row's mark:
/// 0 absent, 1 committed, n > 1 one of n duplicates, -1 uncommitted, -2 just committed.
QJsonObject pageStates(const QList<SavedRun> &runs);

} // namespace retrylab
