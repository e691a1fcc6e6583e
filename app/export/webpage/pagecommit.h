#pragma once

#include "model/history/commitanalysis.h"

#include <QJsonArray>

namespace retrylab {

/// A tree of elements for each of commitFrames(), in the current language. An element is [tag, class, children…], and a child
/// is an element or a text.
QJsonArray commitFrameElements(const CommitAnalysis &commit, const CommitCut &cut);
QByteArray htmlOfElements(const QJsonArray &element);

} // namespace retrylab
