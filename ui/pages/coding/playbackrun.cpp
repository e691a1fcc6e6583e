#include "pages/coding/playbackrun.h"

#include "handlers/report/playback.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace retrylab {

namespace {

struct PlaybackRunText
{
    Q_DECLARE_TR_FUNCTIONS(PlaybackRun)
};

constexpr int kMaxPlaybackTables = 3;
const QString kJobsTable = QStringLiteral("jobs");

/// `jobs`, and the tables that have rows at some time. If no other has any, that is what `requests` should show.
QStringList tablesWorthShowing(const Playback &playback)
{
    QStringList names{kJobsTable};
    for (const TableSnapshot &snapshot : playback.tables) {
        for (const TableSnapshot::Table &table : snapshot.tables) {
            if (table.rowCount > 0 && !names.contains(table.name))
                names << table.name;
        }
    }
    return names.size() > 1 ? names.mid(0, kMaxPlaybackTables) : names + QStringList{QStringLiteral("requests")};
}

/// Identifies an attempt by the position of its request.
int playbackAttemptOf(const Playback &playback, qsizetype event)
{
    const int process = playback.events[event].process;
    while (event > 0 &&
           (playback.events[event].kind != Playback::Event::Kind::Request || playback.events[event].process != process))
        --event;
    return int(event) + 1;
}

TableData playbackTableAt(const Playback &playback, const QString &name, qsizetype position)
{
    const auto snapshotAt = [&](qsizetype count) { return playback.tables[count > 0 ? playback.events[count - 1].tables : 0]; };
    const TableSnapshot::Table table = snapshotAt(position).table(name);
    TableData result{name, table.columns, {}, table.rowCount, !snapshotAt(position).isIntact};
    const auto isDuplicate = [&](const QStringList &row) {
        return name == kJobsTable && playback.duplicateJobs.contains(row[0].toLongLong());
    };
    qsizetype lastChange = position;
    while (lastChange > 0 && !playback.changesTables(lastChange - 1))
        --lastChange;
    for (const QStringList &cells : table.rows) {
        qsizetype since = position;
        while (since > 0 && (!playback.changesTables(since - 1) || snapshotAt(since - 1).table(name).rows.contains(cells)))
            --since;
        ShownTable::Row &row = result.rows.emplace_back();
        row.facts = cells;
        row.key = result.rows.size();
        row.copies = isDuplicate(cells) ? int(std::ranges::count_if(table.rows, isDuplicate)) : 1;
        row.fresh = since > 0 && since == lastChange;
        row.origin.client = since > 0 ? 0 : -1;
        row.origin.tryNo = since > 0 ? playbackAttemptOf(playback, since - 1) : 0;
    }
    const auto &violation = playback.violation;
    if (name == kJobsTable && position == playback.events.size() && violation && violation->fault == ProgramFault::Lost &&
        violation->expected == Violation::Expected::Job)
        result.problem = PlaybackRunText::tr("job %1 is missing").arg(violation->job);
    return result;
}

Sequence::Item::Role playbackRoleOf(const Playback::Event &event)
{
    using enum Playback::Event::Kind;
    using Role = Sequence::Item::Role;
    if (event.kind == Kill || event.kind == PowerCut || event.kind == Error || event.kind == Pause)
        return Role::Fault;
    return event.kind == Reply ? Role::Result : event.isWrong ? Role::Harm : event.found.isEmpty() ? Role::None : Role::Check;
}

class PlaybackSequenceBuilder
{
public:
    PlaybackSequenceBuilder(const Playback &playback, StepDetail detail)
        : m_playback(playback), m_separator(detail == StepDetail::OneLine ? u' ' : u'\n'),
          m_isRace(std::ranges::count(playback.events, 1, &Playback::Event::process) > 0), m_database(m_isRace ? 3 : 2)
    {
    }

    Sequence build()
    {
        using Role = Sequence::Lane::Role;
        m_sequence.lanes.append({Role::Client, PlaybackRunText::tr("client")});
        for (int process = 1; process < m_database; ++process)
            m_sequence.lanes.append(
                {Role::Worker, m_isRace ? PlaybackRunText::tr("process %1").arg(process) : PlaybackRunText::tr("process")});
        m_sequence.lanes.append({Role::Database, PlaybackRunText::tr("database")});
        for (int i = 0; i < m_playback.events.size(); ++i)
            add(i);
        return m_sequence;
    }

private:
    using Kind = Playback::Event::Kind;
    using ItemKind = Sequence::Item::Kind;

    QString rowsText(int tables) const
    {
        const TableSnapshot &snapshot = m_playback.tables[tables];
        const qint64 jobs = snapshot.table(QStringLiteral("jobs")).rowCount;
        const qint64 records = snapshot.table(QStringLiteral("requests")).rowCount;
        return snapshot.isIntact ? PlaybackRunText::tr("jobs %1, requests %2").arg(jobs).arg(records)
                                 : PlaybackRunText::tr("corrupt");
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

    bool waitsAfter(int index) const
    {
        const QList<Playback::Event> &events = m_playback.events;
        const auto next = std::ranges::find(events.begin() + index + 1, events.end(), events[index].process,
                                            &Playback::Event::process);
        return next != events.end() && next->kind == Kind::Wait && next->source == events[index].source;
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
            item.effect = {{}, item.tone, rowsText(event.tables), item.tone};
        }
        int &span = m_transactions[event.process];
        if (event.label == u"BEGIN" && waitsAfter(index)) { // Its transaction begins only when it has the lock.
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
        const int lane = 1 + event.process;
        Sequence::Item item{ItemKind::Step, event.isWrong ? Tone::Bad : Tone::Plain,
                            lane,           -1,
                            event.label,    {index, index, 0, playbackAttemptOf(m_playback, index)}};
        const auto set = [&](ItemKind kind, Tone tone, int from, int to = -1) {
            item = {kind, event.isWrong ? Tone::Bad : tone, from, to, item.text, item.source};
        };
        switch (event.kind) {
        case Kind::Statement:
        case Kind::Commit: addStep(index, item); break;
        case Kind::Request:
            set(ItemKind::Message, Tone::Plain, 0, lane);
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
            item.text = rowsText(event.tables);
            set(ItemKind::State, Tone::Plain, m_database);
            break;
        }
        if (event.kind == Kind::Wait)
            extendOpenTransaction(1 - event.process, index);
        item.role = playbackRoleOf(event);
        m_sequence.items << item;
    }

    const Playback &m_playback;
    QChar m_separator;
    bool m_isRace;
    int m_database;
    Sequence m_sequence;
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
