#include "simulation/lab/ownrows.h"

#include <QCryptographicHash>
#include <QDataStream>
#include <QFileInfo>
#include <QIODevice>
#include <QSettings>

#include <algorithm>

namespace retrylab {

namespace {

constexpr QStringView kSetting = u"ownRows";
constexpr qsizetype kMostKnown = 50;

/// Empty if not all rows are here.
QString digestOf(const QString &file, const Tables &rows)
{
    if (rows.damage.any() || rows.counts != Counts{rows.jobs.size(), rows.records.size()} || rows.messages != rows.outbox.size())
        return {};
    QByteArray bytes;
    QDataStream out(&bytes, QIODevice::WriteOnly);
    out.setVersion(QDataStream::Qt_6_4);
    out << QFileInfo(file).canonicalFilePath();
    const auto number = [&out](const std::optional<qint64> &value) { out << value.has_value() << value.value_or(0); };
    for (const JobRow &job : rows.jobs)
        job.hasKey() ? out << job.id << job.payload << job.scope << job.rid : out << job.id << job.payload;
    out << rows.counts.jobs;
    for (const RecordRow &record : rows.records) {
        out << record.rowid << record.scope << record.rid << record.payload << record.storedAt;
        number(record.result);
    }
    out << rows.counts.records;
    for (const OutboxRow &message : rows.outbox) {
        out << message.id << message.recipient << message.text;
        number(message.sentAt);
    }
    return QString::fromLatin1(QCryptographicHash::hash(bytes, QCryptographicHash::Sha256).toHex());
}

template<typename Row, typename Entry>
QList<Row> rowsOf(const QList<Entry> &entries)
{
    QList<Row> rows;
    for (const Entry &entry : entries)
        rows.append(entry.row);
    return rows;
}

} // namespace

OwnRows::OwnRows() : m_known(QSettings().value(kSetting).toStringList()) {}

bool OwnRows::learn(const QString &file, const Moment &now)
{
    // What was there at the start is of earlier runs or of others; what came since has its worker, or is of others.
    const auto isOthers = [](const auto &entry) { return entry.isFromOtherProgram(); };
    if (!now.start() || !now.start()->changes || std::any_of(now.jobs().begin(), now.jobs().end(), isOthers) ||
        std::any_of(now.records().begin(), now.records().end(), isOthers) ||
        std::any_of(now.outbox().begin(), now.outbox().end(), isOthers))
        return false;
    const TableChanges &found = now.start()->changes->rows;
    if (!include(file,
                 {found.jobsAdded, found.recordsAdded, found.outboxAdded, found.counts, found.outboxAdded.size(), found.damage}))
        return false;
    const QString digest = digestOf(file, {rowsOf<JobRow>(now.jobs()), rowsOf<RecordRow>(now.records()),
                                           rowsOf<OutboxRow>(now.outbox()), now.counts(), now.outbox().size(), now.damage()});
    if (!digest.isEmpty() && !m_known.contains(digest)) {
        m_known.append(digest);
        m_known = m_known.mid(std::max<qsizetype>(0, m_known.size() - kMostKnown));
        QSettings().setValue(kSetting, m_known);
    }
    return !digest.isEmpty();
}

bool OwnRows::include(const QString &file, const Tables &found) const
{
    if (found.counts == Counts() && found.messages == 0 && !found.damage.any())
        return true;
    const QString digest = digestOf(file, found);
    return !digest.isEmpty() && m_known.contains(digest);
}

} // namespace retrylab
