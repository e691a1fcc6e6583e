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

/// The names of the {placeholders}, in order. Braces inside code are ignored.
QStringList placeholdersOf(const QString &markdown);

/// Renders CommonMark with tables. Raw HTML, images and links (with their addresses) become plain text, so an untrusted lesson
/// cannot load or run anything. `fill` returns a placeholder's plain text; without it, placeholders are left unchanged.
QString toHtml(const QString &markdown, const std::function<QString(const QString &)> &fill = {});

/// The text without markup, on one line.
QString toPlainText(const QString &markdown);

} // namespace retrylab
