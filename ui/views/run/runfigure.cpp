#include "views/run/runfigure.h"

#include "model/history/timeline.h"
#include "views/timeline/timelineview.h"

namespace retrylab {

FigureContent figureContentOf(const TimelineView &diagram)
{
    const Timeline *run = diagram.timeline();
    if (!run || run->events().isEmpty())
        return {};
    const bool isAtEnd = diagram.position() == run->events().size() && run->latest().hasEnded();
    FigureContent content;
    content.title = figureTitle(run->experiment().design);
    content.run = Recording{run->experiment(), {}, run->events()};
    content.position = isAtEnd ? kNoPosition : diagram.position();
    content.request = diagram.openedRequest();
    return content;
}

} // namespace retrylab
