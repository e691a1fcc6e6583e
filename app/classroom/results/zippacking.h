#pragma once

#include "support/base/error.h"

#include <QByteArray>
#include <QMap>

namespace retrylab {

/// A zip file with these members, by path.
Result<QByteArray> packZip(const QMap<QString, QByteArray> &members);

} // namespace retrylab
