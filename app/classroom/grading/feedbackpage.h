#pragma once

#include <QByteArray>

namespace retrylab {

struct Grade;

/// A self-contained HTML page for one student, in the current language. It has no scripts.
QByteArray feedbackPage(const Grade &grade);

/// Recognises the result of feedbackPage() by its first feedbackPageHeaderSize bytes.
bool isFeedbackPage(const QByteArray &content);
inline constexpr qsizetype feedbackPageHeaderSize = 64;

} // namespace retrylab
