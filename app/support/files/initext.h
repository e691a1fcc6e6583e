#pragma once

#include <QVariantMap>

// The INI dialect of QSettings, which Qt can only read from and write to files that it opens itself.
// Values are strings, string lists and byte arrays. Numbers and booleans are stored as strings.
namespace retrylab {

/// Keys in a section are returned as "section/key". Lines without a key are ignored.
QVariantMap parseIni(const QString &text);
QString formatIni(const QVariantMap &values);

} // namespace retrylab
