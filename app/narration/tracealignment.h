#pragma once

#include "history/moment.h"

#include <array>

namespace retrylab {

/// Two runs on one clock, and where they part: columns from left to right, each with one event of each run at the most. Those are
/// the events that have a place of their own, see isShownInDiagram().
///
/// Up to the first difference the same events share a column. From there on each run's lab clock counts anew, and what happens at
/// about the same time shares a column; else what happens earlier stands further left. Within a run the order is always its own.
class TraceAlignment
{
public:
    /// Steps that take as long on one disk take so much longer on another, in milliseconds. Who waits does so for longer.
    static constexpr qint64 atOnce = 50;

    TraceAlignment() = default;
    TraceAlignment(const Recording &a, const Recording &b);

    /// What the runs are called: "A", "B".
    static QString nameOf(int run) { return run == 0 ? QStringLiteral("A") : QStringLiteral("B"); }

    const Timeline &run(int run) const { return m_sides[std::size_t(run)].run; }
    Recording recordingOf(int number) const { return {run(number).experiment(), {}, run(number).events()}; }
    int columnCount() const { return m_columnCount; }
    /// Of each event of a run (0 or 1) that has one.
    const QList<int> &columns(int run) const { return m_sides[std::size_t(run)].columns; }
    /// Null: the run has none in this column.
    const Event *eventAt(int run, int column) const;
    /// So many events of a run have happened when the first so many columns are over.
    qsizetype eventsIn(int run, int columns) const;
    /// The run as it was then.
    Timeline runIn(int run, int columns) const { return m_sides[std::size_t(run)].run.until(eventsIn(run, columns)); }

    /// The column of the first difference; nothing if they are the same in every step. Process numbers and real times are no
    /// difference, and neither is how closely somebody watched.
    std::optional<int> divergence() const { return m_divergence; }
    /// What a run does there, in a few words of the present language: "killed before COMMIT".
    QString divergenceLabel(int run) const;
    /// Where they part, or that they have not yet: as much as is known when the first so many columns are over.
    QString sentenceIn(int columns) const;

private:
    struct Side
    {
        Timeline run;
        QList<int> places;  ///< Numbers of the events that have a column,
        QList<int> columns; ///< and which.
    };
    void share(int same);

    std::array<Side, 2> m_sides;
    int m_columnCount = 0;
    std::optional<int> m_divergence;
};

} // namespace retrylab
