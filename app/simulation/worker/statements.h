#pragma once

#include "model/design/design.h"

#include <QStringList>

#include <string>

/// The SQL that workers and relays execute.
namespace retrylab::statements {

inline constexpr char16_t kBeginImmediate[] = u"BEGIN IMMEDIATE", kBeginDeferred[] = u"BEGIN DEFERRED", kCommit[] = u"COMMIT";
inline constexpr char16_t kRollBack[] = u"ROLLBACK";

inline constexpr char16_t kLookUp[] = u"SELECT payload, result FROM requests WHERE scope=:scope AND rid=:rid";
inline constexpr char16_t kLookUpReserved[] = u"SELECT payload, result, rowid, stored_at FROM requests "
                                              u"WHERE scope=:scope AND rid=:rid";
inline constexpr char16_t kJobOfKey[] = u"SELECT payload, id FROM jobs WHERE scope=:scope AND rid=:rid";
inline constexpr char16_t kValueOf[] = u"SELECT payload, id, rid FROM jobs WHERE scope=:scope";

inline constexpr char16_t kInsertRecord[] = u"INSERT INTO requests(scope, rid, payload, result, stored_at) "
                                            u"VALUES(:scope, :rid, :payload, :result, :now)";
inline constexpr char16_t kReserve[] = u"INSERT INTO requests(scope, rid, payload, result, stored_at) "
                                       u"VALUES(:scope, :rid, :payload, NULL, :now) ON CONFLICT DO NOTHING";
// Both are compare-and-swap updates: stored_at identifies the reservation.
inline constexpr char16_t kTakeOver[] = u"UPDATE requests SET stored_at=:now "
                                        u"WHERE scope=:scope AND rid=:rid AND result IS NULL AND stored_at=:seen";
inline constexpr char16_t kFinish[] = u"UPDATE requests SET result=:result "
                                      u"WHERE scope=:scope AND rid=:rid AND result IS NULL AND stored_at=:seen";

inline constexpr char16_t kInsertOutbox[] = u"INSERT INTO outbox(recipient, text) VALUES(:scope, :payload)";
inline constexpr char16_t kPickMessage[] = u"SELECT id, recipient, text FROM outbox WHERE sent_at IS NULL ORDER BY id LIMIT 1";
inline constexpr char16_t kMarkSent[] = u"UPDATE outbox SET sent_at=:now WHERE id=:id";

/// An expression that chooses a job's ID within the statement that stores it, so that no other worker can take it.
/// It is :id if that is set. Otherwise, with :chooses and :skips, it avoids the IDs that records have promised.
std::u16string newJobId();
/// Inserts a record with the ID that its job will get, and returns its rowid and that ID.
const char16_t *insertRecordBeforeJob(const Design &design);

/// `id` is the SQL expression for a new job's ID.
std::u16string insertJob(const std::u16string &id);
std::u16string insertKeyedJob(const std::u16string &id);
std::u16string setValue(const std::u16string &id);

/// The statements that a step of this design can execute, for display. The expression that chooses a job's ID is abbreviated
/// to a parameter. Empty if the step does not use the database.
QStringList ofStep(const Design &design, Step step);

} // namespace retrylab::statements
