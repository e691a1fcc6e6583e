#pragma once

#include "model/history/moment.h"

#include <QStringList>

namespace retrylab {

/// What the runs here have left in lab files: such rows may be deleted unasked, also the next day. All others are somebody's
/// who may want them, whatever brought them into the file.
class OwnRows
{
public:
    OwnRows();

    /// Remembers what a run has come to in that file. False: somebody else had a part in it.
    bool learn(const QString &file, const Moment &now);
    /// Whether the file, which holds this, holds nothing else. A copy of the same rows elsewhere is somebody's.
    bool include(const QString &file, const Tables &found) const;

private:
    QStringList m_known; ///< Digests, the latest last.
};

} // namespace retrylab
