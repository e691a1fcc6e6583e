#pragma once

#include "handlers/report/playback.h"

namespace retrylab {

/// Follows the rows that each process has written in its open transaction, and those that a rollback has discarded.
/// `committed` is the state of the file at the time.
class UncommittedRows
{
public:
    /// `visible` is as TraceEntry::visibleRows.
    void see(int process, const QList<QStringList> &visible, const TableSnapshot &committed);
    /// Returns whether rows were rolled back.
    bool endTransaction(int process, const TableSnapshot &committed);
    void forgetRolledBack();
    QList<Playback::UncommittedRow> rows(const TableSnapshot &committed) const;

private:
    QList<Playback::UncommittedRow> m_rows;
};

} // namespace retrylab
