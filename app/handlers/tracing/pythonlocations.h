#pragma once

#include <QOperatingSystemVersion>
#include <QStringList>

namespace retrylab {

/// The interpreter of an installation or environment; empty if it has none.
QString pythonIn(const QString &prefix, QOperatingSystemVersion::OSType system = QOperatingSystemVersion::currentType());

/// The interpreter that the Windows package has beside the programs; empty if there is none.
QString includedPython();

/// The programs that may be a Python 3, best first: the active virtual environment's, `preferred`, the active conda
/// environment's, those on PATH, those that installers do not put there, and includedPython(). Starts none of them.
QStringList pythonLocations(const QString &preferred,
                            QOperatingSystemVersion::OSType system = QOperatingSystemVersion::currentType());

} // namespace retrylab
