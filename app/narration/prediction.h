#pragma once

#include "narration/headline.h"

#include <array>

namespace retrylab {

/// A prediction of the outcome, made after a crash by one person or by a show of hands.
struct Prediction
{
    CrashQuestion question;
    std::optional<int> said = {};  ///< 2 means two or more.
    std::array<int, 3> hands = {}; ///< For 0, 1, and two or more.

    bool isMade() const { return said || hands != std::array<int, 3>{}; }
    /// Compares one person's prediction with the current state, in the current language.
    QString beside(const Moment &now) const;
    /// The votes, with a check mark at the actual outcome. Empty if there was no vote.
    QString votes(const Moment &now) const;
    /// The label of answer 0, 1 or 2. The last is "2 or more".
    static QString choice(int place);

private:
    int correctAnswer(const Moment &now) const; ///< The index of the answer that is currently correct.
};

} // namespace retrylab
