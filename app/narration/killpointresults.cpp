#include "narration/killpointresults.h"

#include "narration/headlineparts.h"

#include <algorithm>

namespace retrylab {

namespace {

using Kind = Headline::Kind;

/// Whether the case did a harm that the run without a kill did too.
bool isInconclusive(const KillPointResults &results, int index)
{
    const auto verdict = results.outcomes.value(index).verdict;
    return verdict && isBad(*verdict) &&
           (results.withoutKill.verdict == verdict || results.withoutKill.detail.otherHarms.contains(*verdict));
}

QString otherFaultText()
{
    return HeadlineText::tr("A run without a kill did the same harm.");
}

QString countOf(const KillPointResults &fates)
{
    const qsizetype fatal = fates.fatal().size();
    if (fates.harmsWithoutKill())
        return HeadlineText::tr("%1: harm in %2 of %3 runs").arg(fates.design().title()).arg(fatal).arg(fates.cases.size());
    return fatal == 0
               ? HeadlineText::tr("%1: no unsafe kill point").arg(fates.design().title())
               : HeadlineText::tr("%1: unsafe at %2 of %3 points").arg(fates.design().title()).arg(fatal).arg(fates.cases.size());
}

bool cutsPower(const KillPointResults &fates)
{
    return fates.cases.constFirst().experiment.fault.cutsPower();
}

QString powerCutsText(const KillPointResults &fates)
{
    const FileSettings &file = fates.cases.constFirst().experiment.file;
    return HeadlineText::tr("Each marker shows the worst outcome of a simulated power cut, in %1 mode with synchronous=%2.")
        .arg(journalWord(file.journal), synchronousWord(file.synchronous));
}

QString killsOnlyText()
{
    return HeadlineText::tr("Only kills were tested, not races or message faults.");
}

QString verdictExplanation(Verdict verdict)
{
    switch (verdict) {
    case Verdict::Nothing: return HeadlineText::tr("Nothing was stored, and no success was reported.");
    case Verdict::Half: return HeadlineText::tr("Only some of the request’s effects and its record exist.");
    case Verdict::ReusedId: return HeadlineText::tr("Another payload was carried out under a request ID that already had a job.");
    case Verdict::Corrupt: return HeadlineText::tr("The database file is damaged.");
    case Verdict::Once:
    case Verdict::OnceNoRecord:
    case Verdict::Duplicate:
    case Verdict::Lost: break;
    }
    return {};
}

Headline ofNoFailure(const KillPointResults &fates)
{
    const auto count = [&fates](auto matches) { return std::count_if(fates.outcomes.begin(), fates.outcomes.end(), matches); };
    const qsizetype all = fates.cases.size();
    if (const auto tested = count([](const Outcome &one) { return one.verdict.has_value(); }); tested < all)
        return {Kind::KillPointResults, HeadlineText::tr("Incomplete: %1 of %2 kill points tested.").arg(tested).arg(all),
                killsOnlyText()};
    if (const auto missed = count([](const Outcome &one) { return one.detail.qualifier == Qualifier::FaultMissed; }); missed > 0)
        return {Kind::KillPointResults, HeadlineText::tr("Not tested at %1 of %2 kill points.").arg(missed).arg(all),
                killsOnlyText()};
    if (const auto pending = count([](const Outcome &one) { return one.detail.qualifier == Qualifier::Pending; }); pending > 0)
        return {Kind::KillPointResults,
                HeadlineText::tr("An email is still in the outbox at %1 of %2 kill points.").arg(pending).arg(all),
                killsOnlyText()};
    if (const auto undone = count([](const Outcome &one) { return one.verdict == Verdict::Nothing; }); undone > 0)
        return {Kind::KillPointResults, HeadlineText::tr("Not done at %1 of %2 kill points.").arg(undone).arg(all),
                killsOnlyText(), Verdict::Nothing};
    if (const auto refused = count([](const Outcome &one) { return one.detail.qualifier == Qualifier::Unanswered; }); refused > 0)
        return {Kind::KillPointResults,
                (fates.design().isQueue() ? HeadlineText::tr("Done once, but the queue gets no ack at %1 of %2 kill points.")
                                          : HeadlineText::tr("Done once, but the client gets no result at %1 of %2 kill points."))
                    .arg(refused)
                    .arg(all),
                killsOnlyText()};
    return {Kind::KillPointResults, HeadlineText::tr("Done once at each of the %1 kill points.").arg(all), killsOnlyText(),
            Verdict::Once};
}

Headline ofOne(const KillPointResults &fates)
{
    const QList<int> fatal = fates.fatal();
    if (fatal.isEmpty())
        return ofNoFailure(fates);
    const int first = fatal.constFirst();
    Judgement worst = *fates.outcomes[first].judgement();
    for (const int index : fatal) {
        if (const Judgement other = *fates.outcomes[index].judgement(); other.verdict == worst.verdict && other != worst)
            worst.copies = Judgement::variousCopies;
    }
    if (fates.harmsWithoutKill())
        return {Kind::KillPointResults,
                HeadlineText::tr("Harm in %1 of %2 runs, but the kill may not be the cause.")
                    .arg(fatal.size())
                    .arg(fates.cases.size()),
                otherFaultText(), worst};
    if (fatal.size() > 1)
        return {Kind::KillPointResults,
                HeadlineText::tr("%1 of %2 kill points are unsafe.").arg(fatal.size()).arg(fates.cases.size()),
                {},
                worst};
    return {Kind::KillPointResults, HeadlineText::tr("1 of %1 kill points is unsafe.").arg(fates.cases.size()),
            HeadlineText::tr("Killed %1: %2.").arg(fates.cases[first].label(), verdictWord(worst)), worst};
}

Headline ofTwo(const QList<KillPointResults> &designs)
{
    QStringList counts;
    std::optional<Judgement> worst;
    qsizetype bad = 0;
    for (const KillPointResults &one : designs) {
        counts << countOf(one);
        if (const QList<int> fatal = one.fatal(); !fatal.isEmpty()) {
            ++bad;
            worst = worst ? worst : one.outcomes[fatal.constFirst()].judgement();
        }
    }
    for (const KillPointResults &one : designs) {
        if (Headline open = ofNoFailure(one); bad == 0 && open.verdict != Judgement(Verdict::Once)) {
            open.detail = one.design().title();
            return open;
        }
    }
    if (bad == 0)
        return {Kind::KillPointResults, HeadlineText::tr("Neither design has an unsafe kill point."), killsOnlyText(),
                Verdict::Once};
    const QString text = std::ranges::any_of(designs, &KillPointResults::harmsWithoutKill)
                             ? HeadlineText::tr("Some runs did harm, but the kill may not be the cause.")
                         : bad == designs.size() ? HeadlineText::tr("Both designs have unsafe kill points.")
                                                 : HeadlineText::tr("Only one design has an unsafe kill point.");
    return {Kind::KillPointResults, text, counts.join(QStringLiteral("  ·  ")), worst};
}

} // namespace

QList<int> KillPointResults::fatal() const
{
    QList<int> fatal;
    for (int i = 0; i < cases.size(); ++i) {
        if (const auto verdict = outcomes.value(i).verdict; verdict && isBad(*verdict))
            fatal.append(i);
    }
    return fatal;
}

QHash<int, Judgement> KillPointResults::from(int first, int count) const
{
    QHash<int, Judgement> gaps;
    for (auto it = outcomes.cbegin(); it != outcomes.cend(); ++it) {
        if (it->verdict && it.key() >= first && it.key() < first + count)
            gaps[it.key() - first] = *it->judgement();
    }
    return gaps;
}

bool KillPointResults::harmsWithoutKill() const
{
    return std::ranges::any_of(fatal(), [this](int index) { return isInconclusive(*this, index); });
}

QString outcomeExplanation(const Judgement &outcome)
{
    switch (outcome.qualifier) {
    case Qualifier::FaultMissed:
        return HeadlineText::tr("A chosen fault did not happen, or hit only an attempt that had skipped the work.");
    case Qualifier::Unanswered: return HeadlineText::tr("The work was done once, but a client never received its result.");
    case Qualifier::Pending:
        return HeadlineText::tr("No harm so far, but a message is delayed or an email is still in the outbox.");
    case Qualifier::Repaired: return HeadlineText::tr("The result is right only because it was corrected afterwards.");
    case Qualifier::NoFault: return HeadlineText::tr("No process was killed, so this run does not test recovery.");
    case Qualifier::None: return verdictExplanation(outcome.verdict);
    default: return {}; // The others do not occur at a kill point.
    }
}

Case caseWithoutKill(const Case &killed)
{
    Case unkilled{QStringLiteral("no-kill"), killed.experiment};
    unkilled.experiment.fault.place = {};
    return unkilled;
}

QString reductionCaveat(const Experiment &settings)
{
    if (settings.isTraffic())
        return HeadlineText::tr("Tested without traffic: one request from each client.");
    if (settings.fault.losesReply)
        return HeadlineText::tr("Tested with crashes in place of the lost reply.");
    if (settings.script != Script() || !settings.schedule.isEmpty() || settings.messages)
        return HeadlineText::tr("Tested without the manual or scripted actions of the live run.");
    return settings.emptyFirst ? QString() : HeadlineText::tr("Tested on empty tables.");
}

QString raceCaveat(const Experiment &experiment)
{
    return experiment.clients > 1 && experiment.sharedRequest
               ? HeadlineText::tr("The clients send the same request, so a race may be the cause rather than the crash.")
               : QString();
}

Headline headlineOf(const QList<KillPointResults> &designs)
{
    Headline headline = designs.size() == 1 ? ofOne(designs.constFirst()) : ofTwo(designs);
    const bool hasFailure = headline.verdict && isBad(headline.verdict->verdict);
    const QString caveat = hasFailure ? raceCaveat(designs.constFirst().cases.constFirst().experiment) : QString();
    if (!caveat.isEmpty())
        headline.detail = caveat;
    if (cutsPower(designs.constFirst())) {
        const bool keepsDetail = !caveat.isEmpty() || std::ranges::any_of(designs, &KillPointResults::harmsWithoutKill);
        headline.detail = joinedSentences({keepsDetail ? headline.detail : QString(), powerCutsText(designs.constFirst())});
    }
    return headline;
}

} // namespace retrylab
