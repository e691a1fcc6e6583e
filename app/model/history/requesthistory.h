#pragma once

#include "model/design/step.h"
#include "model/events/cause.h"

#include <algorithm>
#include <optional>

namespace retrylab {

/// The events of one request that can explain its verdict. Members named "…At" are event indices, or -1.
struct RequestHistory
{
    /// A step that would have stopped the attempt if it had found the record of an earlier one.
    struct Check
    {
        int at = -1;
        Step step = Step::LookUp;
        bool foundResult = false;
        bool tookOver = false;
        int lookupAt = -1; ///< The latest lookup, if a successful claim of the key has followed it; otherwise `at`.
        bool foundInProgress = false;
    };
    /// A job or outbox message that an attempt inserted. It may never be committed.
    struct Write
    {
        Counted what = Counted::Jobs;
        qint64 id = 0;
        int at = -1;
        Check check;
        bool isKeyed = false; ///< The same key would have made it do nothing.
    };
    /// One attempt on one worker, or a relay's pass over one of the request's messages.
    struct Attempt
    {
        int worker = -1;
        int client = -1;
        int tryNo = 0;
        QString rid;
        QList<Step> steps;
        std::optional<qint64> message = {}; ///< Set for a relay.
        Check check = {};                   ///< The latest.
        QList<Write> writes = {};
        int recordedAt = -1; ///< Its completed record was stored, or the relay marked the message as sent.
        int recordedInFileAt = -1, recordedInCacheAt = -1; ///< The same for each of these places.
        int reservedAt = -1;                               ///< Its in-progress record was committed.
        int repliedAt = -1;
        int nextStep = 0;         ///< The index of the step after the last one that succeeded.
        int interruptedAt = -1;   ///< Its worker died, or a step failed.
        int memoryExpiredAt = -1; ///< The keys in its worker's memory expired.
        int deduplicatedAt = -1;  ///< A service recognised the ID or key of its call, and did nothing.
        bool hasUncommittedJob = false;
        bool wasKeyTaken = false; ///< That is why its step failed.
        bool crashed = false;
        bool isFinished = false; ///< It had done all its steps before any interruption.

        /// A cause that blames this attempt. Its kind is still unknown.
        Cause blame(Counted effect) const
        {
            return {.effect = effect, .client = client, .tryNo = tryNo, .byRelay = message.has_value()};
        }
    };
    /// A job, email or charge that exists.
    struct Effect
    {
        Counted what = Counted::Jobs;
        int item = 0;
        qint64 id = 0;
        int attempt = -1; ///< An index into `attempts`; for an email from the outbox, the attempt that inserted the message.
        int relay = -1;   ///< The relay's pass that sent it.
        int seenAt = -1;
        QList<Cause> causes = {}; ///< Set if it was a duplicate when it appeared: one cause and its alternatives.
    };
    struct RecordLoss
    {
        CauseKind kind = CauseKind::Unknown;
        int at = -1;
    };

    QString rid; ///< The original request ID.
    QList<Attempt> attempts = {};
    QList<Effect> effects = {};
    QList<RecordLoss> recordLosses = {};
    bool hasEarlierEffects = false; ///< An earlier run left some, which are not in `effects`.
    bool hasOverlap = false;        ///< Two workers handled it at the same time.
    bool hasRelayOverlap = false;   ///< Two relays picked its message before either had finished.
    int powerCutAt = -1;            ///< The restart after a power cut.
    int lostInPowerCutAt = -1;      ///< The same, if it lost one of the request's jobs or messages.
    int overwrittenAt = -1;
    int ignoredAt = -1; ///< The receiver ignored one of its messages as a duplicate.
    int refundedAt = -1;
    int changedByOthersAt = -1;
    int acknowledgedAt = -1; ///< The latest success reply.

    /// Whether the worker or relay that made such an effect has crashed.
    bool hasCrashedAfter(Counted what) const
    {
        return std::ranges::any_of(effects, [&](const Effect &effect) {
            const int maker = effect.relay >= 0 ? effect.relay : effect.attempt;
            return effect.what == what && maker >= 0 && attempts[maker].crashed;
        });
    }
};

} // namespace retrylab
