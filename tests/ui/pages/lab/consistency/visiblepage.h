#pragma once

#include "model/events/event.h"

#include <QMap>
#include <QStringList>

class QWidget;

namespace retrylab::consistency {

/// What the page "Lab" shows, as plain data. The tabs Trace and Storage count as shown together.
struct VisiblePage
{
    enum class Panel { Headline, Explanation, Timeline, Layers };
    struct Statement
    {
        Panel panel = Panel::Headline;
        QString text;
        int client = -1;        ///< Whose request it is about; -1 for the whole run.
        bool isVerdict = false; ///< It is in a place that exists to show a verdict.
        QString order = {};     ///< Among many, the ID of the request that it is about, if it names one.

        /// The others are about the run's latest state.
        bool followsRewinding() const { return panel != Panel::Headline && panel != Panel::Explanation; }
    };
    /// The outcome beside one kill point.
    struct KillPointMark
    {
        int index = 0; ///< In killPointCases().
        QString word;
        QString spoken; ///< What a screen reader and the tooltip say about it.
    };
    struct GridCell
    {
        Experiment experiment;
        QString text;
        bool isInside = false; ///< It stands for every cut inside the commits.
    };
    struct Row
    {
        qint64 key = 0;
        QString tag;
        bool isMarkedBad = false;
        int copies = 1; ///< In its tooltip.
    };
    struct TraceItem
    {
        QString text;
        int event = 0, lastEvent = 0;
        int client = -1;
        int tryNo = 0;
        bool isHighlighted = false;
    };
    /// One of several requests.
    struct RequestName
    {
        int client = -1; ///< -1 if the text does not say.
        QString rid = {};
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
    QString marksCaption;
    std::optional<int> flag; ///< The selected kill point, if the list has the steps of the shown run's design.
    bool isAsking = false;
    QStringList cutOutcomes;
    bool showsGrid = false; ///< It has no cells if the settings are invalid.
    QList<GridCell> grid;
    QMap<QString, QList<Row>> tables; ///< The committed rows, by table name.
    QList<TraceItem> trace;           ///< It includes the rows after the position.
    bool countsOwnRows = false;       ///< The trace leaves out the rows of other requests.
    RequestName openRequest;          ///< In the title above the trace.
    RequestName explainedRequest;     ///< In the headline's sentence about a cause.
    QString explanation;              ///< The paragraphs under the trace.
    QStringList cells;                ///< The sign of each request.
    QMap<QString, int> score;         ///< The last row of the scoreboard, by column.
    QString tablesFile, tablesSource; ///< In the heading of the tables.
    QString status, namedFile;        ///< Empty without a status bar.
    QStringList labels;               ///< Every other text.

    bool isRewound() const { return position < run.events.size(); }
};

/// The only function that knows which widget shows what. It finds them by type and name, so their layout does not matter.
/// It visits the other tabs of the run, and returns to the open one.
VisiblePage readPage(QWidget &window);

} // namespace retrylab::consistency
