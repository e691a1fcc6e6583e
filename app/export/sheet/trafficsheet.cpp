#include "export/sheet/trafficsheet.h"

#include "narration/requeststatetext.h"
#include "narration/scoretext.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {
struct TrafficSheetText
{
    Q_DECLARE_TR_FUNCTIONS(Scoreboard)
};
} // namespace

Sheet scoreboardSheet(const QList<TrafficSummary> &rows)
{
    Sheet sheet;
    sheet.name = u"traffic"_s;
    sheet.columns << Sheet::Column{u"settings"_s, TrafficSheetText::tr("settings"), Sheet::For::People};
    for (const QString &key : {u"design"_s, u"journal"_s, u"synchronous"_s, u"clients"_s, u"seed"_s})
        sheet.columns << Sheet::Column{key, key, Sheet::For::Machines};
    for (const ScoreColumn &column : scoreColumns({}))
        sheet.columns << Sheet::Column{column.key, column.title};
    sheet.columns << Sheet::Column{u"power_cut"_s, u"power_cut"_s, Sheet::For::Machines};
    sheet.columns << Sheet::Column{u"gave_up"_s, stateName(RequestState::GaveUp)};
    const bool hasPending = std::ranges::any_of(rows, [](const TrafficSummary &row) { return row.score.pending > 0; });
    sheet.columns << Sheet::Column{u"pending"_s, TrafficSheetText::tr("pending"),
                                   hasPending ? Sheet::For::All : Sheet::For::Machines};
    const bool losesReplies = std::ranges::any_of(rows, [](const TrafficSummary &row) { return row.score.lostReplies > 0; });
    sheet.columns << Sheet::Column{u"lost_replies"_s, TrafficSheetText::tr("lost replies"),
                                   losesReplies ? Sheet::For::All : Sheet::For::Machines};
    for (const TrafficSummary &row : rows) {
        const Experiment &run = row.experiment;
        const QString design = run.design.id.isEmpty() ? run.design.title() : run.design.id;
        QVariantList cells{QString(design + u", "_s + distinguishingSettings(row, rows)),
                           design,
                           journalWord(run.file.journal),
                           synchronousWord(run.file.synchronous),
                           run.clients,
                           run.policy.seed};
        for (const ScoreColumn &column : scoreColumns(row.score))
            cells << column.value;
        sheet.rows << (cells << row.score.hasLostPower << row.score.gaveUp << row.score.pending << row.score.lostReplies);
    }
    if (losesReplies || std::ranges::any_of(rows, [](const TrafficSummary &row) { return row.score.kills > 0; }))
        sheet.notes << countsCaveat();
    return sheet;
}

} // namespace retrylab
