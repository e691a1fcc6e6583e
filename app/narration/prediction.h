#pragma once

#include "narration/headline.h"

#include <array>

namespace retrylab {

/// What was said at a death about its end, by one person or by a class that put its hands up.
struct Prediction
{
    CrashQuestion question;
    std::optional<int> said = {};  ///< 2 stands for two or more.
    std::array<int, 3> hands = {}; ///< For 0, 1, and two or more.

    bool isMade() const { return said || hands != std::array<int, 3>{}; }
    /// What one person said, before what the run says now; in the present language.
    QString beside(const Moment &now) const;
    /// How a class voted, with a tick at what came; empty if it did not.
    QString votes(const Moment &now) const;
    /// "2 or more" is the last of the three.
    static QString choice(int place);

private:
    int placeOf(const Moment &now) const; ///< Of the answer that is right now, among the three.
};

} // namespace retrylab
