#pragma once

#include "model/design/step.h"
#include "support/base/error.h"

#include <QJsonObject>
#include <QList>
#include <QString>

#include <algorithm>
#include <optional>

namespace retrylab {

/// So much of a text that may be anybody's as can be shown in a complaint: its beginning, without control characters.
QString quotable(QString text);

/// Neighbouring steps whose changes one COMMIT makes durable; both ends included.
struct CommitGroup
{
    int first = 0;
    int last = 0;
    bool operator==(const CommitGroup &) const = default;
};

/// The terms in which a design is described. They do not affect how it runs.
enum class Vocabulary {
    RequestReply,
    Queue ///< The clients stand for a message queue, the workers for its consumers, and the replies for acks.
};

/// How a server handles a request. Data only: the worker runs it, the rail draws it, every gap in it is a kill point.
struct Design
{
    QString id;
    QList<Step> steps;
    bool recordKey = true; ///< requests has PRIMARY KEY(scope, rid).
    /// For how long a reserved record keeps others away, in seconds of the lab clock; 0: no lease, for ever.
    int leaseSeconds = 0;
    static constexpr int maxLeaseSeconds = 86'400;
    QList<Step> relay = {}; ///< What the relay does with one message; empty: there is no relay.
    /// After so long, in seconds of the lab clock, CheckAge refuses. The longest is a hundred years.
    qint64 maxAgeSeconds = 86'400;
    static constexpr qint64 longestAgeSeconds = 100LL * 365 * 86'400;
    /// A retry may write the same JSON in another way, as with its fields in another order. False: every letter counts.
    bool payloadAsJson = false;
    /// A known number is answered with its result, whatever payload it comes with this time.
    bool anyPayload = false;
    QString ownTitle = {}; ///< Of a design that a user has made, in the user's words: plain text. Empty: a built-in one.
    static constexpr int maxTitleLength = 60;
    Vocabulary vocabulary = Vocabulary::RequestReply;

    /// Other steps. What has a meaning with some steps only comes and goes with them: the lease, the relay.
    void setSteps(const QList<Step> &next);

    QString title() const;
    QString summary() const;
    bool isQueue() const { return vocabulary == Vocabulary::Queue; }

    /// Whether a known request number comes with the payload that it had.
    bool isSamePayload(const QString &one, const QString &other) const;
    /// Each step that stores a job is an item of the request: there is to be one job for each.
    int itemCount() const { return int(std::count_if(steps.begin(), steps.end(), storesJob)); }
    int itemOf(int step) const { return int(std::count_if(steps.begin(), steps.begin() + step, storesJob)); }
    /// The first step that stores one; -1: none does.
    int firstJob() const;
    /// Some step of the worker acts on this target.
    bool uses(StepTarget target) const { return std::ranges::any_of(steps, [target](Step step) { return targetOf(step) == target; }); }
    /// Jobs carry the number of their request.
    bool hasKeyedJobs() const;
    /// The request's number is kept in another store than the lab file.
    bool usesCache() const { return uses(StepTarget::Cache); }
    /// A retry that finds the record in progress goes on after the COMMIT that has stored it together with its job.
    bool goesOnFromRecord() const;
    /// It stores the record without having looked for it.
    bool claimsFirst() const { return steps.contains(Step::ReserveRecord) && !steps.first(steps.indexOf(Step::ReserveRecord)).contains(Step::LookUp); }
    /// The first step by which a request that was handled before is known, or does no harm; -1: none.
    int knowsAgainAt() const;
    /// Steps follow its reply: the client has its answer while the worker is still at work.
    bool worksAfterReply() const { return !steps.isEmpty() && steps.last() != Step::Reply; }
    /// What stands in the job of an item: the payload, or "payload 2/3" where there are several.
    QString jobPayload(const QString &payload, int item) const;
    /// The inverse of jobPayload().
    std::pair<QString, int> payloadAndItemOf(const QString &job) const;

    /// Transactions, and single steps that change the file outside of one and so commit alone.
    QList<CommitGroup> commitGroups() const;
    QList<CommitGroup> relayGroups() const; ///< The same of the relay.
    /// Gap k lies before step k; the last gap lies after the last step.
    int killPointCount() const { return int(steps.size()) + 1; }
    int relayKillPointCount() const { return relay.isEmpty() ? 0 : int(relay.size()) + 1; }

    bool sendsMail() const { return uses(StepTarget::Email) || hasOutbox(); }
    bool charges() const { return uses(StepTarget::Payments); }
    bool hasOutbox() const { return uses(StepTarget::Outbox); }
    /// It reaches beyond the lab file, so that it needs the services.
    bool goesOutside() const { return sendsMail() || charges() || usesCache(); }

    QJsonObject toJson() const;
    /// title, leaseSeconds, relay, maxAgeSeconds, payloadAsJson and anyPayload may be left out. Refuses unknown steps and what cannot run (a COMMIT
    /// without its BEGIN, no reply, …), and names the place.
    static Result<Design> fromJson(const QJsonObject &json);
    /// The same, but takes also what cannot run: a design on its way.
    static Result<Design> draftFromJson(const QJsonObject &json);

    bool operator==(const Design &) const = default;
};

/// Why a design cannot run.
struct DesignProblem : Error
{
    int step = -1; ///< The step that is in the wrong; -1: none in particular.
};
/// The first reason why this list of steps cannot run; nothing if it can.
std::optional<DesignProblem> problemOf(const Design &design);
/// Why this cannot be the title of a user's design: empty, too long, or not plain text on one line.
std::optional<Error> problemOfTitle(const QString &title);

/// All of them, in the order of their groups.
const QList<Design> &builtInDesigns();
/// Null when there is none of that id.
const Design *findDesign(QStringView id);

/// Built-in designs to choose from together, in the present language.
struct DesignGroup
{
    QString title;
    QString use; ///< When to look here.
    QStringList ids;
};
QList<DesignGroup> designGroups();

/// As in step.h, in the design's own terms: a queue's reply is an ack.
QString stepLine(const Design &design, Step step);
QString stepName(const Design &design, int at);

/// "before-commit"; "after-reply" for the last gap; by number where a step stands twice.
QString killPointId(const Design &design, int gap);
/// The same for people: "before COMMIT"; or by the step that was done last: "after INSERT requests".
enum class KillPointBy { NextStep, LastStep };
QString killPointLabel(const Design &design, int gap, KillPointBy by = KillPointBy::NextStep);
/// Takes "before-STEP", "after-STEP" or the number of the gap.
std::optional<int> killPointFromId(const Design &design, QStringView id);
/// The same for the gaps of the relay: "relay-before-mark-sent", "before the relay's UPDATE outbox".
QString relayKillPointId(const Design &design, int gap);
QString relayKillPointLabel(const Design &design, int gap, KillPointBy by = KillPointBy::NextStep);
std::optional<int> relayKillPointFromId(const Design &design, QStringView id);

} // namespace retrylab
