#pragma once

#include "model/events/event.h"

#include <QMap>
#include <QRectF>
#include <QStringList>

class QWidget;

namespace retrylab::consistency {

/// What the page "Crash and retry" shows, as plain data. Hidden panels contribute nothing.
struct VisiblePage
{
    enum class Panel { Headline, Explanation, Timeline, Files, Layers };
    struct Statement
    {
        Panel panel = Panel::Headline;
        QString text;
        int client = -1;        ///< Whose request it is about; -1 for the whole run.
        bool isVerdict = false; ///< It is in a place that exists to show a verdict.
        QString order = {};     ///< Among many, the ID of the request that it is about, if it names one.
    };
    /// A result at one kill point, on the step diagram or in the outcome table.
    struct KillPointMark
    {
        Design design;
        int index = 0; ///< In killPointCases().
        QString text;
        bool isInTable = false;
    };
    struct GridCell
    {
        Experiment experiment;
        QString text;
    };
    struct Row
    {
        qint64 key = 0;
        QString tag;
        bool isMarkedBad = false;
    };
    struct TimelineItem
    {
        QString text;
        QRectF bounds;
        int event = -1; ///< The item is hidden until this event has happened.
        int client = -1;
        int tryNo = 0;
        int band = -1; ///< Which line of a sequence diagram it is on; -1 in other diagrams.
        bool isLabel = false;
    };

    // What the page is about. The oracle starts from these.
    Experiment settings; ///< In the controls.
    Recording run;
    qsizetype position = 0; ///< The number of events that have happened.
    bool isLive = true;
    bool isIdle = true; ///< No process is working on the lab file.

    // What the page says.
    QList<Statement> statements;
    QList<KillPointMark> marks;
    std::optional<int> flag; ///< The kill point that is flagged on the diagram of the shown run's design.
    QStringList cutOutcomes;
    bool showsGrid = false; ///< It has no cells if the settings are invalid.
    QList<GridCell> grid;
    QMap<QString, QList<Row>> tables; ///< The committed rows, by table name.
    QList<TimelineItem> timeline;
    bool showsOneOfManyRequests = false; ///< In the timeline.
    QString openRequest;                 ///< The ID of that request, if its title is visible.
    QString explainedRequest;            ///< The ID in the title of the explanation.
    QStringList cells;                   ///< The sign of each request.
    QMap<QString, int> score;            ///< The last row of the scoreboard, by column.
    QString countsAfterCrash, countsAtEnd;
    QString status, namedFile; ///< Empty without a status bar.
    QStringList labels;        ///< Every other text.

    bool isRewound() const { return position < run.events.size(); }
};

/// The only function that knows which widget shows what. It finds them by type and name, so their layout does not matter.
VisiblePage readPage(QWidget &window);

} // namespace retrylab::consistency
