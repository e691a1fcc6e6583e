#pragma once

// The words of the picture of a commit, in the current language. The window, figures and web pages all draw these.
#include "model/history/commitanalysis.h"
#include "narration/headline.h"

namespace retrylab {

/// The pages of the database and of its journal or WAL at one cut.
struct CommitScene
{
    enum class Look { Blank, Old, New, Maybe, Damaged };
    struct Tile
    {
        QString name = {}, word = {}; ///< Empty if it is blank.
        Look look = Look::Blank;
    };
    struct File
    {
        QString name;
        QList<Tile> tiles = {};
        QString note = {};
        VerdictTone noteTone = VerdictTone::Neutral;
        bool mayNotExist = false;
    };
    struct Layer
    {
        QString title, note;
        std::array<File, 2> files;
    };

    Layer cache, disk;
    QString legend;

    /// Everything but the legend, for screen readers.
    QString description() const;
};

/// With an outcome of that cut, the disk is its example. With -1, it has what all outcomes have in common.
CommitScene commitScene(const CommitAnalysis &commit, int cut, int outcome = -1);

} // namespace retrylab
