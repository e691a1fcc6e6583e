#pragma once

#include <optional>

namespace retrylab {

/// Where a fault happens: a kill point, or nowhere by default. Steps and file operations count from 0. The index after the
/// last step is the end of the request. A factory that gets no step returns nowhere.
class FaultPlace
{
public:
    using Index = std::optional<int>;

    static FaultPlace beforeStep(Index step) { return insideStep(step, {}); }
    /// Before a file operation of the step; without one, before the step.
    static FaultPlace insideStep(Index step, Index fileOp)
    {
        FaultPlace place;
        place.m_step = step;
        place.m_fileOp = step ? fileOp : Index();
        return place;
    }
    static FaultPlace beforeRelayStep(Index step) { return FaultPlace().withRelayStep(step); }
    /// Only for traffic: each targeted attempt and relay round gets its own kill point.  See KillPointDeck.
    static FaultPlace anywhere()
    {
        FaultPlace place;
        place.m_isAnywhere = true;
        return place;
    }
    /// Keeps the worker's kill point and replaces the relay's. Lessons and stored runs can have both.
    FaultPlace withRelayStep(Index step) const
    {
        FaultPlace place = insideStep(m_step, m_fileOp);
        place.m_relayStep = step;
        return place;
    }

    /// The step of the design before which, or inside which, the worker dies.
    Index step() const { return m_step; }
    /// Set only if the worker dies inside step().
    Index fileOp() const { return m_fileOp; }
    Index relayStep() const { return m_relayStep; }

    bool isAnywhere() const { return m_isAnywhere; }
    explicit operator bool() const { return m_step || m_relayStep || m_isAnywhere; }
    bool operator==(const FaultPlace &) const = default;

private:
    Index m_step;
    Index m_fileOp;
    Index m_relayStep;
    bool m_isAnywhere = false;
};

/// The attempts that a fault hits when they reach its place. See Experiment::isTargeted().
struct FaultTarget
{
    enum class Kind {
        FirstAttempts,
        OneRequest,        ///< The first attempt of `request`.
        Share,             ///< Any attempt, with a probability of `perMillion`. The seed decides which.
        FirstOfEachClient, ///< Only in runs that were saved by version 1.3 or earlier.
    };
    static constexpr int million = 1'000'000;

    Kind kind = Kind::FirstAttempts;
    int request = 1; ///< From 1.
    int perMillion = million / 5;

    static FaultTarget onlyRequest(int number) { return {.kind = Kind::OneRequest, .request = number}; }
    static FaultTarget share(int parts) { return {.kind = Kind::Share, .perMillion = parts}; }
    bool operator==(const FaultTarget &) const = default;
};

/// The crash or the lost reply that an experiment injects.
struct Fault
{
    enum class Kind {
        Kill,    ///< Kills the worker of each targeted request that reaches the place.
        PowerCut ///< Happens once, when the first of them reaches it: every worker dies, and unsynced writes may be lost.
    };

    Kind kind = Kind::Kill; ///< Also applies to manual and scheduled kills, so it matters even without a place.
    FaultPlace place = {};
    FaultTarget target = {};
    /// The network drops the replies to the targeted attempts. See Experiment::losesReplyTo().
    bool losesReply = false;
    /// A kill after the last step also loses the reply, if the client has an attempt left. Only in runs that were saved by
    /// version 1.3 or earlier.
    bool killLosesReply = false;

    static Fault lostReply(const FaultTarget &target = {}) { return {.target = target, .losesReply = true}; }
    /// The same kind and target, with a crash at this place as the only fault.
    Fault crashAt(const FaultPlace &other) const { return {kind, other, target}; }

    bool isSet() const { return place || losesReply; }
    bool cutsPower() const { return kind == Kind::PowerCut; }
    void setCutsPower(bool cuts) { kind = cuts ? Kind::PowerCut : Kind::Kill; }
    FaultPlace::Index stepFor(bool isRelay) const { return isRelay ? place.relayStep() : place.step(); }
    bool operator==(const Fault &) const = default;
};

} // namespace retrylab
