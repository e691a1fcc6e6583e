#pragma once

#include <QOperatingSystemVersion>
#include <QStringList>

namespace retrylab {

/// The interpreter of an installation or environment; empty if it has none.
QString pythonIn(const QString &prefix, QOperatingSystemVersion::OSType system = QOperatingSystemVersion::currentType());

/// The programs that may be a Python 3, best first: the active virtual environment's, `preferred`, the active conda
/// environment's, those on PATH, and those that installers do not put there. Starts none of them.
QStringList pythonLocations(const QString &preferred,
                            QOperatingSystemVersion::OSType system = QOperatingSystemVersion::currentType());

} // namespace retrylab
