#pragma once

#include "model/history/commitanalysis.h"

#include <QJsonArray>

namespace retrylab {

/// The picture of a commit as a tree of elements, in the current language. An element is [tag, class, children…], and a child
/// is an element or a text.
QJsonArray commitElements(const CommitAnalysis &commit, int cut);
QByteArray htmlOfElements(const QJsonArray &element);

} // namespace retrylab
