#pragma once

#include "checker/outcomeclass.h"
#include "durability/exploration.h"
#include "durability/leveltable.h"
#include "experiment/retention.h"
#include "history/moment.h"
#include "narration/killpointresults.h"
#include "narration/tracealignment.h"
#include "sheet/sheet.h"

#include <QHash>

namespace retrylab {

/// What a figure can be made of, from top to bottom.
enum class FigurePart {
    KillPointResults,
    Chaos,
    Periods,
    Rail,
    Inside,
    Timeline,
    Tables,
    Matrix,
    Why,
    Order,
    Endings,
    Operations,
    Outcomes,
    Levels
};
QString figurePartLabel(FigurePart part);
QString figureTitle(const Design &design);

/// The position of a picture of the whole run, in which no moment is the present one.
inline constexpr qsizetype kNoPosition = -1;

/// What had been counted so long after the start.
struct ChaosSample
{
    double seconds = 0;
    ChaosTotals totals;
};

/// What there is to draw; what is empty has no part.
struct FigureContent
{
    QString title;                    ///< Whose it is, for a figure that is given no other; may be empty.
    std::optional<Recording> run;     ///< Rail, timeline, tables and explanation.
    qsizetype position = kNoPosition; ///< The moment that they show; kNoPosition: the end, and it is not marked.
    QString fileName;
    std::optional<TraceAlignment> clock; ///< Two runs instead of one: timelines and tables,
    int columns = 0;                     ///< when the first so many columns are over.
    QList<KillPointResults> fates;       ///< Each design with a sign in each gap, one below the other.
    QList<Case> cases;                   ///< The outcome matrix.
    QHash<int, Outcome> outcomes;        ///< By number of the case.
    std::optional<Retention> retention;  ///< What the cases and their outcomes are about.
    qint64 retryAtSeconds = 0;           ///< With retention: when the client of the run, or of one to come, asks again.
    std::optional<Enactment> schedule;
    QList<SearchOutcome> endings;
    std::optional<Trace> trace; ///< File operations, and a power cut among them.
    std::optional<Cut> cut;
    std::optional<Story> story; ///< What became of each operation then.
    QList<OutcomeClass> leftovers;
    QList<LevelCell> levels;
    QList<ChaosSample> chaos; ///< Of one series of kills by chance. Its times are measured, and never masked.

    QList<FigurePart> parts() const;
};

/// A page of the window that can be taken along, as it is now: as a figure and as text. What is empty cannot.
class Exportable
{
public:
    virtual ~Exportable() = default;
    virtual FigureContent figureContent() const = 0;
    /// Its tables, each with its name for people.
    virtual QList<std::pair<QString, Sheet>> sheets() const = 0;
};

} // namespace retrylab
