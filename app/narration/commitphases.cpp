#include "narration/commitphases.h"

#include "storage/durability/syncstate.h"

#include <QCoreApplication>

#include <algorithm>

namespace retrylab {

namespace {

struct PhaseText
{
    Q_DECLARE_TR_FUNCTIONS(CommitPhase)
};

enum class WritePurpose {
    Create,
    JournalHeader,
    JournalPages,
    JournalSeal,
    WalHeader,
    WalPages,
    DatabasePages,
    Sync,
    Commit,
    Other
};

WritePurpose purposeOf(const FileOp &op)
{
    constexpr qint64 sealBytes = 12; // The magic number and the page count (sqlite.org/fileformat2.html, section 3).
    if (removesJournal(op))
        return WritePurpose::Commit;
    if (op.isSync())
        return WritePurpose::Sync;
    if (op.kind != FileOpKind::Write)
        return op.kind == FileOpKind::Create ? WritePurpose::Create : WritePurpose::Other;
    if (op.role == FileRole::Journal && op.offset == 0)
        return op.bytes == sealBytes ? WritePurpose::JournalSeal : WritePurpose::JournalHeader;
    if (op.role == FileRole::Journal)
        return WritePurpose::JournalPages;
    if (op.role == FileRole::Wal)
        return writesPages(op) ? WritePurpose::WalPages : WritePurpose::WalHeader;
    return WritePurpose::DatabasePages;
}

} // namespace

QString CommitPhase::text() const
{
    constexpr qint64 smallestPage = 512; // Page numbers, checksums and frame headers are separate, smaller writes.
    const FileOp &first = ops.constFirst();
    const auto pages = std::ranges::count_if(ops, [](const FileOp &op) { return op.bytes >= smallestPage; });
    const auto counted = [pages](const QString &one, const QString &many) { return pages == 1 ? one : many.arg(pages); };
    const auto withDirectory = [this](const QString &text) {
        return ops.constLast().kind == FileOpKind::SyncDirectory ? PhaseText::tr("%1, then fsync the directory").arg(text) : text;
    };
    switch (purposeOf(first)) {
    case WritePurpose::Create:
    case WritePurpose::JournalHeader:
        return first.role == FileRole::Wal ? PhaseText::tr("create the WAL") : PhaseText::tr("start the journal");
    case WritePurpose::JournalPages:
        return counted(PhaseText::tr("copy 1 page to the journal"), PhaseText::tr("copy %1 pages to the journal"));
    case WritePurpose::JournalSeal: return PhaseText::tr("mark the journal as valid");
    case WritePurpose::WalHeader: return PhaseText::tr("write the WAL header");
    case WritePurpose::WalPages:
        return counted(PhaseText::tr("append 1 page to the WAL (the commit point)"),
                       PhaseText::tr("append %1 pages to the WAL (the commit point)"));
    case WritePurpose::DatabasePages:
        return counted(PhaseText::tr("write 1 page to the database"), PhaseText::tr("write %1 pages to the database"));
    case WritePurpose::Sync:
        return withDirectory(first.role == FileRole::Journal ? PhaseText::tr("fsync the journal")
                             : followsWalHeader              ? PhaseText::tr("fsync the WAL header")
                             : first.role == FileRole::Wal   ? PhaseText::tr("fsync the WAL")
                                                             : PhaseText::tr("fsync the database"));
    case WritePurpose::Commit:
        return withDirectory(first.kind == FileOpKind::Delete     ? PhaseText::tr("delete the journal (the commit point)")
                             : first.kind == FileOpKind::Truncate ? PhaseText::tr("truncate the journal (the commit point)")
                                                                  : PhaseText::tr("zero the journal header (the commit point)"));
    case WritePurpose::Other: break;
    }
    return fileOpLabel(first);
}

QList<CommitPhase> commitPhasesOf(const QList<QList<FileOp>> &stepOps)
{
    QList<CommitPhase> phases;
    for (int step = 0; step < stepOps.size(); ++step) {
        for (int index = 0; index < stepOps[step].size(); ++index) {
            const FileOp &op = stepOps[step][index];
            const auto continuesLast = [&] {
                const WritePurpose before = purposeOf(phases.constLast().ops.constLast()), now = purposeOf(op);
                return !op.isOwnCall() || (op.kind == FileOpKind::Write && before == now) ||
                       (before == WritePurpose::Create && now == WritePurpose::JournalHeader);
            };
            if (index > 0 && continuesLast())
                phases.last().ops.append(op);
            else
                phases.append({step, index, {op}, index > 0 && purposeOf(stepOps[step][index - 1]) == WritePurpose::WalHeader});
        }
    }
    return phases;
}

} // namespace retrylab
