#pragma once

#include "course/progress/progress.h"

#include <QStringList>

#include <optional>

namespace retrylab {

/// What damage to a progress file has cost. Questions are listed by lesson ID; the empty ID stands for an unreadable one.
struct ProgressDamage
{
    Error reason;
    QMap<QString, QStringList> lost = {};
    QMap<QString, QStringList> lostDetails = {}; ///< The answer was recovered, but not its time or its counters.
    /// Set if an unreadable part may have held answers that cannot be named. The last lesson known to precede them, if any.
    std::optional<QString> holeAfter = {};
    bool usedBackup = false;
    bool lostHandler = false;

    /// Names the lessons and questions.
    QString text() const;
};

struct RecoveredProgress
{
    Progress progress;
    std::optional<ProgressDamage> damage;
};

/// Reads every intact answer. What a damaged file has lost comes from its last good copy, or else from `remembered`.
/// Changes no file. Fails if the file cannot be opened or is from a newer version.
Result<RecoveredProgress> recoverProgress(const QString &path, const Progress &remembered = {});

/// Also recognises a damaged one.
bool isNewerProgressFile(const QString &path);

} // namespace retrylab
