#pragma once

#include "views/timeline/sequence.h"

#include <QHash>

namespace retrylab {

/// Assigns the participants of a sequence diagram to lanes. A replacement worker takes over the lane of a dead one.
class SequenceLanes
{
public:
    /// `marks` are the indices of the marks that the diagram shows.
    SequenceLanes(const SequenceSource &source, const QList<int> &marks, const SceneOptions &options);

    const QList<Sequence::Lane> &lanes() const { return m_lanes; }
    int ofClient(int client) const { return m_laneOfClient.value(client); }
    int ofHandling(int handling) const { return m_laneOfHandling.value(handling); }
    int firstWorker() const { return int(m_laneOfClient.size()); }
    int database() const { return m_database; }
    int service() const { return int(m_lanes.size()) - 1; }

private:
    void addWorkers(const TimelineModel &model, const QList<int> &handlings, bool areRelays, bool isExpected);

    QList<Sequence::Lane> m_lanes;
    QHash<int, int> m_laneOfClient, m_laneOfHandling;
    int m_database = 0;
    bool m_showsProcessIds;
    std::optional<qsizetype> m_revealed; ///< See Sequence::revealed.
};

} // namespace retrylab
