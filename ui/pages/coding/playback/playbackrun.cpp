#include "pages/coding/playback/playbackrun.h"

#include "handlers/report/playback.h"
#include "handlers/report/servicetext.h"
#include "pages/coding/playback/playbacktables.h"
#include "support/i18n/contexts.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>
#include <utility>

namespace retrylab {

namespace {

struct PlaybackRunText
{
    Q_DECLARE_TR_FUNCTIONS(PlaybackRun)
};

Sequence::Item::Role playbackRoleOf(const Playback::Event &event)
{
    using enum Playback::Event::Kind;
    using Role = Sequence::Item::Role;
    if (event.kind == Kill || event.kind == PowerCut || event.kind == Error || event.kind == Pause)
        return Role::Fault;
    if (event.kind == Reply || event.isWrong)
        return event.kind == Reply ? Role::Result : Role::Harm;
    if (!event.found.isEmpty())
        return Role::Check;
    static const QStringList writes = QStringLiteral("INSERT REPLACE UPDATE DELETE").split(u' ');
    const bool isRollback = event.label == u"ROLLBACK" || (event.kind == Commit && !event.uncommitted.isEmpty());
    return isRollback ? Role::Turn : writes.contains(event.label) ? Role::Write : Role::None;
}

/// With a service, folding keeps the calls, the requests that they belong to, and what the relay writes.
Sequence::Item::Role roleWithService(const Playback::Event &event, const Playback::Event &previous, Sequence::Item::Role usual)
{
    using enum Playback::Event::Kind;
    using Role = Sequence::Item::Role;
    const bool isRelay = event.entry == EntryPoint::Relay;
    if (event.isException && previous.call) // The service's lane shows it too.
        return Role::None;
    if (event.isWrong)
        return usual;
    if (event.entry == EntryPoint::Send)
        return event.kind == Wait ? Role::Write : usual;
    if (event.call)
        return event.call->outcome == ServiceCall::Outcome::Replayed ? Role::Check : Role::Turn;
    if (event.kind == Request)
        return (isRelay ? previous.entry == EntryPoint::Relay : !event.label.isEmpty()) ? Role::Turn : Role::None;
    if (isRelay && usual == Role::Write)
        return Role::Turn;
    return isRelay && (usual == Role::Check || usual == Role::Result) ? Role::None : usual;
}

class PlaybackSequenceBuilder
{
public:
    PlaybackSequenceBuilder(const Playback &playback, StepDetail detail)
        : m_playback(playback), m_separator(detail == StepDetail::OneLine ? u' ' : u'\n'),
          m_isRace(std::ranges::count(playback.events, 1, &Playback::Event::process) > 0)
    {
    }

    Sequence build()
    {
        addLanes();
        for (int i = 0; i < m_playback.events.size(); ++i)
            add(i);
        return m_sequence;
    }

private:
    using Kind = Playback::Event::Kind;
    using ItemKind = Sequence::Item::Kind;

    /// In Try it, a lane is reused by later processes, which have other numbers. Empty if the lane is not used.
    QString processNumbersInLane(int process, bool isRelay) const
    {
        constexpr qsizetype kMaxShown = 3;
        QStringList numbers;
        for (const Playback::Event &event : m_playback.events) {
            if (event.kind == Kind::Request && event.process == process && (event.entry == EntryPoint::Relay) == isRelay)
                numbers << QString::number(event.processNumber());
        }
        numbers.removeDuplicates();
        if (numbers.size() > kMaxShown)
            numbers = QStringList{QStringLiteral("…"), numbers.constLast()};
        return numbers.join(QStringLiteral(", "));
    }

    void addLanes()
    {
        using Role = Sequence::Lane::Role;
        const Assignment &assignment = *m_playback.assignment;
        QList<Sequence::Lane> &lanes = m_sequence.lanes;
        lanes.append(
            {Role::Client, assignment.entry == EntryPoint::Send ? PlaybackRunText::tr("caller") : PlaybackRunText::tr("client")});
        for (const bool isRelay : {false, true}) {
            for (const int process : {0, 1}) {
                const QString numbers = processNumbersInLane(process, isRelay);
                if (numbers.isEmpty() && (isRelay || process > 0))
                    continue;
                m_lanes[isRelay][process] = int(lanes.size());
                const QString numbered = isRelay ? PlaybackRunText::tr("relay %1") : PlaybackRunText::tr("process %1");
                lanes.append({Role::Worker, m_isRace && !numbers.isEmpty() ? numbered.arg(numbers)
                                            : isRelay                      ? PlaybackRunText::tr("relay")
                                                                           : PlaybackRunText::tr("process")});
            }
        }
        m_database = int(lanes.size());
        if (!assignment.schema.isEmpty())
            lanes.append({Role::Database, PlaybackRunText::tr("database")});
        if (assignment.service)
            lanes.append({Role::Service, ProgramText::tr(assignment.service->name)});
    }

