#include "lab/designadvice.h"

#include "lab/retention.h"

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

/// The record is kept for an hour, and the client asks again after three.
Experiment late(Retention::Policy policy)
{
    Retention retention;
    retention.keepSeconds = kHour;
    retention.policy = policy;
    return retentionExperiment({}, retention, 3 * kHour);
}

} // namespace

const Design &designFor(const Needs &needs)
{
    if (!needs.isOutside)
        return *findDesign(needs.isLate ? u"refuse-old" : u"one-commit");
    return *findDesign(needs.knowsNumbers ? u"payment-phases" : u"outbox");
}

QStringList cautionsFor(const Needs &needs)
{
    QStringList cautions;
    if (needs.isOutside && !needs.knowsNumbers)
        cautions << AdviceText::tr("Nothing is lost, but a message can go out twice: only its receiver could prevent that.");
    if (needs.isOutside && needs.knowsNumbers)
        cautions << AdviceText::tr("Stop retrying before the other service forgets the idempotency key. Some payment services "
                                   "keep keys for only 24 hours.");
    if (needs.isOutside && needs.isLate) {
        cautions << AdviceText::tr("Also refuse requests so old that their number may be forgotten, as in “%1”.")
                        .arg(findDesign(u"refuse-old")->title());
    }
    return cautions;
}

QList<NeedsQuestion> needsQuestions()
{
    using enum Verdict;
    return {
        {&Needs::isOutside,
         AdviceText::tr("Where is the effect?"),
         {{{AdviceText::tr("In the same database as the records"),
            AdviceText::tr("And if a mail goes out as well, before COMMIT?"), killed(u"mail-before-commit", u"before-commit"),
            Duplicate},
           {AdviceText::tr("Elsewhere: a mail, a payment, another service"),
            AdviceText::tr("Can I not charge before COMMIT, and roll back if something fails?"),
            killed(u"payment-no-key", u"before-commit"), Duplicate}}}},
        {&Needs::knowsNumbers,
         AdviceText::tr("Does the other side know a request's number again?"),
         {{{AdviceText::tr("No: it does everything that it is asked for"),
            AdviceText::tr("Then I mark each message as sent before I send it. Is that not safe?"),
            killed(u"outbox-mark-first", u"relay-before-send-message"), Lost},
           {AdviceText::tr("Yes: a known number changes nothing"),
            AdviceText::tr("Then it is enough to ask it after COMMIT, is it not?"),
            killed(u"payment-after-commit", u"before-charge-with-key"), Lost}}}},
        {&Needs::isLate,
         AdviceText::tr("May clients ask again after the record was deleted?"),
         {{{AdviceText::tr("No: records are kept for longer than that"),
            AdviceText::tr("Records take room. Why not delete them after an hour?"), late(Retention::Policy::TakeAsNew),
            Duplicate},
           {AdviceText::tr("Yes"), AdviceText::tr("Such a request is refused. Does its client know then whether it was done?"),
            late(Retention::Policy::Refuse), Once}}}},
    };
}

} // namespace retrylab
