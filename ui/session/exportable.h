#pragma once

#include "export/sheet/sheet.h"
#include "guarantees/guarantee.h"
#include "model/experiment/retention.h"
#include "model/history/trafficscore.h"
#include "narration/killpointresults.h"
#include "trace/runalignment.h"
#include "session/showncommit.h"
#include "simulation/search/levelgrid.h"
#include "simulation/search/schedules.h"

#include <QHash>

namespace retrylab {

/// The parts of a figure, from top to bottom.
enum class FigurePart {
    Verdict,
    KillPointResults,
    Periods,
    Rail,
    Inside,
    Diagram,
    Timeline,
    Tables,
    Layers,
    Matrix,
    Why,
    Order,
    Endings,
    Grid,
    Commit,
    Levels,
    Guarantees
};
QString figurePartLabel(FigurePart part);
QString figureTitle(const Design &design);

/// The position for a figure of a whole run, with no moment marked.
inline constexpr qsizetype kNoPosition = -1;

/// The data for a figure. Empty members are not drawn.
struct FigureContent
{
    QString title;                    ///< The default title. May be empty.
    std::optional<Recording> run;     ///< For the steps, timeline, tables and explanation.
    qsizetype position = kNoPosition; ///< The moment that they show. kNoPosition is the end, unmarked.
    int request = -1;                 ///< See SlideOptions::request.
    bool isCovered = false;           ///< The diagram shows only what the clients know.
    QString fileName;
    std::optional<bool> showsHistogram; ///< See TrafficOptions.
    std::optional<bool> showsLayers;    ///< Whether the storage layers are drawn by default. Unset: for a power cut.
    std::optional<RunAlignment> clock;  ///< Two runs instead of one, as timelines and tables.
    int columns = 0;                    ///< The number of columns of `clock` to show.
    QList<KillPointResults> fates;      ///< One step list with outcomes for each design.
    QList<Case> cases;                  ///< For the outcome table.
    QHash<int, Outcome> outcomes;       ///< By index into `cases`.
    std::optional<Retention> retention; ///< Set if the cases are about record retention.
    qint64 retryAtSeconds = 0;          ///< With `retention`: when the client of this or the next run retries.
    std::optional<Enactment> schedule;
    QList<ScheduleClass> endings;
    std::optional<LevelGrid> grid;
    ShownCommit commit;
    QList<SettingResult> levels;
    std::optional<GuaranteeTable> guarantees;

    /// With both `run` and `clock`, the comparison replaces the timeline and tables of the finished run.
    bool showsComparison() const { return clock && position == kNoPosition; }
    QList<FigurePart> parts() const;
};

/// Something whose current content can be exported as a figure and as text. An empty result means there is nothing to export.
class Exportable
{
public:
    virtual ~Exportable() = default;
    virtual FigureContent figureContent() const = 0;
    /// Its tables, each with a display name.
    virtual QList<std::pair<QString, Sheet>> sheets() const = 0;
};

} // namespace retrylab
