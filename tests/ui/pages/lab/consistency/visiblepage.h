#pragma once

#include "narration/headline.h"

#include <QMap>
#include <QStringList>

class QWidget;

namespace retrylab::consistency {

/// What the page "Lab" shows, as plain data. The trace counts as shown behind any tab.
struct VisiblePage
{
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
        bool countsOtherClients = false; ///< It sums up earlier events.
    };

    // What the page is about. The oracle starts from these.
    Experiment settings; ///< In the controls.
    Recording run;
    qsizetype position = 0; ///< The number of events that have happened.
    bool isLive = true;
    bool isIdle = true; ///< No process is working on the lab file.

    // What the page says.
    Headline headline; ///< Empty while a question is open.
    QList<KillPointMark> marks;
    QString marksCaption;
    std::optional<int> flag; ///< The selected kill point, if the list has the steps of the shown run's design.
    QStringList cutOutcomes;
    QList<GridCell> grid;
    QMap<QString, QList<Row>> tables; ///< The committed rows, by table name.
    QList<TraceItem> trace;           ///< It includes the rows after the position.
    QString explanation;              ///< The account for screen readers.
    QStringList cells;                ///< The sign of each request.
    QMap<QString, int> score;         ///< The last row of the scoreboard, by column.
    QString tablesFile, tablesSource; ///< In the heading of the tables.
    QString status, namedFile;        ///< Empty without a status bar.
    bool announcesPendingSettings = false;
    bool isAsking = false;
    bool showsGrid = false;     ///< It has no cells if the settings are invalid.
    bool countsOwnRows = false; ///< The trace leaves out the rows of other requests.

    bool isRewound() const { return position < run.events.size(); }
};

/// The only function that knows which widget shows what. It finds them by type and name, so their layout does not matter.
/// It visits the other tabs of the run, and returns to the open one.
VisiblePage readPage(QWidget &window);

} // namespace retrylab::consistency
