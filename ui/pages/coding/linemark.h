#pragma once

#include <QString>

namespace retrylab {

/// A coloured row in the editor, with a label below it.
struct LineMark
{
    enum class Kind { Current, OtherProcess, Fault };

    int line = 0; ///< 1-based.
    Kind kind = Kind::Current;
    QString label = {}; ///< May be empty.

    bool operator==(const LineMark &) const = default;
};

} // namespace retrylab
