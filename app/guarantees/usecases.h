#pragma once

#include "model/design/design.h"

namespace retrylab {

/// An answer to "Which design should I use?".
struct UseCase
{
    QString title;
    QList<Design> designs; ///< The recommended design, then its alternatives.
    QString caution;       ///< What the recommended design still requires or risks.
};

/// In the current language.
QList<UseCase> useCases();

} // namespace retrylab
