#pragma once

#include <QString>

namespace retrylab {

/// A coloured row in the editor, with a label.
struct LineMark
{
    /// Of several marks on a line, the last kind in this list colours the row.
    enum class Kind {
        Note,      ///< Only a label.
        KillPoint, ///< A dashed line above the row.
        Current,
        OtherProcess,
        Fault,
    };

    int line = 0; ///< 1-based.
    Kind kind = Kind::Current;
    QString label = {};         ///< May be empty.
    bool prefersMargin = false; ///< The label goes to the right of the code if it fits, so that the lines do not move.

    bool precedesLine = false; ///< The label goes above the line, which keeps its colour because it never ran.

    bool operator==(const LineMark &) const = default;
};

} // namespace retrylab
