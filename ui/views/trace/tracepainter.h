#pragma once

#include "views/trace/tracelayout.h"

class QPainter;

namespace retrylab {

struct Colors;

/// What changes the look of a trace without changing its layout.
struct TraceState
{
    qsizetype position = RunTrace::end; ///< Later rows are faint.
    int cursorRow = -1;
    int differingRow = -1; ///< The first that differs from another run.
    int selectedClient = -1;
    int selectedAttempt = 0; ///< 0: all of the client's.
};

/// Paints the titles of the lanes at the painter's origin, and below them the rows from `first` up to `end`. It is the only
/// renderer of traces: for the window, figures and slides.
void paintTrace(QPainter &painter, const TraceLayout &layout, const Colors &colors, const TraceState &state, int first, int end);

} // namespace retrylab
