#pragma once

#include "support/base/error.h"

#include <QByteArray>
#include <QRect>

namespace retrylab {

enum class OfficeFormat { PowerPoint, Word };

// The places on a slide, in pixels of 1280 by 720.
inline constexpr QRect slideTitleArea{48, 10, 1184, 74};
inline constexpr QRect slideBodyArea{48, 92, 1184, 612}; ///< For a text or a picture that is alone.
inline constexpr QRect slideCaptionArea{48, 86, 1184, 156};
inline constexpr QRect slidePictureArea{48, 244, 1184, 464}; ///< Below the caption.

/// Gives Pandoc's own reference document the look of the PDF. Starting from that of the installed version keeps it valid for it.
Result<QByteArray> restyledReference(OfficeFormat format, const QByteArray &original);
/// LibreOffice keeps a table on the page of the next paragraph only if its cells say so themselves, not just their style.
Result<QByteArray> withTablesKept(const QByteArray &wordFile);

} // namespace retrylab
