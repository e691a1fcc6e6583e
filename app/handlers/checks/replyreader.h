#pragma once

#include "model/design/request.h"

#include <QByteArray>
#include <QStringList>

#include <optional>

namespace retrylab {

/// A line of output that parses as a reply. Colours, a label and surrounding punctuation are ignored, as in "result: ('NEW', 1)".
struct ProgramAnswer
{
    Reply reply;
    qsizetype end = 0; ///< The byte offset just past the reply in the output.
    QString form = {}; ///< What precedes the reply on its line, without digits.
};

/// Finds a program's reply: the last line that parses as one. A run that is cut short may end in a debugging line that also
/// does, so the reader learns from one complete run which lines to ignore.
class ReplyReader
{
public:
    ReplyReader() = default;
    /// The first `bytesBeforeFileUse` bytes were printed before the program touched the database.
    ReplyReader(const QByteArray &completeOutput, qsizetype bytesBeforeFileUse);

    std::optional<ProgramAnswer> read(const QByteArray &output) const;

private:
    QStringList m_ignoredForms;
    QList<ProgramAnswer> m_preamble; ///< Lines in the form of the reply that come before it, such as a demonstration's.
};

} // namespace retrylab
