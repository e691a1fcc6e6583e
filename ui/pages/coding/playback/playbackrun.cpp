#include "pages/coding/playback/playbackrun.h"

#include "handlers/report/playback.h"
#include "handlers/report/playbacktrace.h"
#include "pages/coding/playback/playbacktables.h"

#include <QCoreApplication>

namespace retrylab {

RunData runDataOf(const std::shared_ptr<const Playback> &playback)
{
    RunData run;
    run.trace = buildTrace(*playback);
    for (const Playback::Event &event : playback->events) {
        const bool hasLine = event.source && event.kind != Playback::Event::Kind::Kill;
        run.events << (hasLine ? QCoreApplication::translate("PlaybackRun", "Line %1 · %2")
                                     .arg(QString::number(event.source->line), event.detail)
                               : event.detail);
    }
    run.tables = [playback, names = tablesWorthShowing(*playback)](qsizetype position) {
        QList<TableData> tables;
        for (const QString &name : names)
            tables << playbackTableAt(*playback, name, position);
        return tables;
    };
    return run;
}

} // namespace retrylab
