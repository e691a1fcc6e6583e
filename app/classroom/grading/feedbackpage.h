#pragma once

#include <QByteArray>
#include <QString>

namespace retrylab {

struct GradeRecord;

/// A self-contained HTML page for one student, in the current language. It has no scripts.
QByteArray feedbackPage(const GradeRecord &record);

/// Recognises the result of feedbackPage() by its first feedbackPageHeaderSize bytes.
bool isFeedbackPage(const QByteArray &content);
/// The platform's ID of the student, from the same bytes. Empty if the page has none.
QString studentIdIn(const QByteArray &page);
inline constexpr qsizetype feedbackPageHeaderSize = 1024;

} // namespace retrylab
