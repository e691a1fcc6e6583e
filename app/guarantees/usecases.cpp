#include "guarantees/usecases.h"

#include <QCoreApplication>

namespace retrylab {

namespace {

struct UseCaseText
{
    Q_DECLARE_TR_FUNCTIONS(UseCase)
};

QList<Design> designsWithIds(std::initializer_list<QStringView> ids)
{
    QList<Design> designs;
    for (const QStringView id : ids)
        designs << *findDesign(id);
    return designs;
}

} // namespace

QList<UseCase> useCases()
{
    return {
        {UseCaseText::tr("a row in the same database"),
         designsWithIds({u"one-commit", u"claim-first", u"job-with-key", u"lookup-outside-no-key", u"effect-first"}),
         UseCaseText::tr("Keep the records for longer than clients may retry. A key on the job avoids that, but only if each "
                         "request inserts one row that is never deleted.")},
        {UseCaseText::tr("retries after the record has expired"), designsWithIds({u"refuse-old", u"job-with-key", u"one-commit"}),
         UseCaseText::tr("A late client gets EXPIRED, and does not learn whether its request succeeded.")},
        {UseCaseText::tr("an email or another message"),
         designsWithIds({u"outbox", u"outbox-mark-first", u"mail-before-commit", u"mail-after-commit"}),
         UseCaseText::tr("Delivery is at-least-once, so only the receiver can prevent duplicates. If clients may retry after the "
                         "record has expired, also reject old requests with an age check.")},
        {UseCaseText::tr("a payment, or a service that deduplicates"),
         designsWithIds({u"payment-phases", u"payment-with-key", u"payment-after-commit", u"payment-no-key"}),
         UseCaseText::tr("Stop retrying before the other service forgets the idempotency key. Some payment services keep keys "
                         "for only 24 hours.")}};
}

} // namespace retrylab
