#pragma once

#include <QDateTime>
#include <QString>

namespace retrylab {

/// The first answer to a question, and what the run showed then.
struct AnswerRecord
{
    QString answer; ///< Empty if the run was started without a prediction.
    QString found;
    bool right = false;
    int hints = 0; ///< The number viewed before answering.
    QDateTime at;  ///< In UTC.
    /// False for a written answer, which no run grades.
    bool isScored() const { return !found.isEmpty(); }
    bool operator==(const AnswerRecord &) const = default;
};

} // namespace retrylab
