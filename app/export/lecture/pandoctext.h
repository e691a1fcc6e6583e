#pragma once

// The parts of a lecture in Pandoc's Markdown.

#include "export/lecture/slideanswer.h"

namespace retrylab {

/// One line that Pandoc reads as plain text. It has more markup than CommonMark: maths, citations, attributes, dashes, quotes,
/// ellipses and lists that start with a letter.
QString plainLine(const QString &text);
/// Each line becomes a paragraph, or an item if it starts with a hyphen.
QString paragraphsOf(const QString &text);
QString pipeTable(const QStringList &titles, const QList<QStringList> &rows);
/// The metadata at the start of the document, from the title slide if there is one.
QString titleBlock(const QList<SavedRun> &runs);
/// `index` counts from 0.
QString stepHeading(qsizetype index, const QString &title);
/// The question in bold.
QString questionOf(const CrashQuestion &question);
/// `isNarrow` breaks the line for half a slide.
QString choiceLinesOf(const CrashQuestion &question, bool isNarrow);
/// The question again, and its options with the right one in bold. Empty without a question.
QString markedOptionsOf(const SlideAnswer &answer);

} // namespace retrylab
