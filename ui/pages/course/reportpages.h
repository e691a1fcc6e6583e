#pragma once

class QPdfWriter;
class QTextDocument;

namespace retrylab {

/// Prints numbered pages. A section that would cross a page break starts on a new page, unless it is longer than one.
void printReportPages(QTextDocument &document, QPdfWriter &writer);

} // namespace retrylab
