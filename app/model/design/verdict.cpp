#include "model/design/verdict.h"

#include <QCoreApplication>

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
    case Verdict::Nothing: return {u"nothing", u"○", QT_TRANSLATE_NOOP("Verdict", "nothing"), Neutral, 2};
    case Verdict::Half: return {u"half", u"◐", QT_TRANSLATE_NOOP("Verdict", "half"), Warning, 3};
    case Verdict::Duplicate: return {u"duplicate", u"×", QT_TRANSLATE_NOOP("Verdict", "duplicate"), Bad, 4};
    case Verdict::Lost: return {u"lost", u"∅", QT_TRANSLATE_NOOP("Verdict", "lost"), Bad, 5};
    case Verdict::Corrupt: break;
    }
    return {u"corrupt", u"‼", QT_TRANSLATE_NOOP("Verdict", "corrupt"), Bad, 6};
}
}

Verdict judge(const Evidence &e)
{
    if (!e.intact)
        return Verdict::Corrupt;
    if (e.jobs > 1 || e.mails > 1 || e.charges > 1)
        return Verdict::Duplicate;
    if (!e.hasEveryJob() && (e.acknowledged || (e.toldToWait && e.isWedged())))
        return Verdict::Lost;
    if (e.acknowledged && e.lacksOutside())
        return Verdict::Lost;
    if (e.jobs + e.records + e.mails + e.charges == 0)
        return Verdict::Nothing;
    if (!e.hasEveryJob() || e.inProgress > 0 || e.lacksOutside())
        return Verdict::Half;
    if (e.isRecorded())
        return Verdict::Once;
    return e.records == 0 && !e.expectsRecord ? Verdict::OnceNoRecord : Verdict::Half;
}

Count decisive(const Evidence &e)
{
    const Count all[]{{Counted::Jobs, e.jobs}, {Counted::Mails, e.mails}, {Counted::Charges, e.charges}};
    const auto twice = std::find_if(std::begin(all), std::end(all), [](const Count &one) { return one.number > 1; });
    if (twice != std::end(all))
        return *twice;
    if (e.itemsMissing > 0)
        return {Counted::Jobs, 0};
    if (e.jobs > 0 && e.wantsMail && e.mails + e.unsent == 0)
        return all[1];
    return e.jobs > 0 && e.wantsCharge && e.charges == 0 ? all[2] : all[0];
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
    case Qualifier::None: break;
    }
    return judgement.verdict == Verdict::OnceNoRecord ? QStringLiteral("no-record") : QString();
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
    case Qualifier::PartlyTested: return VerdictText::tr("once, partly tested");
    case Qualifier::AtRisk: return VerdictText::tr("at risk");
    case Qualifier::None: break;
    }
    return VerdictText::tr(verdictRow(judgement.verdict).word);
}

QString verdictSign(const Judgement &judgement)
{
    switch (judgement.qualifier) {
    case Qualifier::Repaired: return QStringLiteral("↩");
    case Qualifier::Pending: return QStringLiteral("…");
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
    if (judgement.qualifier != Qualifier::None)
        return judgement.qualifier == Qualifier::Repaired || judgement.qualifier == Qualifier::AtRisk ? VerdictTone::Warning : VerdictTone::Neutral;
    return verdictRow(judgement.verdict).tone;
}

} // namespace retrylab
