#pragma once

#include <QStringList>

#include <functional>

namespace retrylab {

/// Levels of quotes, lists and emphasis inside each other.
inline constexpr int maxMarkdownNesting = 20;
/// Characters of HTML for one lesson text. Tables and link references can expand to far more than their source.
inline constexpr qsizetype maxMarkdownHtml = 1'000'000;

/// Describes the limit that the parts of a lesson text exceed; empty if none. toHtml() stops at these limits.
QString exceededMarkdownLimit(const QStringList &parts);

/// The names in braces, in order. Braces in code are no placeholders.
QStringList placeholdersOf(const QString &markdown);

/// HTML of CommonMark with tables. HTML and pictures in it are text, so that a lesson from elsewhere can load and run nothing;
/// a link is its text and its address. fill gives the plain text for a placeholder; none: it stays as it is.
QString toHtml(const QString &markdown, const std::function<QString(const QString &)> &fill = {});

/// Its words in one line.
QString toPlainText(const QString &markdown);

} // namespace retrylab
