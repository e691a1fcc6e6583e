#include "pages/coding/trymarks.h"

#include "handlers/interactive/interactiverun.h"
#include "handlers/report/servicetext.h"
#include "handlers/report/traceevents.h"

#include <QCoreApplication>
#include <QFileInfo>

namespace retrylab {

namespace {

class TryMarks
{
    Q_DECLARE_TR_FUNCTIONS(TryMarks)

public:
    TryMarks(const InteractiveRun &run, const InteractiveRun::Attempt &attempt, QString fileName, bool isRace)
        : m_assignment(*run.assignment), m_attempt(attempt), m_fileName(std::move(fileName)), m_isRace(isRace)
    {
    }

    QList<LineMark> position() const
    {
        using Kind = LineMark::Kind;
        const SteppedProcess::Status &status = m_attempt.status;
        const int line = lineOf(status.progress.line);
        if (!m_attempt.hasEnded()) {
            const QString label = status.state == SteppedProcess::State::Sleeping ? tr("process %1 waits") : tr("process %1");
            return {{line, m_attempt.process == 0 ? Kind::Current : Kind::OtherProcess, label.arg(m_attempt.number), true}};
        }
        const QString cross = QStringLiteral("✕ ");
        if (status.wasKilledBeforeLine)
            return {{line, Kind::Fault, cross + named(tr("killed before line %1").arg(line)), true, true}};
        if (status.error || status.end.reason != ProgramEnd::Reason::Exited)
            return {{line, Kind::Fault, cross + named(tr("stopped here")), true}};
        for (const TraceEntry &entry : status.progress.trace) {
            if (entry.kind == TraceEntry::Kind::Exception)
                return {{lineOf(entry.source), Kind::Fault, cross + named(entry.text), true}};
        }
        return {};
    }

    /// By line.
    QMap<int, QString> notes() const
    {
        const RunProgress &progress = m_attempt.status.progress;
        QMap<int, QString> results = traceResults();
        for (const auto &[line, name] : progress.handled.asKeyValueRange())
            results[line] = tr("caught %1").arg(name);
        for (const auto &[line, changes] : progress.variables.asKeyValueRange()) {
            QString &result = results[line];
            result += result.isEmpty() || changes.isEmpty() ? changes : QStringLiteral(" · ") + changes;
        }
        results.removeIf([](QMap<int, QString>::iterator result) { return result->isEmpty(); });
        return results;
    }

    QString named(const QString &text) const
    {
        return m_isRace ? tr("process %1: %2").arg(QString::number(m_attempt.number), text) : text;
    }

private:
    /// By line, for its latest execution.
    QMap<int, QString> traceResults() const
    {
        const RunProgress &progress = m_attempt.status.progress;
        QMap<int, QString> results;
        for (const TraceEntry &entry : progress.trace) {
            const int line = lineOf(entry.source);
            const QString rows = entry.rows ? entry.rows->mid(0, 3).join(u", ") +
                                                  (entry.rows->size() > 3 ? QStringLiteral(", …") : QString())
                                            : QString();
            if (entry.service)
                results[line] = entry.service->hasTimedOut() ? QStringLiteral("Timeout")
                                                             : callOutcomeText(*entry.service, m_assignment);
            else if (entry.kind == TraceEntry::Kind::CaughtError)
                results[line] = entry.text;
            else if (entry.rows && rows.isEmpty())
                results[line] = tr("no row");
            else if (entry.kind == TraceEntry::Kind::Statement)
                results[line] = rows.isEmpty() || progress.variables.value(line).contains(rows) ? QString()
                                                                                                : tr("found %1").arg(rows);
        }
        if (const TraceEntry *reply = replyEntry(progress.trace, m_attempt.exchange))
            results[lineOf(reply->origin ? reply->origin : reply->source)] = resultLabel(m_attempt.exchange);
        return results;
    }

    /// The editor ignores line 0.
    int lineOf(const std::optional<SourceLine> &source) const
    {
        return source && QFileInfo(source->file).fileName() == m_fileName ? source->line : 0;
    }

    const Assignment &m_assignment;
    const InteractiveRun::Attempt &m_attempt;
    QString m_fileName;
    bool m_isRace;
};

} // namespace

QList<LineMark> tryMarks(const InteractiveRun &run, const QString &code, const QString &fileName)
{
    if (run.active < 0 || run.attempts[run.active].code != code)
        return {};
    QList<LineMark> positions, notes;
    for (int process = 0; process < InteractiveRun::maxProcesses; ++process) {
        if (const InteractiveRun::Attempt *attempt = run.attemptOf(process)) {
            const TryMarks marks(run, *attempt, fileName, run.isRace());
            positions = attempt == &run.attempts[run.active] ? marks.position() + positions : positions + marks.position();
            const InteractiveRun::Attempt *other = run.attemptOf(1 - process);
            const QMap<int, QString> own = marks.notes(),
                                     others = other ? TryMarks(run, *other, fileName, true).notes() : QMap<int, QString>();
            for (const auto &[line, text] : own.asKeyValueRange()) {
                if (const bool isShared = others.value(line) == text; !isShared || process == 0)
                    notes.append(
                        {line, LineMark::Kind::Note, isShared ? TryMarks::tr("both: %1").arg(text) : marks.named(text), true});
            }
        }
    }
    if (const InteractiveRun::Attempt *killed = run.killedBeforeRetry(); killed && killed->code == code) {
        for (LineMark mark : TryMarks(run, *killed, fileName, false).position()) {
            mark.kind = LineMark::Kind::Note;
            mark.label = QStringLiteral("✕ ") + TryMarks::tr("earlier kill");
            notes.prepend(mark);
        }
    }
    return positions + notes;
}

} // namespace retrylab
