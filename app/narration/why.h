#pragma once

#include "model/history/moment.h"

namespace retrylab {

/// A titled explanation, in the current language.
struct Why
{
    QString title;
    QStringList paragraphs;                ///< Plain text.
    QString note = {};                     ///< What the experiment does not show.
    std::optional<Judgement> verdict = {}; ///< Of the chosen request, or else of the run. None while it is under way.
    int request = -1;                      ///< The request that is explained, by its number in the assessment.

    bool operator==(const Why &) const = default;
};

/// The account of what the attempts of one request did, by its number in the assessment or, with -1, of keyRequest(). It has no
/// paragraph until the request has its result. If no event explains that, it has the headline.
Why explain(const Moment &moment, int request = -1);

} // namespace retrylab
