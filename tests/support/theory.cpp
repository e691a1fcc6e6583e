#include "support/theory.h"

namespace retrylab {

const QMap<QString, QList<Expected>> &theory()
{
    using enum Verdict;
    using enum ReplyKind;
    static const QList<Expected> together{
        {"before-begin-immediate", {0, 0}, {1, 1}, Once, New}, {"before-look-up", {0, 0}, {1, 1}, Once, New},
        {"before-insert-job", {0, 0}, {1, 1}, Once, New},      {"before-insert-record", {0, 0}, {1, 1}, Once, New},
        {"before-commit", {0, 0}, {1, 1}, Once, New},          {"before-reply", {1, 1}, {1, 1}, Once, Replay},
        {"after-reply", {1, 1}, {1, 1}, Once, New}};
    static const QList<Expected> outside{
        {"before-look-up", {0, 0}, {1, 1}, Once, New},       {"before-begin-immediate", {0, 0}, {1, 1}, Once, New},
        {"before-insert-job", {0, 0}, {1, 1}, Once, New},    {"before-insert-record", {0, 0}, {1, 1}, Once, New},
        {"before-commit", {0, 0}, {1, 1}, Once, New},        {"before-reply", {1, 1}, {1, 1}, Once, Replay},
        {"after-reply", {1, 1}, {1, 1}, Once, New}};
    // When the write lock is taken makes no difference to a kill: nothing is stored before COMMIT.
    QList<Expected> deferred = together;
    deferred[0].killPoint = "before-begin-deferred";
    // The case in-progress-key-wedged: whoever dies between the two commits leaves a key that no retry gets past, unless
    // it has a lease.
    static const auto reserving = [](const Expected &between) {
        QList<Expected> gaps{{"before-look-up", {0, 0}, {1, 1}, Once, New}, {"before-reserve-record", {0, 0}, {1, 1}, Once, New}};
        for (const char *point : {"before-begin-immediate", "before-insert-job", "before-finish-record", "before-commit"}) {
            gaps << between;
            gaps.last().killPoint = point;
        }
        return gaps << Expected{"before-reply", {1, 1}, {1, 1}, Once, Replay} << Expected{"after-reply", {1, 1}, {1, 1}, Once, New};
    };
    // What is done outside stays done. The retry does it again unless it finds the record, or the service knows the number.
    static const auto reaching = [](const char *begin, const QList<Expected> &last) {
        QList<Expected> gaps;
        for (const char *point : {"before-begin-immediate", "before-look-up", "before-insert-job", "before-insert-record", begin})
            gaps << Expected{point, {0, 0}, {1, 1}, Once, New, 0, 1};
        return gaps + last;
    };
    static const auto replays = [](int done) {
        return QList<Expected>{{"before-reply", {1, 1}, {1, 1}, Once, Replay, done, 1},
                               {"after-reply", {1, 1}, {1, 1}, Once, New, done, 1}};
    };
    const auto beforeCommit = [](const char *step, const Expected &then) { return reaching(step, QList<Expected>{then} + replays(1)); };
    const auto afterCommit = [](const char *step) {
        return reaching("before-commit", QList<Expected>{{step, {1, 1}, {1, 1}, Lost, Replay, 0, 0}} + replays(1));
    };
    // The message is committed with job and record; the client has its answer, and only the relay dies.
    const auto relayed = [](const QList<Expected> &relay) {
        return reaching("before-insert-outbox", QList<Expected>{{"before-commit", {0, 0}, {1, 1}, Once, New, 0, 1}} + replays(0) + relay);
    };
    QList<Expected> checking = together;
    checking.insert(2, {"before-check-age", {0, 0}, {1, 1}, Once, New});
    // Whatever is committed by one COMMIT is there whole or not at all; what comes before it is done by the retry.
    static const auto before = [](std::initializer_list<const char *> points, const Expected &retried) {
        QList<Expected> gaps;
        for (const char *point : points) {
            gaps << retried;
            gaps.last().killPoint = point;
        }
        return gaps;
    };
    const Expected anew{"", {0, 0}, {1, 1}, Once, New}, alone{"", {0, 0}, {1, 0}, Once, New};
    const auto known = [](Counts kept) {
        return QList<Expected>{{"before-reply", kept, kept, Once, Replay}, {"after-reply", kept, kept, Once, New}};
    };
    // A queue that is told nothing but "done": nothing tells that the message was handled.
    const Expected delivered{"", {0, 0}, {1, 0}, OnceNoRecord, New};
    static const QMap<QString, QList<Expected>> all{
        {"claim-first", before({"before-begin-deferred", "before-reserve-record", "before-insert-job", "before-finish-record",
                                "before-commit"}, anew) + known({1, 1})},
        {"job-with-key", before({"before-insert-job-with-key"}, alone) + known({1, 0})},
        // Whoever has its answer does not ask again.
        {"queue-done-first", before({"before-begin-immediate", "before-insert-job", "before-reply"}, delivered)
                                 + QList<Expected>{{"before-commit", {0, 0}, {0, 0}, Lost, New}, {"after-commit", {1, 0}, {1, 0}, OnceNoRecord, New}}},
        {"queue-done-last", before({"before-begin-immediate", "before-insert-job", "before-commit"}, delivered)
                                + QList<Expected>{{"before-reply", {1, 0}, {2, 0}, Duplicate, New}, {"after-reply", {1, 0}, {1, 0}, OnceNoRecord, New}}},
        {"queue-inbox", before({"before-begin-immediate", "before-look-up", "before-insert-record", "before-insert-job",
                                "before-commit"}, anew) + known({1, 1})},
        {"cache-before-commit", before({"before-begin-immediate", "before-look-up-cache", "before-insert-job", "before-keep-in-cache"}, alone)
                                    + QList<Expected>{{"before-commit", {0, 0}, {0, 0}, Lost, Replay}} + known({1, 0})},
        {"cache-after-commit", before({"before-begin-immediate", "before-look-up-cache", "before-insert-job", "before-commit"}, alone)
                                   + QList<Expected>{{"before-keep-in-cache", {1, 0}, {2, 0}, Duplicate, New}} + known({1, 0})},
        // A retry goes on where the last try stopped: the job is there once, and the service knows the number.
        {"payment-phases",
         {{"before-begin-immediate", {0, 0}, {1, 1}, Once, New, 0, 1}, {"before-look-up", {0, 0}, {1, 1}, Once, New, 0, 1},
          {"before-insert-job-with-key", {0, 0}, {1, 1}, Once, New, 0, 1}, {"before-reserve-record", {0, 0}, {1, 1}, Once, New, 0, 1},
          {"before-commit", {0, 0}, {1, 1}, Once, New, 0, 1}, {"before-charge-with-key", {1, 1}, {1, 1}, Once, New, 0, 1},
          {"before-finish-record", {1, 1}, {1, 1}, Once, New, 1, 1}, {"before-reply", {1, 1}, {1, 1}, Once, Replay, 1, 1},
          {"after-reply", {1, 1}, {1, 1}, Once, New, 1, 1}}},
        // Set once more, it is the same.
        {"set-value", {{"before-set-value", {0, 0}, {1, 0}, Once, New}, {"before-reply", {1, 0}, {1, 0}, Once, New},
                       {"after-reply", {1, 0}, {1, 0}, Once, New}}},
        {"set-value-version", before({"before-begin-immediate", "before-check-version", "before-set-value", "before-commit"}, alone)
                                  + known({1, 0})},
        {"refuse-old", checking},
        {"mail-before-commit", beforeCommit("before-send-mail", {"before-commit", {0, 0}, {1, 1}, Duplicate, New, 1, 2})},
        {"mail-after-commit", afterCommit("before-send-mail")},
        {"payment-no-key", beforeCommit("before-charge", {"before-commit", {0, 0}, {1, 1}, Duplicate, New, 1, 2})},
        {"payment-with-key", beforeCommit("before-charge-with-key", {"before-commit", {0, 0}, {1, 1}, Once, New, 1, 1})},
        {"payment-after-commit", afterCommit("before-charge-with-key")},
        // The case relay-dies-after-send: who died between sending and marking sends again.
        {"outbox", relayed({{"relay-before-pick-message", {1, 1}, {1, 1}, Once, New, 0, 1},
                            {"relay-before-send-message", {1, 1}, {1, 1}, Once, New, 0, 1},
                            {"relay-before-mark-sent", {1, 1}, {1, 1}, Duplicate, New, 1, 2},
                            {"relay-after-mark-sent", {1, 1}, {1, 1}, Once, New, 1, 1}})},
        {"outbox-mark-first", relayed({{"relay-before-pick-message", {1, 1}, {1, 1}, Once, New, 0, 1},
                                       {"relay-before-mark-sent", {1, 1}, {1, 1}, Once, New, 0, 1},
                                       {"relay-before-send-message", {1, 1}, {1, 1}, Lost, New, 0, 0},
                                       {"relay-after-send-message", {1, 1}, {1, 1}, Once, New, 1, 1}})},
        {"one-commit", together},
        {"deferred-begin", deferred},
        {"in-progress-key", reserving({"", {0, 1}, {0, 1}, Lost, InProgress})},
        {"in-progress-lease", reserving({"", {0, 1}, {1, 1}, Once, New})},
        {"lookup-outside", outside},
        {"lookup-outside-no-key", outside},
        {"effect-only",
         {{"before-insert-job", {0, 0}, {1, 0}, OnceNoRecord, New},
          {"before-reply", {1, 0}, {2, 0}, Duplicate, New},
          {"after-reply", {1, 0}, {1, 0}, OnceNoRecord, New}}},
        {"effect-first",
         {{"before-look-up", {0, 0}, {1, 1}, Once, New},
          {"before-insert-job", {0, 0}, {1, 1}, Once, New},
          {"before-insert-record", {1, 0}, {2, 1}, Duplicate, New},
          {"before-reply", {1, 1}, {1, 1}, Once, Replay},
          {"after-reply", {1, 1}, {1, 1}, Once, New}}},
        // The case key-first-then-crash: a record without its job, whose retry is answered REPLAY for ever.
        {"record-first",
         {{"before-look-up", {0, 0}, {1, 1}, Once, New},
          {"before-insert-record", {0, 0}, {1, 1}, Once, New},
          {"before-insert-job", {0, 1}, {0, 1}, Lost, Replay},
          {"before-reply", {1, 1}, {1, 1}, Once, Replay},
          {"after-reply", {1, 1}, {1, 1}, Once, New}}},
        {"memory-only",
         {{"before-look-up-memory", {0, 0}, {1, 0}, OnceNoRecord, New},
          {"before-insert-job", {0, 0}, {1, 0}, OnceNoRecord, New},
          {"before-remember", {1, 0}, {2, 0}, Duplicate, New},
          {"before-reply", {1, 0}, {2, 0}, Duplicate, New},
          {"after-reply", {1, 0}, {1, 0}, OnceNoRecord, New}}},
    };
    return all;
}

} // namespace retrylab
