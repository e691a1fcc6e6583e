#include "narration/committext.h"

#include "narration/commitscene.h"
#include "narration/powercuttext.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

struct CommitText
{
    Q_DECLARE_TR_FUNCTIONS(CommitText)
};

QString removalText(FileOpKind kind)
{
    if (kind == FileOpKind::Delete)
        return CommitText::tr("delete the journal");
    return kind == FileOpKind::Truncate ? CommitText::tr("truncate the journal") : CommitText::tr("clear the journal’s mark");
}

/// What the example of an outcome has on the disk.
class ExampleDisk
{
public:
    ExampleDisk(const CommitAnalysis &commit, const DiskTiles &disk)
    {
        for (qsizetype index = 0; index < commit.tiles.size(); ++index) {
            if (commit.tiles[index].role == FileRole::Database)
                m_database << disk.states[index];
            else if (commit.tiles[index].content == PageTile::Content::Mark)
                m_hasValidJournal = disk.states[index] == TileState::New;
        }
    }
    bool hasValidJournal() const { return m_hasValidJournal; }
    bool isPartlyWritten() const
    {
        return m_database.count(TileState::Old) != m_database.size() && m_database.count(TileState::New) != m_database.size();
    }

private:
    QList<TileState> m_database;
    bool m_hasValidJournal = false;
};

QString corruptionText(const CommitAnalysis &commit, const ExampleDisk &disk)
{
    if (commit.settings.journal == Journal::Wal)
        return CommitText::tr("Only part of the checkpoint reached the database, and the WAL is incomplete too.");
    return disk.isPartlyWritten()
               ? CommitText::tr("Only part of the new pages reached the database, and no complete journal can undo them.")
               : CommitText::tr("The journal is marked as valid but is incomplete, so the rollback damages the database.");
}

QString lossText(const CommitAnalysis &commit, const ExampleDisk &disk)
{
    if (commit.settings.journal == Journal::Wal)
        return CommitText::tr("The WAL lacks part or all of the commit, so SQLite ignores it. The database is intact.");
    return disk.hasValidJournal() ? CommitText::tr("The journal is still on the disk, so SQLite rolls the commit back.")
                                  : CommitText::tr("The new pages had not reached the disk.");
}

QString commitHarmText(const CommitAnalysis &commit, const CommitOutcome &outcome)
{
    const ExampleDisk disk(commit, outcome.example);
    if (!outcome.rows)
        return corruptionText(commit, disk);
    if (outcome.rows->jobs > outcome.rows->records)
        return CommitText::tr("The commit is only partly applied: the job is there, but its record is not.");
    if (outcome.rows->jobs < outcome.rows->records)
        return CommitText::tr("The commit is only partly applied: the record is there, but its job is not.");
    return lossText(commit, disk);
}

/// Names the omitted fsync, and no level to use instead: the next one need not be safe either.
QString omissionText(const CommitAnalysis &commit, const CommitOutcome &outcome)
{
    const auto omits = [&commit](CommitAction action) {
        return std::ranges::any_of(commit.steps,
                                   [action](const CommitStep &step) { return step.action == action && step.neededLevel; });
    };
    const QString level = synchronousWord(commit.settings.synchronous);
    if (std::ranges::none_of(commit.steps, [](const CommitStep &step) { return step.isSync() && !step.neededLevel; }))
        return CommitText::tr("%1 never calls fsync, so writes arrive in any order, or not at all.").arg(level);
    if (!outcome.rows && omits(CommitAction::SyncJournalPages))
        return CommitText::tr("%1 omits the fsync before the mark, so the mark can arrive first.").arg(level);
    if (outcome.rows && omits(CommitAction::SyncRemoval)) {
        return commit.settings.journal == Journal::Delete
                   ? CommitText::tr("A deletion is durable only after another fsync of the directory, which %1 omits.").arg(level)
                   : CommitText::tr("%1 omits the fsync that makes the journal’s removal durable.").arg(level);
    }
    if (outcome.rows && omits(CommitAction::SyncWal))
        return CommitText::tr("%1 omits the fsync of the WAL before the reply.").arg(level);
    return {};
}

