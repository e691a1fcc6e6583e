#pragma once

#include <QByteArray>
#include <QList>

#include <optional>

namespace retrylab {

/// The streams of a PDF that begin like a JSON object, in file order; nullopt if together they exceed `limit` bytes.
/// Attachments are found by content because PDF writers encode, reorder and compress the dictionaries that name them.
/// An uncompressed stream may be followed by a few bytes of PDF syntax.
std::optional<QList<QByteArray>> pdfJsonAttachments(const QByteArray &pdf, qsizetype limit);

} // namespace retrylab
