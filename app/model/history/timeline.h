#pragma once

#include "model/history/moment.h"

namespace retrylab {

/// The events of a run, with the state after any number of them. It keeps a few snapshots, so that it need not fold from the
/// start each time. Not thread-safe.
class Timeline
{
public:
    /// Without `rewinds` it keeps no snapshots, and at() is slow.
    explicit Timeline(bool rewinds = true) : m_rewinds(rewinds) {}
    void start(const Experiment &experiment);
    void append(const Event &event);
    /// Another program may write without end. After kMostWatched of its changes in a row, the returned event is marked to be
    /// merged into the previous one.
    Event folded(Event event) const;
    /// Whether the newest events are a series of changes by another program.
    bool isBeingWritten() const;
    static constexpr qsizetype kMostWatched = 50;

    const QList<Event> &events() const { return m_events; }
    const Experiment &experiment() const { return m_experiment; }
    /// The state after the first `count` events.
    Moment at(qsizetype count) const;
    /// The timeline with only those events.
    Timeline until(qsizetype count) const;
    const Moment &latest() const { return m_latest; }

private:
    static constexpr qsizetype kFirstStride = 512;
    static constexpr qsizetype kMostKept = 8; ///< Must be even: at the limit, every second snapshot is dropped.

    bool m_rewinds;
    Experiment m_experiment;
    QList<Event> m_events;
    QList<Moment> m_kept; ///< After 0, m_stride, 2 * m_stride, … events.
    qsizetype m_stride = kFirstStride;
    Moment m_latest;
    mutable std::optional<std::pair<qsizetype, Moment>> m_rewound; ///< The last result of at(), which every panel asks for.
};

} // namespace retrylab
