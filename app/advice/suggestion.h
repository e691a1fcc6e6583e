#pragma once

#include "advice/fixes.h"
#include "guarantees/guarantee.h"

namespace retrylab {

/// What the button under a result runs. Real runs have shown that it does what its label says.
struct Suggestion
{
    enum class Kind {
        Fix,            ///< It removes the harm under the same fault.
        Counterexample, ///< The design fails under this fault.
        Traffic,        ///< All five guarantees hold.
    };

    Kind kind = Kind::Fix;
    Experiment experiment;
    QList<Fix::Change> changes = {};     ///< Of a fix.
    FaultClass fault = FaultClass::Kill; ///< Of a counterexample.
    bool isSameFaultClass = false;       ///< The run has survived another fault of that class.
    bool operator==(const Suggestion &) const = default;

    /// In the current language.
    QString label() const;
    QString toolTip() const;
    /// Names it as the source of temporary settings.
    QString origin() const;
};

/// `fix` is what a FixSearch has found for this run. `guarantees` count only if they are those of its design and settings.
std::optional<Suggestion> suggestionAfter(const Moment &end, const std::optional<Fix> &fix, const GuaranteeTable &guarantees);
/// Whether the user's controls can hold the suggestion without losing one of the `settings` that its label does not name.
bool keepsOtherSettings(const Suggestion &suggestion, Experiment settings);

} // namespace retrylab
