#include "handlers/report/playbacktrace.h"

#include "handlers/report/playback.h"
#include "handlers/report/servicetext.h"
#include "support/i18n/contexts.h"
#include "trace/tracecaptions.h"
#include "trace/tracewriter.h"

#include <QRegularExpression>

#include <algorithm>
#include <tuple>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

/// "INSERT jobs": the statement's verb, and its first table if it has one.
QString statementCaption(const Playback::Event &event)
{
    static const QRegularExpression table(uR"(\b(?:FROM|INTO|UPDATE(?: OR \w+)?)\s+["`\[]?(\w{1,24}))"_s,
                                          QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression mode(uR"(\ABEGIN (IMMEDIATE|EXCLUSIVE|DEFERRED)\b)"_s,
                                         QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression conflictClause(uR"(\AINSERT OR (?:IGNORE|REPLACE)\b)"_s,
                                                   QRegularExpression::CaseInsensitiveOption);
    const QString sql = event.detail.section(u" → "_s, 0, 0);
    const QString object = event.label == u"BEGIN" ? mode.match(sql).captured(1).toUpper() : table.match(sql).captured(1);
    const QString verb = conflictClause.match(sql).captured().toUpper();
    return QString((verb.isEmpty() ? event.label : verb) + u' ' + object).trimmed();
}

class PlaybackTraceBuilder
{
public:
    explicit PlaybackTraceBuilder(const Playback &playback)
        : m_playback(playback), m_assignment(*playback.assignment),
          m_isRace(std::ranges::count(playback.events, 1, &Playback::Event::process) > 0),
          m_reusesLanes(
              std::ranges::any_of(playback.events, [](const auto &event) { return event.processNumber() != event.process + 1; }))
    {
        const bool isClientProgram = m_assignment.entry == EntryPoint::Send;
        m_client = m_writer.lane({.title = isClientProgram ? TimelineText::tr("caller") : TimelineText::tr("client")});
        m_database = m_writer.lane(processLane({}));
        if (!m_assignment.schema.isEmpty())
            m_database = m_writer.lane({.kind = TraceLane::Kind::Database, .title = TimelineText::tr("database")});
        if (m_assignment.service)
            m_service = m_writer.lane({.kind = TraceLane::Kind::Service, .title = ProgramText::tr(m_assignment.service->name)});
    }

    RunTrace build()
    {
        for (int index = 0; index < m_playback.events.size(); ++index)
            add(index);
        RunTrace trace = m_writer.finish();
        trace.columns = columnTitles(trace.lanes);
        return trace;
    }

private:
    using EventKind = Playback::Event::Kind;
    using Kind = TraceRow::Kind;
    using Bar = TraceBar::State;

    TraceLane processLane(const Playback::Event &event) const
    {
        return {.kind = event.entry == EntryPoint::Relay ? TraceLane::Kind::Relay : TraceLane::Kind::Worker,
                .slot = event.process,
                .title = nameOf(event, m_isRace && !m_reusesLanes),
                .column = m_isRace ? event.process : -1};
    }

    /// A process and a relay can take turns in one column.
    static QStringList columnTitles(const QList<TraceLane> &lanes)
    {
        QStringList titles(std::ranges::max(lanes, {}, &TraceLane::column).column + 1);
        for (const TraceLane &lane : lanes) {
            if (lane.column >= 0)
                titles[lane.column] = joinedDetails(titles[lane.column], lane.title);
        }
        return titles;
    }

    static QString nameOf(const Playback::Event &event, bool isNumbered)
    {
        const bool isRelay = event.entry == EntryPoint::Relay;
        if (!isNumbered)
            return isRelay ? TimelineText::tr("relay") : TimelineText::tr("process");
        return (isRelay ? TimelineText::tr("relay %1") : TimelineText::tr("process %1")).arg(event.processNumber());
    }

    /// The relay leaves the two usual tables alone, so its commits name what they change.
    QString tablesText(int index) const
    {
        const TableSnapshot &now = m_playback.tables[m_playback.events[index].tables];
        const TableSnapshot &before = m_playback.tables[index > 0 ? m_playback.events[index - 1].tables : 0];
        if (!now.isIntact)
            return TimelineText::tr("corrupt");
        const auto counts = [](const TableSnapshot &of) {
            return Counts{of.table(u"jobs"_s).rowCount, of.table(u"requests"_s).rowCount};
        };
        QStringList changed;
        for (const TableSnapshot::Table &table : now.tables) {
            if (const TableSnapshot::Table old = before.table(table.name); old != table && !old.columns.isEmpty())
                changed << inOneLine(table.name, 24);
        }
        return counts(now) != counts(before) || changed.isEmpty() ? rowCountText(counts(now))
                                                                  : TimelineText::tr("%1 changed").arg(changed.join(u", "_s));
    }

    /// A long key is cut short, so the text says how it compares with that of the previous call.
    QString keyText(const std::optional<QString> &key)
    {
        constexpr qsizetype maxLength = 10;
        const std::optional<QString> previous = std::exchange(m_lastKey, key);
        if (!key)
            return serviceKeyText({});
        if (previous && key->size() > maxLength)
            return key == previous ? TimelineText::tr("same key") : TimelineText::tr("another key");
        return TimelineText::tr("key %1").arg(inOneLine(*key, maxLength));
    }

    void describeCall(const ServiceCall &call, TraceRow &row)
    {
        constexpr qint64 longCallUs = 2'000'000;
        row.detail = keyText(call.key);
        if (m_assignment.service && m_assignment.service->forgetsKeys) {
            const QString end = call.endUs - call.startUs < longCallUs ? QString() : u'–' + clockText(call.endUs);
            row.detail = joinedDetails(row.detail, TimelineText::tr("at %1").arg(clockText(call.startUs) + end));
        }
        row.target = m_service;
        if (call.outcome == ServiceCall::Outcome::Dropped) {
            row.arrow = TraceRow::Arrow::Lost;
            row.detail = joinedDetails(row.detail, callOutcomeText(call, m_assignment));
            return;
        }
        row.arrow = TraceRow::Arrow::Delivered;
        row.detail = joinedDetails(row.detail, call.isReplyLost ? TimelineText::tr("reply lost") : QString());
        row.change = callOutcomeText(call, m_assignment);
        row.changeKind = call.outcome == ServiceCall::Outcome::New ? TraceRow::Change::Stored : TraceRow::Change::Unchanged;
    }

    QString proofOf(int index) const
    {
        const Playback::Event &event = m_playback.events[index];
        const ProgramFault fault = m_playback.violation.value_or(Violation()).fault;
        if ((fault == ProgramFault::Duplicate && m_playback.changesTables(index)) ||
            (fault == ProgramFault::DuplicateEffect && event.call))
            return TimelineText::tr("a duplicate");
        return event.kind == EventKind::Reply && event.entry == EntryPoint::Submit ? TimelineText::tr("a wrong reply")
                                                                                   : TimelineText::tr("the check fails here");
    }

#pragma GCC diagnostic push
#pragma GCC diagnostic error "-Wswitch-enum"
    void add(int index)
    {
        const Playback::Event &event = m_playback.events[index];
        const bool isRelay = event.entry == EntryPoint::Relay;
        const int lane = m_writer.lane(processLane(event));
        TraceRow row{.kind = Kind::Note,
                     .event = index,
                     .lastEvent = index,
                     .lane = lane,
                     .actor = nameOf(event, m_isRace),
                     .caption = event.label,
                     .client = 0,
                     .attempt = playbackAttemptOf(m_playback, index),
                     .line = event.source ? event.source->line : 0};
        const auto setMessage = [&](Kind kind, TraceRow::Arrow arrow) {
            row.kind = kind;
            row.arrow = arrow;
            std::tie(row.lane, row.target) = kind == Kind::Request ? std::pair(m_client, lane) : std::pair(lane, m_client);
        };
        const auto setShared = [&](Kind kind) {
            std::tie(row.kind, row.lane, row.actor) = std::tuple(kind, m_isRace ? m_client : m_database, QString());
        };
        Bar bar = m_writer.bar(lane);
        switch (event.kind) {
        case EventKind::Request:
            row.caption = event.label.isEmpty() ? TimelineText::tr("request") : event.label;
            row.detail = m_isRace ? TimelineText::tr("to %1").arg(row.actor) : QString();
            if (!isRelay) {
                setMessage(Kind::Request, TraceRow::Arrow::Delivered);
                row.actor = m_assignment.entry == EntryPoint::Send ? TimelineText::tr("caller") : TimelineText::tr("client");
            }
            bar = Bar::Working;
            break;
        case EventKind::Statement:
            row.kind = Kind::Step;
            row.caption = statementCaption(event);
            row.detail = inOneLine(event.found, 60);
            bar = isOpenAfter(index) ? Bar::InTransaction : Bar::Working;
            break;
        case EventKind::Commit:
            row.kind = Kind::Step;
            bar = bar == Bar::InTransaction ? Bar::Working : bar;
            break;
        case EventKind::Call:
            row.kind = Kind::Step;
            describeCall(event.call.value_or(ServiceCall()), row);
            break;
        case EventKind::Caught: row.detail = TimelineText::tr("caught"); break;
        case EventKind::Error:
            row.detail = event.isException ? TimelineText::tr("not caught") : TimelineText::tr("injected");
            break;
        case EventKind::Wait:
        case EventKind::Pause: break;
        case EventKind::Reply:
        case EventKind::NoReply:
            if (!isRelay) // Nobody waits for a relay's result.
                setMessage(Kind::Reply, event.kind == EventKind::Reply || event.isMalformed ? TraceRow::Arrow::Delivered
                                                                                            : TraceRow::Arrow::Lost);
            bar = continuesAfter(index) ? bar : Bar::Idle;
            break;
        case EventKind::Kill:
            row.kind = Kind::Kill;
            bar = Bar::Idle;
            break;
        case EventKind::PowerCut: setShared(Kind::PowerCut); break;
        case EventKind::Time: setShared(Kind::State); break;
        case EventKind::State:
            setShared(Kind::State);
            row.caption = TimelineText::tr("the file is read again");
            break;
        }
        if (m_playback.changesTables(index) && !event.call && !row.isMessage() && !m_assignment.schema.isEmpty()) {
            row.target = m_database;
            row.arrow = row.kind == Kind::Step ? TraceRow::Arrow::Delivered : TraceRow::Arrow::None;
            row.change = tablesText(index);
        }
        if (event.isWrong) {
            row.proof = proofOf(index);
            row.provenAt = index + 1;
            row.changeKind = TraceRow::Change::Harmful;
        }
        m_writer.append(row);
        if (event.kind == EventKind::PowerCut)
            m_writer.endAllBars();
        else
            m_writer.setBar(lane, bar);
    }
#pragma GCC diagnostic pop

    /// The next event of the same process, or null.
    const Playback::Event *nextOf(int index) const
    {
        const Playback::Event &event = m_playback.events[index];
        const auto isSameProcess = [&event](const Playback::Event &other) {
            return other.process == event.process && other.entry == event.entry;
        };
        const auto next = std::find_if(m_playback.events.begin() + index + 1, m_playback.events.end(), isSameProcess);
        return next == m_playback.events.end() ? nullptr : &*next;
    }

    /// A program can print its reply and go on.
    bool continuesAfter(int index) const
    {
        const Playback::Event *next = nextOf(index);
        return next && next->kind != EventKind::Request && next->kind != EventKind::Time && next->kind != EventKind::State &&
               next->kind != EventKind::PowerCut;
    }

    /// A BEGIN that has to wait has no transaction yet, and a COMMIT that has to wait still has one.
    bool isOpenAfter(int index) const
    {
        const Playback::Event &event = m_playback.events[index];
        const Playback::Event *next = nextOf(index);
        const bool ends = event.label == u"COMMIT" || event.label == u"END" ||
                          (event.label == u"ROLLBACK" && !event.detail.contains(u" TO ", Qt::CaseInsensitive));
        const bool waits = next && next->kind == EventKind::Wait;
        return event.isInTransaction && (waits ? event.label != u"BEGIN" : !ends);
    }

    const Playback &m_playback;
    const Assignment &m_assignment;
    bool m_isRace;
    bool m_reusesLanes; ///< Processes with different numbers take turns in a lane.
    TraceWriter m_writer;
    int m_client = 0, m_database = 0, m_service = 0; ///< Lanes.
    std::optional<QString> m_lastKey;
};

} // namespace

RunTrace buildTrace(const Playback &playback)
{
    return PlaybackTraceBuilder(playback).build();
}

int playbackAttemptOf(const Playback &playback, qsizetype event)
{
    const int process = playback.events[event].process;
    while (event > 0 &&
           (playback.events[event].kind != Playback::Event::Kind::Request || playback.events[event].process != process))
        --event;
    return int(event) + 1;
}

} // namespace retrylab
