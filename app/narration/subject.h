#pragma once

#include "model/history/timeline.h"

namespace retrylab {

/// The thing that a design is about, if no table shows it directly: a value or a lease.
struct Subject
{
    QString title;     ///< Empty for other designs.
    QStringList lines; ///< One for each value or key.
    bool operator==(const Subject &) const = default;
};

/// In the current language, after count events; now is the state then.
Subject subjectAt(const Timeline &timeline, qsizetype count, const Moment &now);

} // namespace retrylab
