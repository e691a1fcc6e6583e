#pragma once

#include "design/verdict.h"
#include "experiment/experiment.h"

#include <array>

namespace retrylab {

/// What decides which design to use.
struct Requirements
{
    bool isOutside = false;    ///< The effect is elsewhere than the records: a mail, a payment.
    bool deduplicates = false; ///< Whoever is asked there does nothing twice for a number that it knows.
    bool isLate = false;       ///< Clients may ask again after the record was deleted.
    bool operator==(const Requirements &) const = default;
};
const Design &designFor(const Requirements &needs);
/// What that design alone does not settle, in the present language.
QStringList cautionsFor(const Requirements &needs);

/// A question that leads there. Each answer can be doubted, and then there is a run that tells.
struct RequirementQuestion
{
    struct Answer
    {
        QString text;
        QString doubt;
        Experiment against;
        Verdict end = Verdict::Once; ///< What that run comes to.
    };
    bool Requirements::*about = nullptr;
    QString text;
    std::array<Answer, 2> answers; ///< No and yes.
};
/// In the present language.
QList<RequirementQuestion> requirementQuestions();

} // namespace retrylab
