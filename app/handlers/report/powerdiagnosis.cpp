#include "handlers/report/powerdiagnosis.h"

#include "handlers/report/runtext.h"
#include "handlers/report/tracequery.h"
#include "support/i18n/contexts.h"

#include <QRegularExpression>

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

const QString kSetsLevel = uR"(PRAGMA\s+(?:\w+\.)?synchronous\s*[=(])"_s;

/// The name of the level that the PRAGMA asks for. Empty if SQLite does not know it.
QString requestedLevel(const TraceEntry &pragma)
{
    static const QRegularExpression value(uR"([=(]\W*(\w+))"_s);
    static const QStringList levels = u"OFF NORMAL FULL EXTRA"_s.split(u' ');
    const QString word = value.match(pragma.text).captured(1).toUpper();
    if (word == u"NO" || word == u"FALSE")
        return u"OFF"_s;
    if (word == u"ON" || word == u"YES" || word == u"TRUE")
        return u"NORMAL"_s;
    if (!word.isEmpty() && word.front().isDigit())
        return levels.value(word.toInt());
    return levels.contains(word) ? word : QString();
}

bool hasCommit(const QList<TraceEntry> &trace)
{
    return std::ranges::count(trace, TraceEntry::Kind::Unlock, &TraceEntry::kind) > 0;
}

/// Why the level that the program meant to set was not in effect. The cause is empty if it was.
ProgramDiagnosis ineffectivePragma(const ProgramFailure &failure, const QList<TraceEntry> &trace, const CommitSettings &settings)
{
    const auto blame = [](const TraceEntry *pragma, const QString &text) {
        return ProgramDiagnosis{.cause = text.arg(lineOfEntry(pragma)), .source = pragma->source};
    };
    const QString misspellsName = uR"(PRAGMA\s+(\w+\.)?+(?!synchronous\b)(s[iy]n?c\w*\s*[=(]|\w+\s*[=(]\W*EXTRA\b))"_s;
    if (const TraceEntry *misspelt = lastStatement(trace, misspellsName))
        return blame(misspelt, ProgramText::tr("Line %1 misspells “synchronous”, so SQLite ignores it."));
    const QString elsewhere = ProgramText::tr("Line %1 sets the level on another connection. It is not stored in the file.");
    const TraceEntry *setting = lastStatement(trace, kSetsLevel);
    if (!setting) {
        const TraceEntry *earlier = lastStatement(failure.steps.constFirst().result.runs.value(0).end.trace, kSetsLevel);
        return earlier ? blame(earlier, elsewhere) : ProgramDiagnosis();
    }
    const QString level = requestedLevel(*setting);
    if (level.isEmpty())
        return blame(setting, ProgramText::tr("Line %1 sets an unknown level, which SQLite treats as NORMAL."));
    if (std::ranges::any_of(settings.levels, [&level](Synchronous one) { return synchronousWord(one) == level; }))
        return {};
    const bool isTooLate = hasCommit(entriesBefore(trace, *setting)) && !hasCommit(entriesAfter(trace, *setting));
    return blame(setting, isTooLate ? ProgramText::tr("Line %1 sets the level only after the commit.") : elsewhere);
}

ProgramDiagnosis lowLevel(const QList<TraceEntry> &trace, const CommitSettings &settings)
{
    const TraceEntry *setting = lastStatement(trace, kSetsLevel);
    // The level may be right for a journal mode that the program failed to select.
    const bool missesWal = settings.journal != Journal::Wal && lastStatement(trace, uR"(PRAGMA\b.*\bWAL)"_s);
    return {.cause = ProgramText::tr("With synchronous=%1 and journal_mode=%2, SQLite skips an fsync that the commit needs.")
                         .arg(levelText(settings), journalWord(settings.journal)),
            .source = setting && !missesWal ? setting->source : std::nullopt};
}

} // namespace

ProgramDiagnosis powerDiagnosisOf(const ProgramFailure &failure, const PowerCutFinding &cut)
{
    const QString lesson = u"10-power-cut"_s;
    if (!cut.lostFiles.isEmpty()) {
        return {.cause = ProgramText::tr("The program never calls fsync on these files, so their contents are lost: %1")
                             .arg(inOneLine(cut.lostFiles.join(u", "_s)) + u'.'),
                .remedy = ProgramText::tr("Call fsync on them before the reply, or store their data in the database."),
                .lesson = lesson};
    }
    const QString remedy = ProgramText::tr("Execute PRAGMA synchronous=%1 before BEGIN, on every connection that commits.");
    if (!cut.settings || cut.settings->levels.contains(Synchronous::Extra))
        return {.remedy = remedy.arg(synchronousWord(Synchronous::Extra)), .lesson = lesson};
    const QList<TraceEntry> &trace = failure.cause().result.runs.constLast().end.trace;
    ProgramDiagnosis diagnosis = ineffectivePragma(failure, trace, *cut.settings);
    if (diagnosis.cause.isEmpty())
        diagnosis = lowLevel(trace, *cut.settings);
    diagnosis.remedy = remedy.arg(
        synchronousWord(cut.settings->journal == Journal::Delete ? Synchronous::Extra : Synchronous::Full));
    diagnosis.lesson = lesson;
    return diagnosis;
}

} // namespace retrylab
