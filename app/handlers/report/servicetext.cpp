#include "handlers/report/servicetext.h"

#include "handlers/report/runtext.h"
#include "support/i18n/contexts.h"
#include "support/i18n/ordinal.h"

namespace retrylab {

using namespace Qt::StringLiterals;

QString effectName(const Assignment &assignment)
{
    return assignment.service ? ProgramText::tr(assignment.service->effect) : QString();
}

QString clockText(qint64 microseconds)
{
    const qint64 seconds = (microseconds + 500'000) / 1'000'000;
    return u"%1:%2"_s.arg(seconds / 60).arg(seconds % 60, 2, 10, '0'_L1);
}

QString simulatedSecondsText(qint64 microseconds)
{
    const double step = microseconds < 100'000 ? 10'000 : 100'000; // A short sleep is not 0 s.
    return ProgramText::tr("%1 s").arg(QString::number(double(qRound64(double(microseconds) / step)) * step / 1e6));
}

QString shortKey(const QString &key)
{
    constexpr qsizetype kLongest = 28, kKept = 6;
    return key.size() > kLongest ? key.first(kKept) + u'…' + key.last(kKept) : key;
}

QString serviceKeyText(const std::optional<QString> &key)
{
    return key ? ProgramText::tr("key %1").arg(quotedText(shortKey(*key))) : ProgramText::tr("no key");
}

QString callOutcomeText(const ServiceCall &call, const Assignment &assignment)
{
    switch (call.outcome) {
    case ServiceCall::Outcome::New: return u"%1 %2"_s.arg(effectName(assignment)).arg(call.id);
    case ServiceCall::Outcome::Replayed: return ProgramText::tr("known key");
    case ServiceCall::Outcome::Conflict: return u"KeyConflict"_s;
    case ServiceCall::Outcome::Rejected: return u"Rejected"_s;
    case ServiceCall::Outcome::Dropped: break;
    }
    return ProgramText::tr("never arrives");
}

QString serviceCallText(const ServiceCall &call, const Assignment &assignment)
{
    QString outcome = callOutcomeText(call, assignment);
    if (call.outcome == ServiceCall::Outcome::Replayed)
        outcome = ProgramText::tr("known key, returns ID %1").arg(call.id);
    if (call.isReplyLost)
        outcome = ProgramText::tr("%1, but the reply is lost").arg(outcome);
    const QString text = u"%1(), %2 → %3"_s.arg(call.function, serviceKeyText(call.key), outcome) +
                         (call.hasTimedOut() ? u" (Timeout)"_s : QString());
    return assignment.service && assignment.service->forgetsKeys ? clockText(call.startUs) + u' ' + text : text;
}

QString effectListText(const QList<Effect> &effects, const Assignment &assignment)
{
    constexpr qsizetype kMaxShown = 6;
    QStringList shown = effects.size() > kMaxShown ? QStringList{u"…"_s} : QStringList();
    for (const Effect &effect : effects.last(std::min(effects.size(), kMaxShown)))
        shown << QString::number(effect.id) + u' ' + quotedText(effect.payload);
    return ProgramText::tr("At the %1: %2")
        .arg(assignment.service ? ProgramText::tr(assignment.service->name) : QString(),
             shown.isEmpty() ? ProgramText::tr("nothing") : shown.join(u", "_s));
}

QStringList serviceFaultLines(const ServiceFault &fault)
{
    QStringList lines;
    if (fault.lostCall >= 0)
        lines << ProgramText::tr("Call %1 to the service is lost.").arg(ordinal(fault.lostCall + 1));
    if (fault.lostReply >= 0)
        lines << ProgramText::tr("The reply to call %1 is lost.").arg(ordinal(fault.lostReply + 1));
    if (fault.losesOnlyReplies)
        lines << ProgramText::tr("For %1 s, every reply of the service is lost.").arg(fault.downSeconds);
    else if (fault.downSeconds == ServiceFault::forever)
        lines << ProgramText::tr("The service is down.");
    else if (fault.downSeconds > 0)
        lines << ProgramText::tr("The service is down for %1 s.").arg(fault.downSeconds);
    if (fault.timeoutSeconds > ServiceFault().timeoutSeconds)
        lines << ProgramText::tr("Each timeout takes %1 s.").arg(fault.timeoutSeconds);
    return lines;
}

QString serviceFaultPhrase(const ServiceFault &fault)
{
    if (fault.losesOnlyReplies)
        return ProgramText::tr("A series of lost replies");
    return fault.downSeconds > 0 ? ProgramText::tr("An outage")
           : fault.lostCall >= 0 ? ProgramText::tr("A lost call")
                                 : ProgramText::tr("A lost reply");
}

} // namespace retrylab
