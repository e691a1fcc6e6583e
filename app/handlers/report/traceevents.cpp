#include "handlers/report/traceevents.h"

#include "handlers/report/runtext.h"
#include "handlers/report/servicetext.h"
#include "support/i18n/contexts.h"

#include <algorithm>
#include <utility>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

bool isKeptCall(const TraceEntry &entry, const QList<TraceEntry> &trace)
{
    const auto isLaterCall = [&entry](const TraceEntry &one) { return one.service && one.order > entry.order; };
    return entry.service && (entry.service->outcome == ServiceCall::Outcome::New || std::ranges::none_of(trace, isLaterCall));
}

bool hasMalformedReply(EntryPoint entry, const ProgramEnd &end)
{
    return entry == EntryPoint::Submit && end.reason == ProgramEnd::Reason::Exited && end.code == 0 &&
           !end.output.trimmed().isEmpty();
}

/// From `first` up to the next call that is shown.
int omittedSteps(const TraceEntry &first, const QList<TraceEntry> &trace)
{
    using enum TraceEntry::Kind;
    int count = 0;
    for (const TraceEntry &entry : trace) {
        if (entry.order < first.order || QList{Unlock, Exception, FileOperation, Output, Uncommitted}.contains(entry.kind))
            continue;
        if (isKeptCall(entry, trace))
            break;
        ++count;
    }
    return count;
}

} // namespace

Playback::Event TraceEvents::event(Playback::Event::Kind kind, const QString &label, const QString &detail,
                                   const std::optional<SourceLine> &source) const
{
    return {.kind = kind, .process = m_process, .label = label, .detail = detail, .source = source, .entry = m_entry};
}

Playback::Event TraceEvents::startEvent(const Exchange &exchange) const
{
    return event(Playback::Event::Kind::Request, m_entry == EntryPoint::Submit ? QString() : entryPointName(m_entry) + u"()"_s,
                 invocationText(exchange));
}

Playback::Event TraceEvents::resultEvent(const Exchange &exchange, const std::optional<SourceLine> &source) const
{
    const QString label = resultLabel(exchange);
    return event(Playback::Event::Kind::Reply, label,
                 exchange.reply ? ProgramText::tr("Reply: %1").arg(label) : returnText(exchange), source);
}

Playback::Event TraceEvents::missingResultEvent(const ProgramEnd &end, const QString &detail,
                                                const std::optional<SourceLine> &source) const
{
    Playback::Event missing = event(Playback::Event::Kind::NoReply, missingResultLabel(m_entry, end), detail, source);
    missing.isMalformed = hasMalformedReply(m_entry, end);
    return missing;
}

Playback::Event TraceEvents::killEvent(bool precedesLine, const QString &detail, const std::optional<SourceLine> &source) const
{
    Playback::Event kill = event(
        Playback::Event::Kind::Kill,
        precedesLine ? ProgramText::tr("killed before this line") : ProgramText::tr("killed during this line"), detail, source);
    kill.precedesLine = precedesLine;
    return kill;
}

std::optional<Playback::Event> TraceEvents::eventFor(const TraceEntry &entry, const QList<TraceEntry> &trace)
{
    using Kind = TraceEntry::Kind;
    using Shown = Playback::Event;
    if (entry.kind == Kind::Unlock) {
        Shown commit = event(Shown::Kind::Commit, ProgramText::tr("commit"), ProgramText::tr("A transaction commits."),
                             entry.source);
        commit.isInTransaction = m_isCommitting;
        return commit;
    }
    if (entry.kind == Kind::Exception) {
        Shown error = event(Shown::Kind::Error, entry.text.section(u':', 0, 0), entry.text, entry.source);
        error.isException = true;
        return error;
    }
    if (entry.kind == Kind::FileOperation || entry.kind == Kind::Output || entry.kind == Kind::Uncommitted)
        return std::nullopt;
    const bool wasOmitting = std::exchange(m_isOmitting, ++m_count > m_maxEvents && !isKeptCall(entry, trace));
    if (m_isOmitting) {
        if (wasOmitting)
            return std::nullopt;
        return event(Shown::Kind::Wait, ProgramText::tr("more steps: %1").arg(omittedSteps(entry, trace)),
                     ProgramText::tr("Further steps are not shown."));
    }
    if (entry.service) {
        Shown call = event(Shown::Kind::Call, entry.text + u"()"_s, serviceCallText(*entry.service, m_assignment), entry.source);
        call.call = entry.service;
        call.isInTransaction = m_isInTransaction;
        return call;
    }
    if (entry.kind == Kind::CaughtError)
        return event(Shown::Kind::Caught, entry.text.section(u':', 0, 0), ProgramText::tr("caught %1").arg(entry.text),
                     entry.source);
    if (entry.kind == Kind::Statement)
        return statementEvent(entry);
    if (entry.kind == Kind::LockWait)
        return event(Shown::Kind::Wait, ProgramText::tr("waits"), ProgramText::tr("The process waits for a lock."), entry.source);
    if (const QString length = simulatedSecondsText(entry.timeUs); m_entry == EntryPoint::Send)
        return event(Shown::Kind::Wait, ProgramText::tr("sleeps %1").arg(length),
                     ProgramText::tr("The process sleeps for %1.").arg(length), entry.source);
    return event(Shown::Kind::Wait, ProgramText::tr("sleeps"), ProgramText::tr("The process sleeps."), entry.source);
}

