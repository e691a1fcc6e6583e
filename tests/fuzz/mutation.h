#pragma once

#include "fuzz/chance.h"

#include <QByteArray>
#include <QJsonObject>

namespace retrylab {

/// Bytes changed, dropped, doubled, or swapped for what readers of text stumble over.
QByteArray mutated(QByteArray bytes, Chance &chance);
/// The same for a database: no length changes but the file's, and numbers are swapped for their extremes.
QByteArray mutatedDatabase(QByteArray bytes, Chance &chance);
/// Changes tables, columns and values with SQL, and returns the statements.
QByteArray editDatabase(const QString &path, Chance &chance);
/// Still JSON, but for one value somewhere in it: the values are at fault then, and not the syntax.
QJsonObject mutated(QJsonObject json, Chance &chance);

} // namespace retrylab
