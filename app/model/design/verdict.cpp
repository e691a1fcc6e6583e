#include "model/design/verdict.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>
#include <array>

namespace retrylab {

namespace {
struct VerdictText { Q_DECLARE_TR_FUNCTIONS(Verdict) };

struct VerdictRow
{
    QStringView id;
    QStringView sign;
    const char *word;
    VerdictTone tone;
    int severity;
};

VerdictRow verdictRow(Verdict verdict)
{
    using enum VerdictTone;
    // Among many requests, one that is not done yet is more notable than those that are.
    switch (verdict) {
    case Verdict::Once: return {u"once", u"✓", QT_TRANSLATE_NOOP("Verdict", "once"), Good, 0};
    case Verdict::OnceNoRecord: return {u"half", u"✓", QT_TRANSLATE_NOOP("Verdict", "once, no record"), Good, 1};
    case Verdict::Nothing: return {u"nothing", u"○", QT_TRANSLATE_NOOP("Verdict", "not done"), Neutral, 2};
    case Verdict::Half: return {u"half", u"◐", QT_TRANSLATE_NOOP("Verdict", "half done"), Warning, 3};
    case Verdict::ReusedId: return {u"reused-id", u"≠", QT_TRANSLATE_NOOP("Verdict", "reused ID accepted"), Bad, 4};
    case Verdict::Duplicate: return {u"duplicate", u"×", QT_TRANSLATE_NOOP("Verdict", "duplicate"), Bad, 5};
    case Verdict::Lost: return {u"lost", u"∅", QT_TRANSLATE_NOOP("Verdict", "lost"), Bad, 6};
    case Verdict::Corrupt: break;
    }
    return {u"corrupt", u"‼", QT_TRANSLATE_NOOP("Verdict", "corrupt"), Bad, 7};
}

bool hasNoEffectOrRecord(const Evidence &e)
{
    return e.jobs + e.records + e.mails + e.charges == 0;
}

bool isCompleteOperation(const Evidence &e)
{
    return e.hasEveryJob() && !e.lacksOutside() && e.inProgress == 0 && (e.isRecorded() || (e.records == 0 && !e.expectsRecord));
}
}

QList<Verdict> HarmSet::values() const
{
    QList<Verdict> harms;
    std::ranges::copy_if(kHarms, std::back_inserter(harms), [this](Verdict harm) { return contains(harm); });
    return harms;
}

QList<Verdict> harmsOf(const Evidence &e)
{
    QList<Verdict> harms;
    if (e.jobs > 1 || e.mails > 1 || e.charges > 1)
        harms << Verdict::Duplicate;
    if (e.undone || (e.acknowledged && (!e.hasEveryJob() || e.lacksOutside())) || (!e.hasEveryJob() && e.toldToWait && e.isWedged()))
        harms << Verdict::Lost;
    if (e.reusesKey)
        harms << Verdict::ReusedId;
    if (harms.isEmpty() && !hasNoEffectOrRecord(e) && !isCompleteOperation(e))
        harms << Verdict::Half;
    return harms;
}

Verdict judge(const Evidence &e)
{
    if (!e.intact)
        return Verdict::Corrupt;
    if (const QList<Verdict> harms = harmsOf(e); !harms.isEmpty())
        return harms.constFirst();
    if (hasNoEffectOrRecord(e))
        return Verdict::Nothing;
    return e.isRecorded() ? Verdict::Once : Verdict::OnceNoRecord;
}

QList<Count> repeatedEffects(const Evidence &e)
{
    QList<Count> counts{{Counted::Jobs, e.jobs}, {Counted::Mails, e.mails}, {Counted::Charges, e.charges}};
    counts.removeIf([](const Count &one) { return one.number < 2; });
    return counts;
}

QList<Counted> missingEffects(const Evidence &e)
{
    QList<Counted> missing;
    if (!e.hasEveryJob() || e.undone)
        missing << Counted::Jobs;
    if (e.wantsMail && e.mails + e.unsent == 0)
        missing << Counted::Mails;
    if (e.wantsCharge && e.charges == 0)
        missing << Counted::Charges;
    return missing;
}

Count decisive(const Evidence &e)
{
    if (const QList<Count> repeated = repeatedEffects(e); !repeated.isEmpty())
        return repeated.constFirst();
    const QList<Counted> missing = missingEffects(e);
    return missing.isEmpty() ? Count{Counted::Jobs, e.jobs} : Count{missing.constFirst(), 0};
}

QString countedId(Counted what)
{
    return QString::fromUtf16(std::array{u"jobs", u"mails", u"charges"}[std::size_t(what)]);
}

bool isBad(Verdict verdict)
{
    const VerdictTone tone = verdictRow(verdict).tone;
    return tone == VerdictTone::Warning || tone == VerdictTone::Bad;
}

bool tookEffectOnce(Verdict verdict)
{
    return verdictRow(verdict).tone == VerdictTone::Good;
}

Verdict worse(Verdict a, Verdict b)
{
    return verdictRow(a).severity < verdictRow(b).severity ? b : a;
}

Verdict releasedVerdict(Verdict verdict)
{
    return verdict == Verdict::OnceNoRecord ? Verdict::Half : verdict;
}

QString verdictId(Verdict verdict)
{
    return verdictRow(verdict).id.toString();
}

std::optional<Verdict> verdictFromId(QStringView id)
{
    const auto found = std::ranges::find(kAllVerdicts, id, [](Verdict verdict) { return verdictRow(verdict).id; });
    return found == kAllVerdicts.end() ? std::nullopt : std::optional(releasedVerdict(*found));
}

QString qualifierId(const Judgement &judgement)
{
    switch (judgement.qualifier) {
    case Qualifier::Repaired: return QStringLiteral("repaired");
    case Qualifier::Uncertain: return QStringLiteral("uncertain");
    case Qualifier::AtRisk:
    case Qualifier::Pending: return QStringLiteral("pending");
    case Qualifier::PartlyTested:
    case Qualifier::FaultMissed: return QStringLiteral("fault-missed");
    case Qualifier::Unanswered: // Other fields have the reply and the fault.
    case Qualifier::GaveUp:
    case Qualifier::NoFault:
    case Qualifier::Lucky:
    case Qualifier::None: break;
    }
    return judgement.verdict == Verdict::OnceNoRecord ? QStringLiteral("no-record") : QString();
}

QString harmIds(const Judgement &judgement)
{
    QStringList ids;
    if (isBad(judgement.verdict))
        ids << verdictId(judgement.verdict);
    for (const Verdict harm : judgement.otherHarms.values())
        ids << verdictId(harm);
    return ids.join(u' ');
}

QString verdictWord(const Judgement &judgement)
{
    switch (judgement.qualifier) {
    case Qualifier::Repaired: return VerdictText::tr("repaired");
    case Qualifier::Uncertain: return VerdictText::tr("no verdict");
    case Qualifier::Pending: return VerdictText::tr("pending");
    case Qualifier::FaultMissed: return VerdictText::tr("not tested");
    case Qualifier::Unanswered: return VerdictText::tr("once, no result");
    case Qualifier::NoFault: return VerdictText::tr("once, no fault");
    case Qualifier::GaveUp: return VerdictText::tr("once, but some gave up");
    case Qualifier::PartlyTested: return VerdictText::tr("once, some kill points untested");
    case Qualifier::AtRisk: return VerdictText::tr("at risk");
    case Qualifier::Lucky: return VerdictText::tr("once, by luck");
    case Qualifier::None: break;
    }
    QStringList words{VerdictText::tr(verdictRow(judgement.verdict).word)};
    for (const Verdict harm : judgement.otherHarms.values())
        words << VerdictText::tr(verdictRow(harm).word);
    return words.join(QStringLiteral(" + "));
}

QString verdictSign(const Judgement &judgement)
{
    switch (judgement.qualifier) {
    case Qualifier::Repaired: return QStringLiteral("↩");
    case Qualifier::Pending: return QStringLiteral("…");
    case Qualifier::Lucky:
    case Qualifier::AtRisk: return QStringLiteral("!");
    case Qualifier::PartlyTested:
    case Qualifier::FaultMissed:
    case Qualifier::NoFault: return QStringLiteral("–");
    case Qualifier::GaveUp:
    case Qualifier::Unanswered:
    case Qualifier::Uncertain: return QStringLiteral("?");
    case Qualifier::None: break;
    }
    const QString sign = verdictRow(judgement.verdict).sign.toString();
    if (judgement.verdict != Verdict::Duplicate)
        return sign;
    return sign + (judgement.copies == Judgement::variousCopies ? QStringLiteral("2+") : QString::number(judgement.copies));
}

QString verdictLabel(const Judgement &judgement)
{
    return verdictSign(judgement) + u' ' + verdictWord(judgement);
}

VerdictTone verdictTone(const Judgement &judgement)
{
    switch (judgement.qualifier) {
    case Qualifier::None: return verdictRow(judgement.verdict).tone;
    case Qualifier::Repaired:
    case Qualifier::AtRisk:
    case Qualifier::Lucky: return VerdictTone::Warning;
    default: return VerdictTone::Neutral;
    }
}

} // namespace retrylab
