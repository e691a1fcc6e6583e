#pragma once

#include <QByteArrayView>

#include <array>

namespace retrylab {

/// Counts taken from JSON text without parsing it. QJsonDocument has no size limits, and needs up to 100 bytes for a value.
struct JsonSize
{
    qsizetype values = 0;
    /// The entries of the selected arrays at each depth; the document is depth 1. An empty array counts as one entry.
    std::array<qsizetype, 8> entriesAtDepth{};

    /// Stops counting once there are more than maxValues. `keyAtDepth` selects the arrays by their keys.
    static JsonSize of(QByteArrayView json, qsizetype maxValues, const std::array<QByteArrayView, 8> &keyAtDepth = {});
};

} // namespace retrylab