QString harmlessText(const CommitAnalysis &commit, const AnalysedCut &cut, const CommitOutcome &outcome)
{
    const bool isCreatedByRetry = outcome.reply && outcome.reply->kind == ReplyKind::New;
    if (isCreatedByRetry && ExampleDisk(commit, cut.disk).hasValidJournal())
        return CommitText::tr("SQLite restores the old pages from the journal. The client’s retry creates the job.");
    if (isCreatedByRetry)
        return CommitText::tr("Nothing is committed, and the database is intact. The client’s retry creates the job.");
    if (outcome.reply)
        return CommitText::tr("The commit survives, and the client’s retry gets %1.").arg(replyWord(outcome.reply->kind));
    if (isBad(cut.worst()))
        return CommitText::tr("By luck, the OS had already written the commit to the disk.");
    return commit.settings.journal == Journal::Wal
               ? CommitText::tr("The commit is on the disk. Until a checkpoint, SQLite reads its pages from the WAL.")
               : CommitText::tr("The commit is on the disk.");
}

QString worstOutcomeSentence(const AnalysedCut &cut)
{
    if (cut.worst() == Verdict::Corrupt)
        return CommitText::tr("The database can be corrupted.");
    return cut.worst() == Verdict::Lost && cut.isAcknowledged
               ? CommitText::tr("The client was told “done”, but the job can be lost.")
               : CommitText::tr("Part of the commit can be lost.");
}

} // namespace

QString commitStepText(const CommitStep &step)
{
    const auto pages = std::ranges::count_if(step.ops, writesWholePage);
    switch (step.action) {
    case CommitAction::CopyToJournal: return CommitText::tr("copy %1 old pages to the journal").arg(pages);
    case CommitAction::SyncJournalPages: return CommitText::tr("fsync the journal’s pages");
    case CommitAction::MarkJournal: return CommitText::tr("mark the journal as valid");
    case CommitAction::WriteDatabase: return CommitText::tr("write %1 new pages to the database").arg(pages);
    case CommitAction::RemoveJournal: return removalText(step.ops.constFirst().kind);
    case CommitAction::AppendToWal: return CommitText::tr("append %1 new pages to the WAL").arg(pages);
    case CommitAction::Reply: return CommitText::tr("reply “done”");
    case CommitAction::Checkpoint: return CommitText::tr("copy %1 pages to the database").arg(pages);
    default: return fileOpLabel(step.ops.value(0));
    }
}

QString commitStepPurpose(const CommitStep &step)
{
    using enum CommitAction;
    switch (step.action) {
    case Start: break;
    case CopyToJournal: return CommitText::tr("Saves them so that an unfinished commit can be undone.");
    case SyncJournalPages: return CommitText::tr("Puts the pages on the disk before the mark can get there.");
    case MarkJournal: return CommitText::tr("After a restart, SQLite rolls back only if the journal’s header has this mark.");
    case SyncJournal: return CommitText::tr("Puts the journal on the disk before the database changes.");
    case SyncJournalCreation: return CommitText::tr("A new file is certain to exist only after an fsync of its directory.");
    case WriteDatabase: return CommitText::tr("Overwrites the old pages.");
    case SyncDatabase: return CommitText::tr("Puts the new pages on the disk before the journal is removed.");
    case RemoveJournal: return CommitText::tr("Completes the commit. Without a valid journal, SQLite does not roll back.");
    case SyncRemoval: return CommitText::tr("Makes the journal’s removal durable. Without it, the journal can reappear.");
    case AppendToWal:
        return CommitText::tr("A page is a block of the file. The commit counts only if all of its pages are in the WAL.");
    case SyncWal: return CommitText::tr("Puts the commit on the disk before the client is told.");
    case Reply: return CommitText::tr("From here on, the client does not retry.");
    case SyncWalForCheckpoint: return CommitText::tr("Puts the WAL on the disk before the database changes.");
    case Checkpoint: return CommitText::tr("Overwrites the old pages.");
    case SyncCheckpoint: return CommitText::tr("Puts the new pages on the disk before the WAL is reused.");
    }
    return {};
}

