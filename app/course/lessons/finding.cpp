#include "course/lessons/finding.h"

#include "narration/headline.h"
#include "support/i18n/contexts.h"

#include <QLocale>

#include <algorithm>
#include <array>

namespace retrylab {

namespace {

enum class Source { Moment, Events, Schedules, PowerCut };
struct FactRow
{
    const char16_t *name;
    FactKind kind;
    Source source;
};
constexpr std::array kFacts{
    FactRow{u"counts", FactKind::Counts, Source::Moment},
    FactRow{u"jobs", FactKind::Number, Source::Moment},
    FactRow{u"records", FactKind::Number, Source::Moment},
    FactRow{u"mails", FactKind::Number, Source::Moment},
    FactRow{u"charges", FactKind::Number, Source::Moment},
    FactRow{u"unsent", FactKind::Number, Source::Moment},
    FactRow{u"refunds", FactKind::Number, Source::Moment},
    FactRow{u"verdict", FactKind::Verdict, Source::Moment},
    FactRow{u"reply", FactKind::Reply, Source::Moment},
    FactRow{u"new", FactKind::Number, Source::Moment},
    FactRow{u"replayed", FactKind::Number, Source::Moment},
    FactRow{u"refused", FactKind::Number, Source::Moment},
    FactRow{u"backoff", FactKind::Number, Source::Events},
    FactRow{u"burst", FactKind::Number, Source::Events},
    FactRow{u"retries", FactKind::Number, Source::Events},
    FactRow{u"abandoned", FactKind::Number, Source::Events},
    FactRow{u"schedules", FactKind::Number, Source::Schedules},
    FactRow{u"bad", FactKind::Number, Source::Schedules},
    FactRow{u"busy", FactKind::Number, Source::Schedules},
    FactRow{u"worst", FactKind::Verdict, Source::Schedules},
    FactRow{u"syncs", FactKind::Number, Source::PowerCut},
    FactRow{u"loses", FactKind::YesNo, Source::PowerCut},
    FactRow{u"damages", FactKind::YesNo, Source::PowerCut},
};

const FactRow *rowOf(QStringView fact)
{
    const auto found = std::find_if(kFacts.begin(), kFacts.end(), [fact](const FactRow &row) { return fact == QStringView(row.name); });
    return found == kFacts.end() ? nullptr : &*found;
}

QString yesNo(bool yes)
{
    return yes ? QStringLiteral("yes") : QStringLiteral("no");
}

template<typename Which>
double schedulesThat(const ScheduleReport &report, Which which)
{
    double number = 0;
    for (const ScheduleClass &one : report.classes)
        number += which(one) ? one.schedules : 0;
    return number;
}

double badSchedules(const ScheduleReport &report)
{
    return schedulesThat(report, [](const ScheduleClass &one) { return isBad(one.verdict); });
}

PowerCutRisk riskOf(const LevelCell &cell)
{
    return std::max(cell.risk, cell.acrossCheckpoint.value_or(PowerCutRisk::NothingLost));
}

qint64 replies(const Moment &moment, ReplyKind kind)
{
    return std::count_if(moment.clients().cbegin(), moment.clients().cend(),
                         [kind](const Moment::Client &client) { return client.reply && client.reply->kind == kind; });
}

qint64 longestBackoffMs(const QList<Event> &events)
{
    qint64 longest = 0;
    for (const Event &event : events) {
        if (event.kind == EventKind::ClientBacksOff)
            longest = std::max(longest, event.ms);
    }
    return longest;
}

bool isRetry(const Event &event)
{
    return event.kind == EventKind::RequestSent && event.tryNo > 1;
}

/// The most retries that were sent in the same millisecond of the lab clock.
qint64 largestRetryBurst(const QList<Event> &events)
{
    QHash<qint64, qint64> retries;
    qint64 largest = 0;
    for (const Event &event : events) {
        if (isRetry(event))
            largest = std::max(largest, ++retries[event.labMs]);
    }
    return largest;
}

Why explainWithResult(const Moment &moment)
{
    const Headline headline = headlineOf(moment);
    return {{}, headline.kind == Headline::Kind::Ask ? QStringList() : QStringList{headline.whole()}};
}

} // namespace

std::optional<QString> factAt(const Moment &moment, QStringView fact)
{
    if (moment.damage().any() && (fact == u"counts" || fact == u"jobs" || fact == u"records"))
        return std::nullopt;
    const Counts &counts = moment.counts();
    if (fact == u"counts")
        return QStringLiteral("%1,%2").arg(counts.jobs).arg(counts.records);
    if (fact == u"verdict")
        return verdictId(moment.verdict());
    if (fact == u"reply") {
        const auto reply = moment.clients().isEmpty() ? std::nullopt : moment.clients().constFirst().reply;
        return reply ? replyWord(reply->kind) : QStringLiteral("none");
    }
    qint64 number = 0;
    if (fact == u"jobs")
        number = counts.jobs;
    else if (fact == u"records")
        number = counts.records;
    else if (fact == u"mails")
        number = moment.mails().size();
    else if (fact == u"charges")
        number = moment.chargeCount();
    else if (fact == u"refunds")
        number = std::count_if(moment.charges().cbegin(), moment.charges().cend(), [](const auto &one) { return one.row.refunded; });
    else if (fact == u"unsent")
        number = moment.unsent().size();
    else if (fact == u"new")
        number = replies(moment, ReplyKind::New);
    else if (fact == u"replayed")
        number = replies(moment, ReplyKind::Replay);
    else if (fact == u"refused")
        number = replies(moment, ReplyKind::Busy);
    return QString::number(number);
}

QStringList factsOf(const LessonRun &run, const QString &moment)
{
    const Source source = moment == u"all" && run.kind == LessonRun::Kind::Schedules ? Source::Schedules
        : run.kind == LessonRun::Kind::PowerCut                                      ? Source::PowerCut
                                                                                     : Source::Moment;
    QStringList names;
    for (const FactRow &row : kFacts) {
        if (row.source == source || (row.source == Source::Events && source == Source::Moment))
            names << QString::fromUtf16(row.name);
    }
    return names;
}

std::optional<FactKind> factKind(QStringView fact)
{
    const FactRow *row = rowOf(fact);
    return row ? std::optional(row->kind) : std::nullopt;
}

bool isValue(FactKind kind, const QString &value)
{
    const auto isNumber = [](const QString &text) {
        bool ok = false;
        const qint64 number = text.toLongLong(&ok);
        return ok && number >= 0 && QString::number(number) == text;
    };
    switch (kind) {
    case FactKind::Counts: {
        const QStringList parts = value.split(u',');
        return parts.size() == 2 && isNumber(parts[0]) && isNumber(parts[1]);
    }
    case FactKind::Number: return isNumber(value);
    case FactKind::Verdict: return verdictFromId(value).has_value();
    case FactKind::Reply: return value == u"none" || replyFromWord(value).has_value();
    case FactKind::YesNo: return value == u"yes" || value == u"no";
    }
    return false;
}

std::optional<QString> factValue(const Findings &findings, const FactName &name)
{
    const auto finding = findings.constFind(name.run);
    const FactRow *row = rowOf(name.fact);
    if (finding == findings.cend() || !row)
        return std::nullopt;
    if (row->source == Source::Schedules && finding->schedules) {
        const ScheduleReport &report = *finding->schedules;
        if (name.fact == u"worst")
            return verdictId(report.classes.isEmpty() ? Verdict::Nothing : report.classes.constFirst().verdict);
        const double number = name.fact == u"bad" ? badSchedules(report)
            : name.fact == u"busy"                ? schedulesThat(report, [](const ScheduleClass &one) { return one.busy; })
                                                  : report.schedules;
        return QString::number(number, 'f', 0);
    }
    if (row->source == Source::PowerCut && finding->cut) {
        const PowerCutRisk risk = riskOf(*finding->cut);
        if (name.fact == u"syncs")
            return QString::number(finding->cut->syncsPerCommit);
        return yesNo(name.fact == u"loses" ? risk != PowerCutRisk::NothingLost : risk == PowerCutRisk::Damage);
    }
    if (row->source == Source::Events && finding->events.contains(name.moment)) {
        const QList<Event> events = finding->recording.events.mid(0, finding->events[name.moment]);
        if (name.fact == u"retries")
            return QString::number(std::ranges::count_if(events, isRetry));
        if (name.fact == u"abandoned")
            return QString::number(std::ranges::count(events, EventKind::ClientGaveUp, &Event::kind));
        return QString::number(name.fact == u"backoff" ? longestBackoffMs(events) : largestRetryBurst(events));
    }
    const auto moment = finding->moments.constFind(name.moment);
    return row->source == Source::Moment && moment != finding->moments.cend() ? factAt(*moment, name.fact) : std::nullopt;
}

QString valueText(FactKind kind, const QString &value)
{
    switch (kind) {
    case FactKind::Counts: return QStringLiteral("(%1)").arg(QString(value).replace(u',', QStringLiteral(", ")));
    case FactKind::Number: return QLocale().toString(value.toLongLong());
    case FactKind::Verdict: return verdictWord(verdictFromId(value).value_or(Verdict::Nothing));
    case FactKind::Reply: return value == u"none" ? LessonText::tr("no reply") : value;
    case FactKind::YesNo: return value == u"yes" ? LessonText::tr("yes") : LessonText::tr("no");
    }
    return {};
}

QList<Verdict> verdictsOfValue(const QString &value, const LessonRun *run)
{
    const std::optional<Verdict> verdict = verdictFromId(value);
    if (verdict != Verdict::Half || !run)
        return verdict ? QList{*verdict} : QList<Verdict>();
    const Evidence required = RequestLedger(run->experiment).evidence({});
    if (!required.expectsRecord && required.items == 1 && !required.wantsMail && !required.wantsCharge && !run->experiment.retryDesign)
        return {Verdict::OnceNoRecord};
    const bool deletes = std::ranges::count(run->then, LessonRun::FollowUp::Kind::DeleteRecords, &LessonRun::FollowUp::kind) > 0;
    if (!required.expectsRecord || deletes || run->experiment.keepSeconds)
        return {Verdict::Half, Verdict::OnceNoRecord};
    return {Verdict::Half};
}

QString valueText(const FactName &name, const QString &value, const LessonRun *run)
{
    const FactKind kind = factKind(name.fact).value_or(FactKind::Number);
    QStringList words;
    for (const Verdict verdict : kind == FactKind::Verdict ? verdictsOfValue(value, run) : QList<Verdict>())
        words << verdictWord(verdict);
    return words.isEmpty() ? valueText(kind, value) : words.join(QStringLiteral(" / "));
}

QString valueText(const FactName &name, const Moment &moment)
{
    if (name.fact == u"verdict")
        return verdictWord(moment.assessment().judgement());
    return valueText(name, factAt(moment, name.fact).value_or(QString()), nullptr);
}

QString factText(const FactName &name)
{
    const QString &fact = name.fact;
    if (fact == u"counts")
        return LessonText::tr("jobs and records");
    if (fact == u"jobs")
        return LessonText::tr("jobs");
    if (fact == u"records")
        return LessonText::tr("records");
    if (fact == u"mails")
        return LessonText::tr("emails sent");
    if (fact == u"charges")
        return LessonText::tr("charges made");
    if (fact == u"refunds")
        return LessonText::tr("charges refunded");
    if (fact == u"unsent")
        return LessonText::tr("messages pending in the outbox");
    if (fact == u"verdict" || fact == u"worst")
        return LessonText::tr("verdict");
    if (fact == u"reply")
        return LessonText::tr("reply");
    if (fact == u"new")
        return LessonText::tr("clients that got NEW");
    if (fact == u"replayed")
        return LessonText::tr("clients that got REPLAY");
    if (fact == u"refused")
        return LessonText::tr("clients that got BUSY");
    if (fact == u"backoff")
        return LessonText::tr("longest backoff in ms");
    if (fact == u"burst")
        return LessonText::tr("simultaneous retries");
    if (fact == u"retries")
        return LessonText::tr("retries");
    if (fact == u"abandoned")
        return LessonText::tr("requests that a client gave up on");
    if (fact == u"schedules")
        return LessonText::tr("possible interleavings");
    if (fact == u"bad")
        return LessonText::tr("failing interleavings");
    if (fact == u"busy")
        return LessonText::tr("interleavings where a client gets BUSY");
    if (fact == u"syncs")
        return LessonText::tr("fsyncs per commit");
    if (fact == u"loses")
        return LessonText::tr("an acknowledged commit can be lost");
    return LessonText::tr("the database can be corrupted");
}

Why explainFinding(const Finding &finding, const QString &moment)
{
    if (finding.cut) {
        const LevelCell &cell = *finding.cut;
        const QLocale locale;
        return {powerCutRiskLabel(riskOf(cell)),
                {LessonText::tr("fsync calls per COMMIT: %1 (%2 on files, %3 on the directory).")
                     .arg(cell.syncsPerCommit + cell.directorySyncsPerCommit).arg(cell.syncsPerCommit).arg(cell.directorySyncsPerCommit),
                 LessonText::tr("Distinct disk states that a power cut can leave, each opened with SQLite: %1.").arg(locale.toString(cell.states))},
                LessonText::tr("The power cut is simulated with a documented disk model; no machine was switched off.")};
    }
    if (finding.mended) {
        const RepairResult &mended = *finding.mended;
        if (mended.end == RepairResult::End::Holds)
            return {repairResultText(repairResultId(mended.end)), {attackSummary(mended.search)}, {}};
        if (mended.end == RepairResult::End::DropsWork) { // The run's own verdict does not know what the original design did.
            return {repairResultText(repairResultId(mended.end)),
                    {LessonText::tr("Even without a fault, this design skips a job, email or charge that the original design "
                                    "produced. A repair must keep every effect.")},
                    {}};
        }
        Why why = explainWithResult(finding.moments.value(moment));
        if (!mended.weakness.isEmpty())
            why.paragraphs.insert(std::min<qsizetype>(1, why.paragraphs.size()), // After the conclusion.
                                  LessonText::tr("Counterexample: %1.").arg(mended.weakness));
        return why;
    }
    if (finding.schedules && moment == u"all") {
        const ScheduleReport &report = *finding.schedules;
        const QLocale locale;
        const double bad = badSchedules(report);
        Why why;
        why.title = bad > 0 ? LessonText::tr("Some interleavings fail") : LessonText::tr("No interleaving fails");
        why.paragraphs << LessonText::tr("Possible interleavings of the workers' steps: %1. Failing interleavings: %2.")
                              .arg(locale.toString(report.schedules, 'f', 0), locale.toString(bad, 'f', 0));
        if (bad > 0)
            why.paragraphs << explainWithResult(finding.moments.value(QStringLiteral("shortest"))).paragraphs;
        return why;
    }
    return explainWithResult(finding.moments.value(moment));
}

} // namespace retrylab