Playback::Event TraceEvents::statementEvent(const TraceEntry &entry)
{
    const QString word = firstWordOf(entry.text);
    Playback::Event event = this->event(Playback::Event::Kind::Statement, word, entry.text.simplified(), entry.source);
    event.isInTransaction = m_isInTransaction || word == u"BEGIN";
    if (entry.rows) {
        event.found = entry.rows->isEmpty()
                          ? ProgramText::tr("found no row")
                          : ProgramText::tr("found %1")
                                .arg(entry.rows->constFirst() + (entry.rows->size() > 1 ? u", …"_s : QString()));
        event.detail += u" → "_s + event.found;
    }
    const bool isRollback = word == u"ROLLBACK" && !entry.text.contains(u" TO ", Qt::CaseInsensitive);
    m_isInTransaction = event.isInTransaction && word != u"COMMIT" && word != u"END" && !isRollback;
    m_isCommitting = event.isInTransaction && !m_isInTransaction;
    return event;
}

QString resultLabel(const Exchange &exchange)
{
    constexpr qsizetype kLongestResult = 20;
    return exchange.reply ? replyText(exchange.reply)
           : exchange.entry == EntryPoint::Relay
               ? ProgramText::tr("returns")
               : ProgramText::tr("returns %1").arg(inOneLine(exchange.returned.value_or(QString()), kLongestResult));
}

QString missingResultLabel(EntryPoint entry, const ProgramEnd &end)
{
    return hasMalformedReply(entry, end) ? ProgramText::tr("invalid reply")
           : entry == EntryPoint::Submit ? ProgramText::tr("no reply")
                                         : ProgramText::tr("no result");
}

const TraceEntry *replyEntry(const QList<TraceEntry> &trace, const Exchange &exchange)
{
    const auto found = std::find_if(trace.crbegin(), trace.crend(), [&exchange](const TraceEntry &one) {
        return one.kind == TraceEntry::Kind::Output &&
               (exchange.returned || (exchange.reply && one.text.contains(replyWord(exchange.reply->kind))));
    });
    return found == trace.crend() ? nullptr : &*found;
}

QString requestLabel(const Request &request, const QList<Request> &earlier, bool isConcurrent)
{
    constexpr qsizetype kLongestValue = 14;
    if (earlier.isEmpty())
        return {};
    const auto hasSameKey = [&request](const Request &other) { return other.scope == request.scope && other.rid == request.rid; };
    const auto owner = std::ranges::find_if(earlier, hasSameKey);
    if (owner != earlier.end() && *owner == request && (isConcurrent || owner == earlier.begin()))
        return isConcurrent ? ProgramText::tr("same request") : ProgramText::tr("retry");
    const Request &first = earlier.constFirst();
    const auto [name, value] = request.scope != first.scope ? std::pair(u"scope"_s, request.scope)
                               : request.rid != first.rid   ? std::pair(u"rid"_s, request.rid)
                                                            : std::pair(u"payload"_s, request.payload);
    const QString label = u"%1 “%2”"_s.arg(name,
                                           inOneLine(value.size() > kLongestValue ? u'…' + value.last(kLongestValue) : value));
    return owner != earlier.end() && *owner == request ? ProgramText::tr("%1 again").arg(label) : label;
}

} // namespace retrylab
