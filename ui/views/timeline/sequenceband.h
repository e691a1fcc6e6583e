#pragma once

#include "views/timeline/sequencelayout.h"

namespace retrylab {

/// One band of a sequence diagram while it is being filled. It consists of tracks: each lane, and the gap above each lane,
/// which holds labels. A track is filled from left to right, so one cursor for each is enough to prevent overlaps.
class SequenceBand
{
public:
    /// The horizontal extent of a placed item.
    struct Extent
    {
        qreal left = 0;
        qreal right = 0;
    };

    SequenceBand(const Sequence &sequence, const SceneFont &font, const SequenceFrame &frame, qreal top);

    /// Adds the item's shapes.
    Extent place(const Sequence::Item &item, QList<SceneShape> &shapes);

    qreal top() const { return m_edges.constFirst(); }
    qreal bottom() const { return m_edges.constLast(); }
    qreal laneY(int lane) const { return trackY(laneTrack(lane)); }
    qreal laneHeight(int lane) const { return m_edges[laneTrack(lane) + 1] - m_edges[laneTrack(lane)]; }
    qreal now() const { return m_now; }
    qreal usedWidth() const;

private:
    static int gapAbove(int lane) { return 2 * lane; }
    static int laneTrack(int lane) { return 2 * lane + 1; }
    qreal em() const { return m_font->em(); }
    qreal trackY(int track) const { return (m_edges[track] + m_edges[track + 1]) / 2; }
    /// The first x that is free in all tracks from one to the other.
    qreal freeIn(int from, int to) const;
    void reserve(int from, int to, qreal x);
    void addLabel(int track, qreal left, const QString &text, Tone tone, const ShapeSource &source, QList<SceneShape> &shapes);
    /// Labels something that occupies `beside`, on its left if that is preferred and has room.
    void addLabelBeside(int track, Extent beside, bool prefersLeft, const QString &text, Tone tone, const ShapeSource &source,
                        QList<SceneShape> &shapes);
    QRectF addBox(int lane, qreal left, const QString &text, Tone tone, const ShapeSource &source, QList<SceneShape> &shapes);
    Extent placeStep(const Sequence::Item &item, QList<SceneShape> &shapes);
    Extent placeMessage(const Sequence::Item &item, QList<SceneShape> &shapes);
    Extent placeLostMessage(const Sequence::Item &item, QList<SceneShape> &shapes);
    Extent placeSymbol(const Sequence::Item &item, QList<SceneShape> &shapes);
    Extent placeState(const Sequence::Item &item, QList<SceneShape> &shapes);
    Extent placeTimeJump(const Sequence::Item &item, QList<SceneShape> &shapes);
    Extent placeLine(const Sequence::Item &item, QList<SceneShape> &shapes);

    const Sequence *m_sequence;
    const SceneFont *m_font;
    qreal m_divergenceX;
    QList<qreal> m_edges; ///< The top of each track, and the bottom of the last.
    QList<qreal> m_free;  ///< The first free x of each track.
    qreal m_now;          ///< The next item starts here or later.
    qreal m_stateEnd = 0; ///< The right edge of the last box that shows a state.
};

} // namespace retrylab
