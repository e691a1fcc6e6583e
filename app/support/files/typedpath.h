#pragma once

#include <QString>

namespace retrylab {

/// Makes a typed path absolute. Expands a leading "~", which a shell does not do in --keep=~/lab.
QString pathFromText(const QString &typed);

/// Quotes a command-line argument for the shell, if necessary.
QString shellWord(const QString &word);

} // namespace retrylab
