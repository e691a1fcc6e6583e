#pragma once

#include "support/base/error.h"

#include <QByteArray>
#include <QRect>

namespace retrylab {

enum class OfficeFormat { PowerPoint, Word };

// The places on a slide, in pixels of 1280 by 720.
inline constexpr QRect slideTitleArea{48, 12, 1184, 86};  ///< Two lines.
inline constexpr QRect slideBodyArea{48, 104, 1184, 604}; ///< For a text or a picture that is alone.
inline constexpr QRect slideCaptionArea{48, 100, 1184, 152};
inline constexpr QRect slidePictureArea{48, 254, 1184, 456}; ///< Below the caption.

/// Gives Pandoc's own reference document the look of the PDF. Starting from that of the installed version keeps it valid for it.
Result<QByteArray> restyledReference(OfficeFormat format, const QByteArray &original);
/// Corrects Pandoc's output. The result has no dates, so the same lecture gives the same bytes.
Result<QByteArray> finishedDocument(OfficeFormat format, const QByteArray &converted);

} // namespace retrylab
