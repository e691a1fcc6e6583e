#pragma once

#include "export/runfile/runfile.h"

#include <functional>

// The entries of a slide's drop-down fields, in the current language.
namespace retrylab {

struct SlideChoice
{
    QString text;
    bool isCurrent = false;
    std::function<void(SavedRun &)> apply;
};

QList<SlideChoice> questionChoices(const SavedRun &slide);
QList<SlideChoice> momentChoices(const SavedRun &slide);
QList<SlideChoice> pictureChoices(const SavedRun &slide);
/// No other run, the one that the slide has, and that of each other slide. `titleAt` names the slide in a row.
QList<SlideChoice> comparisonChoices(const QList<SavedRun> &slides, int row, const std::function<QString(int)> &titleAt);

/// A slide without options of its own first gets those that it has by default.
SlideOptions &ownOptions(SavedRun &slide);

} // namespace retrylab
