#pragma once

#include "model/experiment/experiment.h"

namespace retrylab {

/// For how long completion records are kept, and for how long clients may retry. Seconds of the lab clock.
struct Retention
{
    /// What becomes of a request whose record may be gone.
    enum class Policy {
        TakeAsNew, ///< It is done again.
        Refuse,    ///< EXPIRED, by its age: the request carries when it was first sent.
    };
    qint64 keepSeconds = 3600;
    qint64 windowSeconds = 24 * 3600;
    Policy policy = Policy::TakeAsNew;

    static constexpr qint64 longestSeconds = Design::longestAgeSeconds;
    /// How long retries are allowed after the records have gone. Where both periods are equal, only the very last moment.
    qint64 dangerSeconds() const { return qMax<qint64>(0, windowSeconds - keepSeconds); }
    /// Every retry that is allowed finds its record. One that comes when the period is over does not.
    bool coversAllRetries() const { return keepSeconds > windowSeconds; }
    bool operator==(const Retention &) const = default;
};

/// Why these periods cannot be; nothing if they can.
std::optional<Error> problemOf(const Retention &retention);

/// A client whose first try is done and committed, but never answered, since the worker dies; and which asks again so many
/// seconds after it had asked first. Only base's settings are used.
Experiment retentionExperiment(const Experiment &base, const Retention &retention, qint64 retryAfterSeconds);

} // namespace retrylab
