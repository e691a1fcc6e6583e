#pragma once

#include "model/events/event.h"

#include <QMap>
#include <QSet>

#include <array>
#include <span>

namespace retrylab::consistency {

/// The test's own verdicts, from best to worst.
enum class Ending { Once, Repaired, Nothing, Half, ReusedId, Duplicate, Lost, Corrupt };

inline constexpr std::array effectTables{"jobs", "mails", "charges"};

QString nameOf(Ending ending);
inline bool isHarm(Ending ending)
{
    return ending >= Ending::Half;
}

/// The oracle: what is true of a run after some of its events. It shares no code with the product's own assessment.
class RunTruth
{
public:
    struct Attempt
    {
        QString request;
        QString rid;
        int worker = -1, client = -1, tryNo = 0;
        int first = 0, last = -1; ///< Events. `last` is -1 while a worker is handling it.
    };
    struct StoredRow
    {
        QString request; ///< Empty if it is unknown.
        int event = 0;
        int attempt = -1;
        bool isOpen = false; ///< A record in progress, an unsent message or a charge that has not been refunded.
        QString key = {};    ///< The scope and ID under which it was made.
    };
    struct RequestState
    {
        QSet<int> clients;
        int sends = 0;
        bool isAcknowledged = false, wasToldToWait = false, hasExpired = false, isRepaired = false;
        bool isSuperseded = false;  ///< A newer request has replaced the value that it set.
        bool isOverwritten = false; ///< An older one has.
        bool wasToldOfConflict = false;
        int firstSent = 0;
        int forgotten = -1; ///< The event that first deleted its record.
    };
    using Table = QMap<qint64, StoredRow>;

    RunTruth(const Experiment &experiment, std::span<const Event> events);

    const Experiment &experiment() const { return m_experiment; }
    std::span<const Event> events() const { return m_events; }
    bool has(EventKind kind) const;
    bool hasEnded() const { return m_hasEnded; }
    bool startedEmpty() const { return m_startedEmpty; }
    bool isCorrupt() const { return m_isCorrupt; }
    /// False if the verdict is a matter of interpretation: there are rows of unknown origin, or the designs keep different
    /// things.
    bool isDecidable() const { return m_isDecidable; }
    /// Something failed or arrived twice, or the user intervened.
    bool hadFault() const;

    Table table(const QString &name) const { return m_tables.value(name); }
    /// The row counts just after an event.
    Counts countsAfter(int event) const { return m_counts[event]; }
    /// Refunded charges and sent messages do not count.
    int rowsOf(const QString &request, const QString &table) const;
    /// The largest number of jobs, emails or charges.
    int copiesOf(const QString &request) const;
    /// Whether the attempt that reserved its key is still running.
    bool isKeyHeld(const QString &request) const;

    /// Those that this client has sent, or all of them for -1.
    QStringList requests(int client = -1) const;
    RequestState state(const QString &request) const { return m_requests.value(request); }
    /// Whether the server would recognise or reject a retry.
    bool isRemembered(const QString &request) const;
    Ending endingOf(const QString &request) const;
    /// Also true for a harm that is not its ending.
    bool hasEnding(const QString &request, Ending ending) const;
    /// It reused the key of another request, and was rejected with nothing done.
    bool isRefused(const QString &request) const;
    Ending worstEnding() const;

private:
    void apply(const Event &event, int index);
    void applyRows(const Event &event, int index);
    void applyServices(const SeenOutside &outside, int index);
    void applySend(const Event &event, int index);
    /// The payload is needed only if no attempt of this run made the row.
    StoredRow rowFrom(const Origin &origin, int index, const QString &payload, bool isOpen = false) const;
    QString requestOf(const Request &request) const;
    /// The request of the first record with this key.
    QString recordedRequest(const QString &key) const;
    bool isLost(const QString &request) const;
    bool reusesId(const QString &request) const;
    void endAttempt(int worker, int index);
    bool eitherDesign(bool (*matches)(const Design &)) const;

    Experiment m_experiment;
    std::span<const Event> m_events;
    QMap<QString, Table> m_tables;
    QList<Counts> m_counts;
    QMap<QString, RequestState> m_requests; ///< By the payload and key with which each was first sent.
    QMap<QString, QString> m_aliases;
    QMap<int, QList<Request>> m_sentByClient;
    QList<StoredRow> m_supersededValues;
    QList<Attempt> m_attempts;
    QMap<int, int> m_attemptOfWorker;
    bool m_startedEmpty = true, m_hasEnded = false, m_isCorrupt = false, m_isDecidable = true;
};

/// The keys of a table's rows, read with SQL. Nothing if the file cannot be read.
std::optional<QList<qint64>> keysInFile(const QString &file, const QString &table);

} // namespace retrylab::consistency
