#pragma once

#include "model/design/verdict.h"
#include "model/experiment/experiment.h"

#include <array>

namespace retrylab {

/// The five faults of the chapter, in the order of the columns.
enum class FaultClass { Kill, Race, ReusedId, PowerCut, Expiry };
inline constexpr std::array kFaultClasses{FaultClass::Kill, FaultClass::Race, FaultClass::ReusedId, FaultClass::PowerCut,
                                          FaultClass::Expiry};
/// The CSV column: "kill", "reused_id".
QString faultClassId(FaultClass fault);

/// The searches from which guarantees are composed, cheapest first.
enum class CheckKind {
    Expiry,
    Reuse,
    Kills,
    RelayRace,
    WorkerRace,
    DelayedValue,
    ReuseAfterKill,
    PowerCuts,
    KillsInRelayRace,
    KillsInWorkerRace,
};

/// The settings on which a guarantee can depend, besides the design.
struct GuaranteeSettings
{
    Journal journal = FileSettings().journal;
    Synchronous synchronous = FileSettings().synchronous;
    bool receiverDeduplicates = false;

    static GuaranteeSettings of(const Experiment &experiment);
    void applyTo(Experiment &experiment) const;
    bool operator==(const GuaranteeSettings &) const = default;
};

/// A run that a search has seen fail. It ends the same way whenever it starts from empty tables.
struct Counterexample
{
    Experiment experiment;
    Judgement harm; ///< With Qualifier::Unanswered if the only failure is that a client never gets its result.
    bool operator==(const Counterexample &) const = default;
};

/// What is known about one design under one class of faults.
struct Guarantee
{
    enum class State { Pending, Holds, Fails, Incomplete };

    State state = State::Pending;
    QList<CheckKind> checks = {}; ///< Those that have run. If it fails, the last one found the counterexample.
    int runs = 0;
    bool isSampled = false; ///< Some power cut had more disk states than were tested.
    std::optional<Counterexample> failure = {};
    std::optional<GuaranteeSettings> cure = {}; ///< The nearest settings under which the same search holds.
    QString problem = {};                       ///< Why the search could not run, if that left it incomplete.
    bool operator==(const Guarantee &) const = default;
};
/// "holds", "fails", "incomplete", or "pending" while the search is running.
QString guaranteeStateId(Guarantee::State state);

struct DesignGuarantees
{
    Design design;
    std::array<Guarantee, kFaultClasses.size()> cells = {};
    std::optional<bool> receiverDeduplicates = {}; ///< Replaces the table's setting, if the design has a row for each value.

    const Guarantee &under(FaultClass fault) const { return cells[std::size_t(fault)]; }
    bool operator==(const DesignGuarantees &) const = default;
};

struct GuaranteeTable
{
    GuaranteeSettings settings;
    QList<DesignGuarantees> rows = {};

    /// A table in which every cell is pending.
    static GuaranteeTable of(const QList<Design> &designs, const GuaranteeSettings &settings);
    /// The same, but a design with an outbox has two rows: first without a receiver that deduplicates, then with one.
    static GuaranteeTable withBothReceivers(const QList<Design> &designs, const GuaranteeSettings &settings);
    GuaranteeSettings settingsOf(const DesignGuarantees &row) const;
    /// Whether it has the same designs and receivers in the same order.
    bool hasSameRows(const GuaranteeTable &other) const;
    bool operator==(const GuaranteeTable &) const = default;
};

/// The designs that the chapter discusses, each faulty one before its fix.
QList<Design> chapterDesigns();
/// The pending table of the supplied lecture and the course. At EXTRA, a failure is the design's and not the level's.
GuaranteeTable chapterTable();

} // namespace retrylab
