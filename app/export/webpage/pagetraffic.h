#pragma once

#include "export/webpage/jsonpool.h"
#include "model/events/event.h"

#include <QJsonObject>

namespace retrylab {

struct RequestCell;

/// The cells of a run with several operations, for resources/webpage/traffic.js. They are the characters of encodeCells().
/// In a very long run, they are sampled at regular intervals, at its key moments and at `askedAt`.
///
///   before    the cells of the baseline, if there is one
///   frames    for each change: [number of events, {request: its new cell}, legend, captions]; a caption is
///             [title, settings, result, totals, tone], and the baseline's comes first. Only traffic has captions
///   looks     for each cell: [sign, CSS class, name, name in the legend]
///   note      shown after the legend
///   times     if the runs are about retry timing: {lastMs, end, runs: [[first attempts], [retries]]…}
QJsonObject pageTraffic(const Recording &run, qsizetype askedAt, JsonPool<QString> &texts);

QString cssClassOf(const RequestCell &cell);
/// The text that follows the legend.
QString trafficGridNote();

} // namespace retrylab
