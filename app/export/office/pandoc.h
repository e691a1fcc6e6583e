#pragma once

#include "export/office/referencedocument.h"
#include "support/files/atomicwrite.h"

namespace retrylab {

/// The path of the program. The error says how to install it, if it is missing or too old.
Result<QString> findPandoc();

/// Converts Markdown in a temporary folder. It refers to its pictures by file name only. Blocks until Pandoc has ended.
Result<QByteArray> convertWithPandoc(const QString &program, OfficeFormat format, const QString &markdown,
                                     const QList<OutputFile> &pictures);

} // namespace retrylab
