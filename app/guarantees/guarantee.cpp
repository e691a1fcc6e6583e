#include "guarantees/guarantee.h"

#include <algorithm>

namespace retrylab {

QString faultClassId(FaultClass fault)
{
    return QString::fromUtf16(std::array{u"kill", u"race", u"reused_id", u"power_cut", u"expiry"}[std::size_t(fault)]);
}

QString guaranteeStateId(Guarantee::State state)
{
    return QString::fromUtf16(std::array{u"pending", u"holds", u"fails", u"incomplete"}[std::size_t(state)]);
}

GuaranteeSettings GuaranteeSettings::of(const Experiment &experiment)
{
    return {experiment.file.journal, experiment.file.synchronous, experiment.receiverRecognises};
}

void GuaranteeSettings::applyTo(Experiment &experiment) const
{
    experiment.file.journal = journal;
    experiment.file.synchronous = synchronous;
    experiment.receiverRecognises = receiverDeduplicates;
}

GuaranteeTable GuaranteeTable::of(const QList<Design> &designs, const GuaranteeSettings &settings)
{
    GuaranteeTable table{settings};
    for (const Design &design : designs)
        table.rows.append({design});
    return table;
}

GuaranteeTable GuaranteeTable::withBothReceivers(const QList<Design> &designs, const GuaranteeSettings &settings)
{
    GuaranteeTable table{settings};
    for (const Design &design : designs) {
        if (design.hasOutbox())
            table.rows << DesignGuarantees{design, {}, false} << DesignGuarantees{design, {}, true};
        else
            table.rows << DesignGuarantees{design};
    }
    return table;
}

GuaranteeSettings GuaranteeTable::settingsOf(const DesignGuarantees &row) const
{
    GuaranteeSettings own = settings;
    own.receiverDeduplicates = row.receiverDeduplicates.value_or(settings.receiverDeduplicates);
    return own;
}

bool GuaranteeTable::hasSameRows(const GuaranteeTable &other) const
{
    return std::ranges::equal(rows, other.rows, [](const DesignGuarantees &one, const DesignGuarantees &another) {
        return one.design == another.design && one.receiverDeduplicates == another.receiverDeduplicates;
    });
}

QList<Design> chapterDesigns()
{
    QList<Design> designs;
    for (const QStringView id :
         {u"effect-only", u"effect-first", u"record-first", u"lookup-outside-no-key", u"one-commit", u"refuse-old",
          u"mail-before-commit", u"mail-after-commit", u"outbox", u"payment-no-key", u"payment-with-key"})
        designs << *findDesign(id);
    return designs;
}

GuaranteeTable chapterTable()
{
    return GuaranteeTable::withBothReceivers(chapterDesigns(), {.synchronous = Synchronous::Extra});
}

} // namespace retrylab
