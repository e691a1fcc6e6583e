#include "course/progress/programwarning.h"

#include <QCoreApplication>

#include <array>

namespace retrylab {

namespace {

struct WarningText
{
    Q_DECLARE_TR_FUNCTIONS(Warnings)
};

struct WarningRow
{
    const char *id;
    const char *name;
    const char *text;
};

/// In the order of ProgramWarning.
constexpr std::array kWarningRows{
    WarningRow{
        "refuses-long-key", QT_TRANSLATE_NOOP("Warnings", "refuses long keys"),
        QT_TRANSLATE_NOOP("Warnings", "The program refuses very long keys. That is safe, but clients need to know the limit.")},
    WarningRow{"refuses-empty-key", QT_TRANSLATE_NOOP("Warnings", "refuses empty keys"),
               QT_TRANSLATE_NOOP("Warnings",
                                 "The program refuses an empty scope or request ID. That is safe, because it changes nothing.")},
    WarningRow{"refuses-empty-payload", QT_TRANSLATE_NOOP("Warnings", "refuses empty payloads"),
               QT_TRANSLATE_NOOP("Warnings", "The program refuses an empty payload. That is safe, because it changes nothing.")},
    WarningRow{"refuses-option", QT_TRANSLATE_NOOP("Warnings", "takes a value for an option"),
               QT_TRANSLATE_NOOP("Warnings", "The program takes the value “-n” for an option and refuses the "
                                             "request. That is safe, but such a value is data here.")},
    WarningRow{"race-constraint-error", QT_TRANSLATE_NOOP("Warnings", "constraint error in a race"),
               QT_TRANSLATE_NOOP("Warnings",
                                 "In a race, a constraint stops the second INSERT, so a real client gets an error and must "
                                 "retry. That is safe, but BEGIN IMMEDIATE before the lookup would make it wait for its reply. "
                                 "An INSERT after that transaction must expect the row to exist.")},
    WarningRow{"race-lock-error", QT_TRANSLATE_NOOP("Warnings", "lock error in a race"),
               QT_TRANSLATE_NOOP("Warnings", "In a race, a real client gets “database is locked” and must retry. That is safe, "
                                             "but BEGIN IMMEDIATE before the lookup, on a connection with a timeout, would make "
                                             "it wait for its reply. SQLite ignores the timeout once a transaction has read.")},
    WarningRow{"race-short-timeout", QT_TRANSLATE_NOOP("Warnings", "short lock timeout"),
               QT_TRANSLATE_NOOP("Warnings", "In a race, a real client gets “database is locked” and must retry. That is safe, "
                                             "but with a longer timeout on the connection it would wait for its reply.")},
    WarningRow{"call-holds-write-lock", QT_TRANSLATE_NOOP("Warnings", "call holds the write lock"),
               QT_TRANSLATE_NOOP("Warnings", "A call to the service holds the write lock, so a slow service delays every other "
                                             "request. Make the call outside any transaction.")},
    WarningRow{"call-holds-read-lock", QT_TRANSLATE_NOOP("Warnings", "call holds a read lock"),
               QT_TRANSLATE_NOOP("Warnings", "A call to the service holds a read lock, which blocks writers. Finish reading "
                                             "first, for example with fetchall(), and make the call outside any transaction.")},
    WarningRow{"joined-key", QT_TRANSLATE_NOOP("Warnings", "key joined with a separator"),
               QT_TRANSLATE_NOOP("Warnings",
                                 "The key joins the scope and the request ID with a separator. Such keys collide if an ID "
                                 "contains the separator, as “a:b” + “c” and “a” + “b:c” do. repr((scope, rid)) cannot.")},
    WarningRow{"clock-key", QT_TRANSLATE_NOOP("Warnings", "key made from the clock"),
               QT_TRANSLATE_NOOP("Warnings", "The key is made from the clock, so two requests at the same instant "
                                             "get the same key. Use a random UUID, or a unique ID.")},
    WarningRow{"short-key", QT_TRANSLATE_NOOP("Warnings", "short key"),
               QT_TRANSLATE_NOOP("Warnings", "The keys seem to have fewer than a trillion possible values, so a busy service "
                                             "will see two requests with the same key. Use a whole UUID or hash.")},
    WarningRow{"relay-falls-behind", QT_TRANSLATE_NOOP("Warnings", "relay falls behind"),
               QT_TRANSLATE_NOOP("Warnings", "One pass of the relay leaves queued emails unsent although the service works, so "
                                             "the queue grows whenever requests come faster. Repeat until no email is left.")},
    WarningRow{"no-jitter", QT_TRANSLATE_NOOP("Warnings", "no jitter"),
               QT_TRANSLATE_NOOP("Warnings",
                                 "The waits are the same in every process, so clients that fail together also retry "
                                 "together. They need jitter, such as random.uniform(0, wait) without a fixed seed.")},
    WarningRow{"waits-shrink", QT_TRANSLATE_NOOP("Warnings", "waits shrink"),
               QT_TRANSLATE_NOOP("Warnings", "The waits get shorter again during an outage, so the load on the "
                                             "server returns. Once they reach their limit, keep them there.")},
    WarningRow{"wall-clock-deadline", QT_TRANSLATE_NOOP("Warnings", "deadline on the wall clock"),
               QT_TRANSLATE_NOOP("Warnings",
                                 "When the system clock is set back, the client retries after the server has forgotten "
                                 "its key, which can duplicate the job. Measure the deadline with time.monotonic().")},
    WarningRow{"race-wal-switch", QT_TRANSLATE_NOOP("Warnings", "lock error while switching to WAL"),
               QT_TRANSLATE_NOOP(
                   "Warnings", "When two requests both switch a new file to WAL, one can get “database is locked”, whatever its "
                               "timeout. Retry that PRAGMA after the error, or switch once when the database is created.")},
};
static_assert(kWarningRows.size() == std::size_t(ProgramWarning::RaceWalSwitch) + 1);

} // namespace

QString warningId(ProgramWarning warning)
{
    return QString::fromLatin1(kWarningRows.at(std::size_t(warning)).id);
}

std::optional<ProgramWarning> warningWithId(QStringView id)
{
    for (std::size_t i = 0; i < kWarningRows.size(); ++i) {
        if (id == QLatin1String(kWarningRows.at(i).id))
            return ProgramWarning(i);
    }
    return std::nullopt;
}

QString warningName(ProgramWarning warning)
{
    return WarningText::tr(kWarningRows.at(std::size_t(warning)).name);
}

QString warningText(ProgramWarning warning)
{
    return WarningText::tr(kWarningRows.at(std::size_t(warning)).text);
}

QStringList warningLines(const QList<ProgramWarning> &warnings)
{
    QStringList lines;
    for (const ProgramWarning warning : warnings)
        lines << WarningText::tr("Warning: %1").arg(warningText(warning));
    return lines;
}

QString passedText(qsizetype warnings)
{
    return warnings == 0   ? WarningText::tr("passed")
           : warnings == 1 ? WarningText::tr("passed, with 1 warning")
                           : WarningText::tr("passed, with %1 warnings").arg(warnings);
}

} // namespace retrylab
