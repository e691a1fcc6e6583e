#pragma once

#include "support/base/error.h"

#include <QVariantMap>

// Up to version 1.3, the user's designs were entries in the settings. These functions block on the disk.
namespace retrylab {

/// Copies the designs in the settings and in their backup to designsFolder(), and on the first call also those in the recovery
/// folders. The originals are unchanged. copied-designs.txt in the data folder lists the copies, so that none is made twice.
Result<> copyOldDesigns();

/// The preferences that those versions put in a copy of unsaved work.
Result<QVariantMap> readOldPreferences(const QString &path);

} // namespace retrylab
