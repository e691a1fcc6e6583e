#include "handlers/checks/exchange.h"

#include <algorithm>

namespace retrylab {

QString entryPointName(EntryPoint entry)
{
    return entry == EntryPoint::Submit  ? QStringLiteral("submit")
           : entry == EntryPoint::Relay ? QStringLiteral("relay")
                                        : QStringLiteral("send");
}

QList<qint64> Exchange::waitsUs() const
{
    QList<qint64> waits;
    for (qsizetype i = 1; i < calls.size(); ++i)
        waits << calls[i].startUs - calls[i - 1].endUs;
    return waits;
}

int Exchange::callsInBusiestLaterMinute() const
{
    constexpr qint64 kMinuteUs = 60'000'000;
    qsizetype most = 0;
    for (qsizetype first = 0, end = 0; first < calls.size(); ++first) {
        while (end < calls.size() && calls[end].startUs < calls[first].startUs + kMinuteUs)
            ++end;
        if (calls[first].startUs >= calls.constFirst().startUs + kMinuteUs)
            most = std::max(most, end - first);
    }
    return int(most);
}

Exchange Exchange::of(EntryPoint entry, const Request &request, const QByteArray &output, const QList<TraceEntry> &trace,
                      const ReplyReader &reader)
{
    Exchange exchange{.request = request, .entry = entry};
    if (entry != EntryPoint::Submit && !output.isEmpty())
        exchange.returned = QString::fromUtf8(output.chopped(1));
    else if (const auto answer = reader.read(output))
        exchange.reply = answer->reply;
    for (const TraceEntry &one : trace) {
        if (one.service)
            exchange.calls << *one.service;
        if (one.kind == TraceEntry::Kind::Output)
            exchange.returnedUs = one.timeUs;
    }
    return exchange;
}

} // namespace retrylab