QString omittedSyncNote(const CommitStep &step)
{
    if (!step.neededLevel)
        return {};
    const QString note = step.neededLevel == Synchronous::Extra ? CommitText::tr("only %1") : CommitText::tr("from %1");
    return note.arg(synchronousWord(*step.neededLevel));
}

QString checkpointTitle()
{
    return CommitText::tr("Later, a checkpoint");
}

QString powerCutMarkText()
{
    return CommitText::tr("power cut");
}

QString commitOperationText(const FileOp &op)
{
    if (op.kind != FileOpKind::Write)
        return shortFileOpLabel(op);
    switch (op.role) {
    case FileRole::Journal: return CommitText::tr("write %L1 bytes to the journal").arg(op.bytes);
    case FileRole::Wal: return CommitText::tr("write %L1 bytes to the WAL").arg(op.bytes);
    case FileRole::Database: break;
    }
    return CommitText::tr("write %L1 bytes to the database").arg(op.bytes);
}

QString commitCutLabel(const CommitAnalysis &commit, int cut)
{
    const AnalysedCut &own = commit.cuts[cut];
    if (own.step < 0)
        return CommitText::tr("before the commit");
    const CommitStep &step = commit.steps[own.step];
    if (step.action == CommitAction::Reply)
        return CommitText::tr("after the reply");
    if (own.operations == 0)
        return CommitText::tr("after “%1”").arg(commitStepText(step));
    return CommitText::tr("after operation %1 of %2 in “%3”").arg(own.operations).arg(step.ops.size()).arg(commitStepText(step));
}

Headline commitHeadline(const CommitAnalysis &commit, int cut)
{
    constexpr auto kind = Headline::Kind::Verdict;
    const AnalysedCut &own = commit.cuts[cut];
    const QString conditions = cutConditions(commit.settings, isBad(own.worst()) ? own.outcomes.size() : 1, true, own.isSampled);
    const QString detail = CommitText::tr("Simulated power cut %1. %2.").arg(commitCutLabel(commit, cut), conditions);
    if (isBad(own.worst()))
        return {kind, worstOutcomeSentence(own), detail, own.worst()};
    if (commit.risk() != PowerCutRisk::NothingLost)
        return {kind, CommitText::tr("This cut does no harm, but another can."), detail,
                Judgement(own.worst(), Qualifier::Lucky)};
    return {kind, CommitText::tr("The job is done once, at every cut."), detail, own.worst()};
}

QString commitOutcomesTitle(const AnalysedCut &cut)
{
    const QString title = cut.outcomes.size() > 1 ? CommitText::tr("After a simulated power cut here, one of these")
                                                  : CommitText::tr("After a simulated power cut here");
    return cut.isSampled ? CommitText::tr("%1 (sampled)").arg(title) : title;
}

QString commitOutcomeText(const CommitAnalysis &commit, int cut, int outcome)
{
    const AnalysedCut &own = commit.cuts[cut];
    const CommitOutcome &one = own.outcomes[outcome];
    if (!isBad(one.verdict))
        return harmlessText(commit, own, one);
    QStringList sentences{commitHarmText(commit, one)};
    if (one.rowsAfterRetry && one.reply)
        sentences << CommitText::tr("The retry gets %1.").arg(replyWord(one.reply->kind));
    if (outcome == 0)
        sentences << omissionText(commit, one);
    return sentences.join(u' ').trimmed();
}

QString commitDescription(const CommitAnalysis &commit, int cut)
{
    QStringList steps;
    for (const CommitStep &step : commit.steps) {
        if (!step.neededLevel)
            steps << commitStepText(step);
    }
    QStringList sentences{commitHeadline(commit, cut).whole(), CommitText::tr("The steps: %1.").arg(steps.join(u", ")),
                          commitScene(commit, cut).description()};
    for (int outcome = 0; outcome < commit.cuts[cut].outcomes.size(); ++outcome)
        sentences << u"%1: %2"_s.arg(verdictWord(commit.cuts[cut].outcomes[outcome].verdict),
                                     commitOutcomeText(commit, cut, outcome));
    return sentences.join(u' ');
}

} // namespace retrylab
