#pragma once

#include <QStringList>

namespace retrylab {

/// The arguments of `run` or `page`, where the first positional argument decides which options are valid.
struct Subcommand
{
    QString name;            ///< The first positional argument; empty if there is none.
    QStringList rest;        ///< All other arguments in their order, starting with the program.
    QStringList pageOptions; ///< The part of rest that `page` parses itself: the program, -o and --help.
    QStringList forwarded;   ///< The remaining part, which `page` passes on unchanged.

    /// An option's value is never mistaken for the name or for another option.
    static Subcommand split(const QStringList &arguments);
};

} // namespace retrylab
