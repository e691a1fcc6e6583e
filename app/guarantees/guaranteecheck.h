#pragma once

#include "guarantees/guarantee.h"

namespace retrylab {

/// One search of one design. It has only what can change the result, so equal checks have equal results.
struct GuaranteeCheck
{
    /// Drops the design's name and the settings that do not matter to this kind of check.
    static GuaranteeCheck of(CheckKind kind, Design design, GuaranteeSettings settings);

    CheckKind kind = CheckKind::Kills;
    Design design;
    GuaranteeSettings settings;
    bool operator==(const GuaranteeCheck &) const = default;
};
std::size_t qHash(const GuaranteeCheck &check, std::size_t seed = 0);

struct GuaranteeCheckResult
{
    int runs = 0;
    bool isComplete = true; ///< False if some planned run is missing, or has left an email unsent.
    bool isSampled = false;
    std::optional<Counterexample> failure = {};
    bool operator==(const GuaranteeCheckResult &) const = default;
};

} // namespace retrylab
