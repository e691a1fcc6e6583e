#pragma once

#include "support/base/error.h"

#include <QByteArray>
#include <QMap>

namespace retrylab {

/// A zip file with these members, by path. Without dates, the same members give the same bytes.
Result<QByteArray> packZip(const QMap<QString, QByteArray> &members, bool hasDates = true);
/// The members of a small zip file. For one from a user, see ZipArchive.
Result<QMap<QString, QByteArray>> unpackZip(const QByteArray &bytes);

} // namespace retrylab
