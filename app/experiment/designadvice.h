#pragma once

#include "design/verdict.h"
#include "experiment/experiment.h"

#include <array>

namespace retrylab {

/// What decides which design to use.
struct Needs
{
    bool isOutside = false;    ///< The effect is elsewhere than the records: a mail, a payment.
    bool knowsNumbers = false; ///< Whoever is asked there does nothing twice for a number that it knows.
    bool isLate = false;       ///< Clients may ask again after the record was deleted.
    bool operator==(const Needs &) const = default;
};
const Design &designFor(const Needs &needs);
/// What that design alone does not settle, in the present language.
QStringList cautionsFor(const Needs &needs);

/// A question that leads there. Each answer can be doubted, and then there is a run that tells.
struct NeedsQuestion
{
    struct Answer
    {
        QString text;
        QString doubt;
        Experiment against;
        Verdict end = Verdict::Once; ///< What that run comes to.
    };
    bool Needs::*about = nullptr;
    QString text;
    std::array<Answer, 2> answers; ///< No and yes.
};
/// In the present language.
QList<NeedsQuestion> needsQuestions();

} // namespace retrylab
