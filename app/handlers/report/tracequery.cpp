#include "handlers/report/tracequery.h"

#include <QRegularExpression>

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

const TraceEntry *lastStatement(const QList<TraceEntry> &trace, const QString &pattern)
{
    const QRegularExpression expression(uR"(\A(?:\s|--[^\n]*\n)*(?:%1))"_s.arg(pattern),
                                        QRegularExpression::CaseInsensitiveOption);
    const auto found = std::find_if(trace.crbegin(), trace.crend(), [&expression](const TraceEntry &one) {
        return one.kind == TraceEntry::Kind::Statement && one.text.contains(expression);
    });
    return found == trace.crend() ? nullptr : &*found;
}

int lineOfEntry(const TraceEntry *entry)
{
    return entry && entry->source ? entry->source->line : 0;
}

QList<TraceEntry> entriesAfter(QList<TraceEntry> trace, const TraceEntry &entry)
{
    trace.removeIf([&entry](const TraceEntry &one) { return one.order <= entry.order; });
    return trace;
}

QList<TraceEntry> entriesBefore(QList<TraceEntry> trace, const TraceEntry &entry)
{
    trace.removeIf([&entry](const TraceEntry &one) { return one.order >= entry.order; });
    return trace;
}

bool endsInTransaction(const QList<TraceEntry> &trace)
{
    const TraceEntry *begin = lastStatement(trace, u"BEGIN"_s);
    return begin && begin == lastStatement(trace, u"BEGIN|COMMIT|END|ROLLBACK"_s);
}

bool abandonsWrites(const ProgramEnd &end)
{
    const TraceEntry *last = lastStatement(end.trace, u"BEGIN|INSERT|REPLACE|UPDATE|DELETE"_s);
    return end.reason == ProgramEnd::Reason::Exited && end.code == 0 && endsInTransaction(end.trace) &&
           last != lastStatement(end.trace, u"BEGIN"_s);
}

} // namespace retrylab
