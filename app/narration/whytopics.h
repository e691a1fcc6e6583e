#pragma once

#include "model/events/cause.h"

// The fixed texts of explanations, in the current language.
namespace retrylab {

struct Experiment;

struct WhyTopic
{
    QString title;
    QString paragraph;
    QString lesson = {}; ///< The ID of a built-in lesson.
};

/// A general rule, which says nothing about the run. Empty for a kind that is never stated.
WhyTopic topicOfCause(const Cause &cause, const Experiment &experiment);
/// For an outcome without harm, or with harm that has no tested cause.
WhyTopic topicOfOutcome(const Judgement &judgement);

} // namespace retrylab
