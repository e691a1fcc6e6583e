#pragma once

#include "narration/headline.h"

#include <array>

namespace retrylab {

inline constexpr int maxChoices = 5;

/// The labels of the choices, in the current language. If the question has an answer, exactly one is correct.
QStringList choicesOf(const CrashQuestion &question);
/// The key that chooses an option. A count is answered by its digit, and other options are numbered from 1.
QChar choiceKey(const CrashQuestion &question, int place);
/// Names what was asked for, before its answer: "Last reply:".
QString answerLabel(const CrashQuestion &question);
/// The index of the choice that is correct in this state, or -1 for a vote.
int correctChoice(const CrashQuestion &question, const Moment &now);
/// The exact answer, such as "3" where the choice is "2 or more".
QString resultText(const CrashQuestion &question, const Moment &now);

/// A prediction of the outcome, made by one person or by a show of hands.
struct Prediction
{
    CrashQuestion question;
    std::optional<int> said = {};           ///< An index into choicesOf().
    std::array<int, maxChoices> hands = {}; ///< The votes for each choice.

    bool hasVotes() const { return hands != decltype(hands)(); }
    bool isMade() const { return said || hasVotes(); }
    /// Compares one person's prediction with the current state, in the current language.
    QString beside(const Moment &now) const;
    /// The votes, with a check mark at the actual outcome. Empty if there was no vote.
    QString votes(const Moment &now) const;
    /// beside() and votes(), or just the right choice if the question was skipped.
    QString feedback(const Moment &now) const;
};

} // namespace retrylab