    /// The relay leaves these two tables alone, so its commits name what they change.
    QString rowsText(int index) const
    {
        const Playback::Event &event = m_playback.events[index];
        const TableSnapshot &snapshot = m_playback.tables[event.tables];
        const TableSnapshot &before = m_playback.tables[index > 0 ? m_playback.events[index - 1].tables : 0];
        if (!snapshot.isIntact)
            return PlaybackRunText::tr("corrupt");
        QStringList changes;
        for (const TableSnapshot::Table &table :
             m_playback.assignment->hasRelay ? snapshot.tables : QList<TableSnapshot::Table>()) {
            if (const TableSnapshot::Table old = before.table(table.name); old.rowCount != table.rowCount)
                changes << QStringLiteral("%1 %2").arg(table.name).arg(table.rowCount);
            else if (old != table && !old.columns.isEmpty())
                changes << PlaybackRunText::tr("%1 updated").arg(table.name);
        }
        return !changes.isEmpty() ? changes.join(QStringLiteral(", "))
                                  : PlaybackRunText::tr("jobs %1, requests %2")
                                        .arg(snapshot.table(QStringLiteral("jobs")).rowCount)
                                        .arg(snapshot.table(QStringLiteral("requests")).rowCount);
    }

    /// A long key is cut short, so the label says how it compares with that of the previous call.
    QString keyLabel(const std::optional<QString> &key)
    {
        constexpr qsizetype kLongestKey = 10;
        const std::optional<QString> previous = std::exchange(m_key, key);
        if (!key)
            return serviceKeyText({});
        if (previous && key->size() > kLongestKey)
            return key == previous ? PlaybackRunText::tr("same key") : PlaybackRunText::tr("another key");
        return PlaybackRunText::tr("key %1").arg(inOneLine(*key, kLongestKey));
    }

    void addCall(int index, const ServiceCall &call, Sequence::Item &item)
    {
        constexpr qint64 kLongCallUs = 2'000'000;
        const Assignment &assignment = *m_playback.assignment;
        addStep(index, item);
        if (assignment.service && assignment.service->forgetsKeys) {
            const QString end = call.endUs - call.startUs < kLongCallUs ? QString() : u'–' + clockText(call.endUs);
            item.text = clockText(call.startUs) + end + m_separator + call.function + QStringLiteral("()");
        }
        const QString outcome = callOutcomeText(call, assignment);
        const Tone tone = item.tone == Tone::Bad ? Tone::Bad : call.id > 0 && !call.hasTimedOut() ? Tone::Plain : Tone::Warn;
        item.target = int(m_sequence.lanes.size()) - 1;
        item.effect = {keyLabel(call.key), item.tone,
                       call.isReplyLost ? PlaybackRunText::tr("%1, reply lost").arg(outcome) : outcome, tone};
        item.isExternal = true;
    }

    /// Shows the transaction that a wait is for, even before its next statement.
    void extendOpenTransaction(int process, int index)
    {
        if (m_transactions[process] < 0)
            return;
        Sequence::Span &span = m_sequence.spans[m_transactions[process]];
        const auto latest = std::ranges::find(m_playback.events.crend() - index, m_playback.events.crend(), process,
                                              &Playback::Event::process);
        const bool hasEnded = latest->label == u"COMMIT" || latest->label == u"END" || latest->label == u"ROLLBACK";
        if (latest->kind == Kind::Statement && latest->isInTransaction && !hasEnded)
            span.last = index;
    }

    bool isHeldUp(int index) const { return isFollowedBy(index, Kind::Wait) || isFollowedBy(index, Kind::Caught); }

    /// On the same line, in the same process.
    bool isFollowedBy(int index, Kind kind) const
    {
        const QList<Playback::Event> &events = m_playback.events;
        const auto next = std::ranges::find(events.begin() + index + 1, events.end(), events[index].process,
                                            &Playback::Event::process);
        return next != events.end() && next->kind == kind && next->source == events[index].source;
    }

