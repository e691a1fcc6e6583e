#include "guarantees/guarantee.h"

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
    return GuaranteeTable::of(chapterDesigns(), {.synchronous = Synchronous::Extra});
}

GuaranteeTable courseTable()
{
    GuaranteeTable table = chapterTable();
    table.settings.receiverDeduplicates = true;
    return table;
}

} // namespace retrylab
