#include "model/experiment/designadvice.h"

#include "model/experiment/retention.h"

#include <QCoreApplication>

namespace retrylab {

namespace {

struct AdviceText
{
    Q_DECLARE_TR_FUNCTIONS(DesignAdvice)
};

constexpr qint64 kHour = 3600;

Experiment killed(QStringView design, QStringView killPoint)
{
    Experiment experiment;
    experiment.design = *findDesign(design);
    return killedAt(experiment, killPoint).value_or(experiment);
}

/// Records are kept for one hour, and the client retries after three.
Experiment late(Retention::Policy policy)
{
    Retention retention;
    retention.keepSeconds = kHour;
    retention.policy = policy;
    return retentionExperiment({}, retention, 3 * kHour);
}

} // namespace

const Design &designFor(const Requirements &needs)
{
    if (!needs.isOutside)
        return *findDesign(needs.isLate ? u"refuse-old" : u"one-commit");
    return *findDesign(needs.deduplicates ? u"payment-phases" : u"outbox");
}

QStringList cautionsFor(const Requirements &needs)
{
    QStringList cautions;
    if (needs.isOutside && !needs.deduplicates)
        cautions << AdviceText::tr("Delivery is at-least-once: nothing is lost, but only the receiver can prevent duplicates.");
    if (needs.isOutside && needs.deduplicates)
        cautions << AdviceText::tr("Stop retrying before the other service forgets the idempotency key. Some payment services "
                                   "keep keys for only 24 hours.");
    if (needs.isOutside && needs.isLate) {
        cautions << AdviceText::tr("Also reject requests so old that their key may have expired, as in “%1”.")
                        .arg(findDesign(u"refuse-old")->title());
    }
    return cautions;
}

QList<RequirementQuestion> requirementQuestions()
{
    using enum Verdict;
    return {
        {&Requirements::isOutside,
         AdviceText::tr("Where does the effect happen?"),
         {{{AdviceText::tr("In the same database as the records"), AdviceText::tr("What if I also send an email before COMMIT?"),
            killed(u"mail-before-commit", u"before-commit"), Duplicate},
           {AdviceText::tr("Elsewhere: email, payment or another service"),
            AdviceText::tr("Why not charge before COMMIT and roll back if something fails?"),
            killed(u"payment-no-key", u"before-commit"), Duplicate}}}},
        {&Requirements::deduplicates,
         AdviceText::tr("Does the other service deduplicate by request ID?"),
         {{{AdviceText::tr("No: it processes every call"),
            AdviceText::tr("Is it safe if I mark each message as sent before sending it?"),
            killed(u"outbox-mark-first", u"relay-before-send-message"), Lost},
           {AdviceText::tr("Yes: a repeated ID has no effect"), AdviceText::tr("Then can I simply call it after COMMIT?"),
            killed(u"payment-after-commit", u"before-charge-with-key"), Lost}}}},
        {&Requirements::isLate,
         AdviceText::tr("Can clients retry after the record is deleted?"),
         {{{AdviceText::tr("No: records outlast the retry window"),
            AdviceText::tr("Records use space. Why not delete them after an hour?"), late(Retention::Policy::TakeAsNew),
            Duplicate},
           {AdviceText::tr("Yes"),
            AdviceText::tr("If a late retry is rejected, does the client know whether the request succeeded?"),
            late(Retention::Policy::Refuse), Once}}}},
    };
}

} // namespace retrylab
