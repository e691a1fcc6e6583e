#include "handlers/report/traceevents.h"

#include "handlers/report/failuretext.h"
#include "support/i18n/contexts.h"

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

std::optional<Playback::Event> TraceEvents::eventFor(const TraceEntry &entry)
{
    using Kind = TraceEntry::Kind;
    using Shown = Playback::Event;
    const auto event = [&](Shown::Kind kind, const QString &label, const QString &detail) {
        return Shown{.kind = kind,
                     .process = m_process,
                     .label = label,
                     .detail = detail,
                     .source = entry.source,
                     .isInTransaction = entry.kind == Kind::Unlock && m_isCommitting,
                     .isException = entry.kind == Kind::Exception};
    };
    if (entry.kind == Kind::Unlock)
        return event(Shown::Kind::Commit, ProgramText::tr("commit"), ProgramText::tr("A transaction commits."));
    if (entry.kind == Kind::Exception)
        return event(Shown::Kind::Error, entry.text.section(u':', 0, 0), entry.text);
    if (entry.kind == Kind::FileOperation || entry.kind == Kind::Output || ++m_count > maxEvents)
        return std::nullopt;
    if (entry.kind == Kind::CaughtError)
        return event(Shown::Kind::Caught, entry.text.section(u':', 0, 0), ProgramText::tr("caught %1").arg(entry.text));
    if (entry.kind == Kind::Statement)
        return statementEvent(entry);
    if (entry.kind == Kind::LockWait)
        return event(Shown::Kind::Wait, ProgramText::tr("waits"), ProgramText::tr("The process waits for a lock."));
    return event(Shown::Kind::Wait, ProgramText::tr("sleeps"), ProgramText::tr("The process sleeps."));
}

Playback::Event TraceEvents::statementEvent(const TraceEntry &entry)
{
    const QString word = firstWordOf(entry.text);
    Playback::Event event{Playback::Event::Kind::Statement, m_process, word, entry.text.simplified(), entry.source};
    event.isInTransaction = m_isInTransaction || word == u"BEGIN";
    if (entry.rows) {
        event.found = entry.rows->isEmpty() ? ProgramText::tr("found no row")
                                            : ProgramText::tr("found %1").arg(entry.rows->constFirst());
        event.detail += u" → "_s + event.found + (entry.rows->size() > 1 ? u", …"_s : QString());
    }
    const bool isRollback = word == u"ROLLBACK" && !entry.text.contains(u" TO ", Qt::CaseInsensitive);
    m_isInTransaction = event.isInTransaction && word != u"COMMIT" && word != u"END" && !isRollback;
    m_isCommitting = event.isInTransaction && !m_isInTransaction;
    return event;
}

const TraceEntry *replyEntry(const QList<TraceEntry> &trace, const std::optional<Reply> &reply)
{
    const auto found = std::find_if(trace.crbegin(), trace.crend(), [&reply](const TraceEntry &one) {
        return reply && one.kind == TraceEntry::Kind::Output && one.text.contains(replyWord(reply->kind));
    });
    return found == trace.crend() ? nullptr : &*found;
}

QString requestLabel(const Request &request, const QList<Request> &earlier, bool isConcurrent)
{
    constexpr qsizetype kLongestValue = 14;
    if (earlier.isEmpty())
        return {};
    const auto hasSameKey = [&request](const Request &other) { return other.scope == request.scope && other.rid == request.rid; };
    if (const auto owner = std::ranges::find_if(earlier, hasSameKey); owner != earlier.end() && *owner == request)
        return isConcurrent ? ProgramText::tr("same request") : ProgramText::tr("retry");
    const Request &first = earlier.constFirst();
    const auto [name, value] = request.scope != first.scope ? std::pair(u"scope"_s, request.scope)
                               : request.rid != first.rid   ? std::pair(u"rid"_s, request.rid)
                                                            : std::pair(u"payload"_s, request.payload);
    return u"%1 “%2”"_s.arg(name, inOneLine(value.size() > kLongestValue ? u'…' + value.last(kLongestValue) : value));
}

} // namespace retrylab