    void addStep(int index, Sequence::Item &item)
    {
        const Playback::Event &event = m_playback.events[index];
        if (event.source) {
            item.text.prepend(QString::number(event.source->line) + m_separator);
            m_sequence.stepLines = m_separator == u'\n' ? 2 : 1;
        }
        if (m_playback.changesTables(index)) {
            item.target = m_database;
            item.effect = {{}, item.tone, rowsText(index), item.tone};
        }
        int &span = m_transactions[event.process];
        if (event.label == u"BEGIN" && isFollowedBy(index, Kind::Wait)) { // Its transaction begins only when it has the lock.
            span = -1;
            return;
        }
        if (event.isInTransaction && (span < 0 || event.label == u"BEGIN")) {
            span = int(m_sequence.spans.size());
            m_sequence.spans.append({Sequence::Span::Kind::Transaction, item.lane, index});
        }
        if (event.isInTransaction)
            m_sequence.spans[span].last = index;
    }

    /// Each event becomes one item.
    void add(int index)
    {
        const Playback::Event &event = m_playback.events[index];
        const bool isRelay = event.entry == EntryPoint::Relay;
        const int lane = m_lanes[isRelay][event.process];
        Sequence::Item item{ItemKind::Step, event.isWrong ? Tone::Bad : Tone::Plain,
                            lane,           -1,
                            event.label,    {index, index, 0, playbackAttemptOf(m_playback, index)}};
        const auto set = [&](ItemKind kind, Tone tone, int from, int to = -1) {
            item = {kind, event.isWrong ? Tone::Bad : tone, from, to, item.text, item.source};
        };
        switch (event.kind) {
        case Kind::Statement:
        case Kind::Commit: addStep(index, item); break;
        case Kind::Call: addCall(index, event.call.value_or(ServiceCall()), item); break;
        case Kind::Request:
            set(isRelay ? ItemKind::Step : ItemKind::Message, Tone::Plain, isRelay ? lane : 0, isRelay ? -1 : lane);
            m_transactions[event.process] = -1;
            break;
        case Kind::Wait:
        case Kind::Pause: set(ItemKind::Wait, Tone::Warn, lane); break;
        case Kind::Caught:
        case Kind::Error: set(ItemKind::Step, Tone::Warn, lane); break;
        case Kind::Reply: set(ItemKind::Message, event.isChecked ? Tone::Good : Tone::Plain, lane, 0); break;
        case Kind::NoReply: set(ItemKind::LostMessage, Tone::Warn, lane, 0); break;
        case Kind::Kill:
            item.text = PlaybackRunText::tr("killed");
            set(ItemKind::Death, Tone::Bad, lane);
            break;
        case Kind::PowerCut: set(ItemKind::PowerCut, Tone::Bad, lane, m_database); break;
        case Kind::Time: set(ItemKind::TimeJump, Tone::Warn, 0); break;
        case Kind::State:
            item.text = rowsText(index);
            set(ItemKind::State, Tone::Plain, m_database);
            break;
        }
        if (isRelay && (event.kind == Kind::Reply || event.kind == Kind::NoReply)) // Nobody waits for its result.
            set(ItemKind::Step, event.kind == Kind::Reply ? Tone::Plain : Tone::Warn, lane);
        if (event.kind == Kind::Wait)
            extendOpenTransaction(1 - event.process, index);
        item.role = playbackRoleOf(event);
        if (m_playback.assignment->service)
            item.role = roleWithService(event, m_playback.events.value(index - 1), item.role);
        if (event.kind == Kind::Statement && item.role != Sequence::Item::Role::Harm && isHeldUp(index))
            item.role = Sequence::Item::Role::Turn;
        if (const int at = int(m_sequence.items.size()); item.kind == ItemKind::Wait) // Or the lane would strike out its label.
            m_sequence.spans.append({Sequence::Span::Kind::Wait, lane, at, at});
        m_sequence.items << item;
    }

    const Playback &m_playback;
    QChar m_separator;
    bool m_isRace;
    int m_database = 0;
    std::array<std::array<int, 2>, 2> m_lanes{{{1, 1}, {1, 1}}}; ///< By whether it is a relay, and by process.
    Sequence m_sequence;
    std::optional<QString> m_key;              ///< Of the latest call.
    std::array<int, 2> m_transactions{-1, -1}; ///< The latest span of each process.
};

} // namespace

RunData runDataOf(const std::shared_ptr<const Playback> &playback)
{
    RunData run;
    for (const Playback::Event &event : playback->events) {
        const bool hasLine = event.source && event.kind != Playback::Event::Kind::Kill;
        run.events << (hasLine ? PlaybackRunText::tr("Line %1 · %2").arg(QString::number(event.source->line), event.detail)
                               : event.detail);
    }
    run.diagram = [playback](StepDetail detail) { return PlaybackSequenceBuilder(*playback, detail).build(); };
    run.tables = [playback, names = tablesWorthShowing(*playback)](qsizetype position) {
        QList<TableData> tables;
        for (const QString &name : names)
            tables << playbackTableAt(*playback, name, position);
        return tables;
    };
    return run;
}

} // namespace retrylab
