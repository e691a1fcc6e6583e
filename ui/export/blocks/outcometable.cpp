#include "export/blocks/outcometable.h"

#include "widgets/theme.h"
#include "widgets/verdictpainting.h"

#include <QCoreApplication>
#include <QHeaderView>
#include <QLocale>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

struct OutcomeTableText
{
    Q_DECLARE_TR_FUNCTIONS(OutcomeTable)
};

/// The count that a verdict is about, if the rows of the database do not show it.
QString externalCountText(Verdict verdict, const Counts &counts, const Outcome::Outside &outside)
{
    const auto explains = [&](qint64 count) {
        return isBad(verdict) && (verdict == Verdict::Duplicate ? count > 1 : count != counts.jobs);
    };
    if (outside.mails && explains(*outside.mails))
        return u", "_s + OutcomeTableText::tr("emails: %1").arg(*outside.mails);
    if (outside.charges && explains(*outside.charges))
        return u", "_s + OutcomeTableText::tr("charges: %1").arg(*outside.charges);
    return {};
}

/// Until the retry, the same rows can still end well or badly. So only a final verdict has a colour, or harm that is already
/// done.
std::pair<QColor, QColor> cellColors(const Judgement &verdict, bool isFinal, const Colors &colors)
{
    if (isFinal || verdictTone(verdict) == VerdictTone::Bad)
        return verdictColors(verdict, colors);
    return {colors.text, colors.base};
}

} // namespace

std::unique_ptr<QTableWidget> makeOutcomeTable(const QList<Case> &cases, const QHash<int, Outcome> &outcomes,
                                               const Colors &colors)
{
    auto table = std::make_unique<QTableWidget>(int(cases.size()), 3);
    table->verticalHeader()->hide();
    const Experiment &first = cases.constFirst().experiment;
    const bool cutsPower = first.fault.cutsPower();
    table->setHorizontalHeaderLabels(
        {first.retryAfterSeconds ? OutcomeTableText::tr("case")
         : cutsPower             ? OutcomeTableText::tr("power cut")
                                 : OutcomeTableText::tr("killed"),
         cutsPower ? OutcomeTableText::tr("after the restart") : OutcomeTableText::tr("just after the kill"),
         cutsPower ? OutcomeTableText::tr("at the end") : OutcomeTableText::tr("after the retry")});

    for (int row = 0; row < cases.size(); ++row) {
        table->setItem(row, 0, new QTableWidgetItem(cases[row].label()));
        const auto fill = [&](int column, const std::optional<Counts> &counts, const std::optional<Judgement> &verdict,
                              const Outcome::Outside &outside) {
            auto *item = new QTableWidgetItem(outcomes.contains(row) ? OutcomeTableText::tr("no crash") : QString());
            item->setTextAlignment(Qt::AlignCenter);
            item->setForeground(colors.dim);
            table->setItem(row, column, item);
            if (!verdict || (!counts && verdict != Verdict::Corrupt)) // The rows of a corrupt file cannot be counted.
                return;
            const auto [ink, fillColor] = cellColors(*verdict, column == 2, colors);
            item->setForeground(ink);
            item->setBackground(fillColor);
            item->setText(counts ? u"%1 · %2  %3"_s.arg(counts->jobs).arg(counts->records).arg(verdictLabel(*verdict)) +
                                       externalCountText(verdict->verdict, *counts, outside)
                                 : verdictLabel(*verdict));
        };
        const Outcome outcome = outcomes.value(row);
        fill(1, outcome.afterKill, outcome.judgementAfterKill(), outcome.outsideAfterKill);
        fill(2, outcome.atEnd(), outcome.judgement(), outcome.outside);
    }
    return table;
}

std::unique_ptr<QTableWidget> makeInterleavingTable(const QList<ScheduleClass> &endings, const Colors &colors)
{
    const QStringList titles{OutcomeTableText::tr("outcome"), OutcomeTableText::tr("jobs · records"),
                             OutcomeTableText::tr("interleavings"), OutcomeTableText::tr("locking")};
    auto table = std::make_unique<QTableWidget>(int(endings.size()), int(titles.size()));
    table->verticalHeader()->hide();
    table->setHorizontalHeaderLabels(titles);
    for (int row = 0; row < endings.size(); ++row) {
        const ScheduleClass &ending = endings[row];
        QStringList counts, locking;
        for (const Counts &left : ending.left)
            counts << u"%1 · %2"_s.arg(left.jobs).arg(left.records);
        if (ending.deadlock)
            locking << OutcomeTableText::tr("deadlock");
        if (ending.busy)
            locking << OutcomeTableText::tr("a client received BUSY");
        if (locking.isEmpty())
            locking << OutcomeTableText::tr("no deadlock, no BUSY reply");
        const QStringList cells{verdictLabel(ending.verdict), counts.join(u", "), QLocale().toString(ending.schedules, 'f', 0),
                                locking.join(u", ")};
        for (int column = 0; column < cells.size(); ++column)
            table->setItem(row, column, new QTableWidgetItem(cells[column]));
        const auto [ink, fill] = verdictColors(ending.verdict, colors);
        table->item(row, 0)->setForeground(ink);
        table->item(row, 0)->setBackground(fill);
    }
    return table;
}

} // namespace retrylab
