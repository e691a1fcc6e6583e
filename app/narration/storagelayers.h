#pragma once

#include "model/events/event.h"

#include <array>

namespace retrylab {

class Moment;
class Timeline;

/// Where the rows of a run are: in a worker's memory, in the OS page cache, or on disk. It is derived from the run's file
/// operations, and its texts are in the current language.
///
/// "Page cache" means written and not yet synced. The OS may have written such data back already.
struct StorageLayers
{
    enum Level { Memory, PageCache, Disk };
    struct Item
    {
        enum class State {
            Normal,
            Uncommitted,
            AtRisk, ///< On disk, but a power cut can still undo it.
            Lost,
            Corrupt,
        };
        QString text;
        State state = State::Normal;
        bool isRow = true; ///< Otherwise it is about the journal, or something that a worker remembers.
        bool operator==(const Item &) const = default;
    };
    struct Layer
    {
        QString name;
        QString subtitle; ///< Which failures it survives, or that it was wiped.
        QList<Item> items = {};
        qint64 omittedRows = 0; ///< Older rows that are not among the items.
        bool isWiped = false;
        bool operator==(const Layer &) const = default;
    };

    QString title;
    std::array<Layer, 3> layers;
    QString writeText; ///< Between memory and the page cache.
    QString syncText;  ///< Between the page cache and the disk.
    bool isSyncMissing = false;
    QString note; ///< What the crash did. Empty without one.

    /// Everything as plain text, for screen readers.
    QString description() const;
    bool operator==(const StorageLayers &) const = default;
};

/// What the picture shows at the end of a run that has continued after a crash.
enum class FinalLayers {
    AtCrash, ///< For a picture that sums up the run.
    AtEnd,   ///< For an audience that has followed the run step by step.
};

/// The picture after count events; now is the state then. From a crash until the next step, it shows the moment of that crash.
StorageLayers storageLayersAt(const Timeline &timeline, qsizetype count, const Moment &now,
                              FinalLayers finalLayers = FinalLayers::AtCrash);

} // namespace retrylab
