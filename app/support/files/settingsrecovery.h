#pragma once

#include <QStringList>
#include <QVariantMap>

#include <optional>

namespace retrylab {

/// Whether this JSON is a design of this or a newer version. Designs are defined in a higher layer.
using DesignCheck = bool (*)(const QByteArray &json);

struct RecoveredSettings
{
    QVariantMap values;
    bool isDamaged = false;
    bool usedBackup = false;
    QStringList lostDesigns; ///< Their titles, or their IDs if the title is unreadable.
    QStringList lostKeys;
    bool mayHaveLostMore = false; ///< An unreadable part may have held entries that cannot be named.
};

/// Reads every intact entry of a settings file. If the file is damaged, the others come from `backup`, its last good copy.
/// Unknown keys are kept, because a newer version may have written them.
RecoveredSettings recoverSettings(const QByteArray &bytes, const std::optional<QByteArray> &backup, DesignCheck isDesign);

} // namespace retrylab
