#pragma once

#include "model/design/verdict.h"
#include "model/experiment/experiment.h"

#include <array>

namespace retrylab {

/// The requirements that determine which design to recommend.
struct Requirements
{
    bool isOutside = false;    ///< The effect is external to the database, such as an email or a payment.
    bool deduplicates = false; ///< The external service deduplicates calls by key.
    bool isLate = false;       ///< Clients may retry after the record has expired.
    bool operator==(const Requirements &) const = default;
};
const Design &designFor(const Requirements &needs);
/// Risks that the recommended design does not cover, in the current language.
QStringList cautionsFor(const Requirements &needs);

/// A question about one requirement. Each answer comes with an experiment that tests it.
struct RequirementQuestion
{
    struct Answer
    {
        QString text;
        QString doubt;
        Experiment against;
        Verdict end = Verdict::Once; ///< The expected verdict of that experiment.
    };
    bool Requirements::*about = nullptr;
    QString text;
    std::array<Answer, 2> answers; ///< No and yes.
};
/// In the current language.
QList<RequirementQuestion> requirementQuestions();

} // namespace retrylab
