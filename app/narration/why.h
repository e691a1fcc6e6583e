#pragma once

#include "model/history/moment.h"

namespace retrylab {

/// The explanation of an outcome, in the current language: what the request's attempts did, and then a general rule for each
/// tested cause, or one about the kind of outcome.
struct Why
{
    QString title;
    QStringList paragraphs;                ///< Plain text.
    QString note;                          ///< What the experiment does not show.
    QString lesson = {};                   ///< The ID of the built-in lesson that teaches it; may be empty.
    std::optional<Judgement> verdict = {}; ///< Of the chosen request, or else of the run. None while it is under way.
    int request = -1;                      ///< The request that is explained, by its number in the assessment.

    bool operator==(const Why &) const = default;
};

/// Explains one request, by its number in the assessment. With -1, it explains the run by its keyRequest().
Why explain(const Moment &moment, int request = -1);

/// The request with the most notable state, preferably the first that a crash hit. -1 if none has been sent.
int keyRequest(const Moment &moment);

} // namespace retrylab
