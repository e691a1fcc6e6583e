#pragma once

#include "handlers/tracing/tracedcommand.h"

#include <QMap>

#include <functional>
#include <optional>

namespace retrylab {

/// What a Python program has done so far.
struct RunProgress
{
    qint64 pid = 0;
    std::optional<SourceLine> line = {}; ///< Where it was last seen.
    QList<TraceEntry> trace = {};
    QByteArray output = {}, errorOutput = {};
    int unlocks = 0;                   ///< How often it had released one of SQLite's locks by its latest pause.
    QMap<int, QString> variables = {}; ///< By line: what its latest step changed, such as "job = 1".
    QMap<int, QString> handled = {};   ///< By the line of an `except`: the class of the exception that it caught.
};

enum class StepAction { Step, Continue, Kill };

/// Controls a Python program statement by statement. The time spent in a hook counts towards no limit.
struct StepHooks
{
    bool startsStepping = false;
    int killLine = 0; ///< The kill point is the first statement from this line on. 0 for none.
    /// Called before the kill point, and before each statement until it returns Continue.
    std::function<StepAction(bool isKillPoint)> onStatement;
    /// Called before onStatement, before a sleep, at the end, and several times a second.
    std::function<void(const RunProgress &)> onProgress;
};

} // namespace retrylab
