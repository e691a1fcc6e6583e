#pragma once

#include <QString>

#include <limits>

namespace retrylab {

/// One line of text as LaTeX that needs no package, except kotex for Hangul. A word wider than `room` may break anywhere.
QString latexText(const QString &plain, double room = std::numeric_limits<double>::max());

/// Upper bounds in LaTeX's default font, in units of its size.
double latexWidth(const QString &plain);
double widestLatexWord(const QString &plain);

} // namespace retrylab
