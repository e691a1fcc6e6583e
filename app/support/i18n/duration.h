#pragma once

#include <QString>

#include <optional>

namespace retrylab {

/// "300 ms", "2 h 30 min", "7 d": exact, in the present language.
QString durationText(qint64 ms);
/// Whole seconds from what a person types: "90s", "15 min", "1.5h", "7d", "1d12h", "24시간", or a number of seconds; also what
/// durationText() writes in either language. Nothing for anything else, and for more than a hundred years.
std::optional<qint64> secondsFromText(QStringView text);
/// The shortest text that secondsFromText() reads so: "1h".
QString textFromSeconds(qint64 seconds);

} // namespace retrylab
