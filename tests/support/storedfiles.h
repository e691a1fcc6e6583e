#pragma once

#include "model/events/event.h"

#include <QJsonObject>

// Helpers for tests that read, edit and write the app's files without using its own readers and writers.
namespace retrylab::stored {

QByteArray read(const QString &path);
/// Returns the path.
QString write(const QString &path, const QByteArray &bytes);

/// A version 1 run file with this JSON, and the reverse.
QByteArray packRuns(const QByteArray &json);
QJsonObject unpackRuns(const QByteArray &file);

/// Real runs with kills, a relay, services, a second design and message faults.
QList<Recording> sampleRuns();

} // namespace retrylab::stored
