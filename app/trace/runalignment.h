#pragma once

#include "model/history/timeline.h"

#include <array>

namespace retrylab {

/// Aligns two runs in columns and finds where they diverge. A column holds at most one event of each run, and only events for
/// which isShownInDiagram() is true.
///
/// In the common prefix, equal events share a column. After it, each run's lab time is measured from the divergence, and
/// the events are merged by time: nearly simultaneous ones share a column. The order within each run is preserved.
class RunAlignment
{
public:
    /// Events within this many milliseconds count as simultaneous. It exceeds disk jitter and is shorter than a real wait.
    static constexpr qint64 atOnce = 50;

    RunAlignment() = default;
    RunAlignment(const Recording &a, const Recording &b);

    /// "A" or "B".
    static QString nameOf(int run) { return run == 0 ? QStringLiteral("A") : QStringLiteral("B"); }

    const Timeline &run(int run) const { return m_sides[std::size_t(run)].run; }
    Recording recordingOf(int number) const { return {run(number).experiment(), {}, run(number).events()}; }
    int columnCount() const { return m_columnCount; }
    /// The column of each shown event of run 0 or 1.
    const QList<int> &columns(int run) const { return m_sides[std::size_t(run)].columns; }
    /// Null if the run has no event in this column.
    const Event *eventAt(int run, int column) const;
    /// The number of events of the run up to the end of the first columns.
    qsizetype eventsIn(int run, int columns) const;
    /// The run up to the end of the first columns.
    Timeline runIn(int run, int columns) const { return m_sides[std::size_t(run)].run.until(eventsIn(run, columns)); }

    /// The column of the first difference, if any. Process IDs, real times and the level of tracing detail are ignored.
    std::optional<int> divergence() const { return m_divergence; }
    /// The index of that event in a run, or -1 if it is not among the first columns.
    int firstDifferingEvent(int run, int columns) const
    {
        return m_divergence && *m_divergence < columns ? int(eventsIn(run, *m_divergence)) : -1;
    }
    /// A short description of a run's event at the divergence: "killed before COMMIT".
    QString divergenceLabel(int run) const;
    /// Describes the divergence, or says that there is none in the first columns.
    QString sentenceIn(int columns) const;

private:
    struct Side
    {
        Timeline run;
        QList<int> eventIndices; ///< Indices of the shown events.
        QList<int> columns;      ///< The column of each.
    };
    void assignColumns(int same);

    std::array<Side, 2> m_sides;
    int m_columnCount = 0;
    std::optional<int> m_divergence;
};

} // namespace retrylab
