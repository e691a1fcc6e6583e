#pragma once

#include "views/timeline/timelineview.h"
#include "views/trace/traceview.h"

#include <QStringList>

/// Reads the first trace on a page.
namespace retrylab::showntrace {

inline TraceView &view(const QWidget &page)
{
    return page.findChild<TimelineView *>()->traceView();
}

/// Also those that are scrolled out of view.
inline QStringList rows(const QWidget &page)
{
    const TraceView &trace = view(page);
    QStringList texts;
    for (int row = 0; row < trace.itemCount(); ++row)
        texts << trace.itemText(row);
    return texts;
}

/// The row at the cursor. Empty before the first.
inline QString currentRow(const QWidget &page)
{
    return rows(page).value(view(page).currentItem());
}

} // namespace retrylab::showntrace
