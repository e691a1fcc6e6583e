#include "ui/pages/lab/consistency/phrases.h"

#include <QRegularExpression>

namespace retrylab::consistency {

namespace {

using Kind = Assertion::Kind;

struct Phrase
{
    Phrase(const char *source, Assertion said) : pattern(QString::fromUtf8(source)), assertion(std::move(said)) {}

    QRegularExpression pattern; ///< The groups "n", "total" and "name" fill in the assertion.
    Assertion assertion;
};

Assertion because(Cause cause)
{
    return {.kind = Kind::Because, .cause = cause};
}

Assertion rowsIn(const char *table, int number = -1)
{
    return {.kind = Kind::Rows, .name = table, .number = number};
}

const QList<Phrase> &sentencePhrases()
{
    using enum Ending;
    static const QList<Phrase> phrases{
        {R"(1 request.*(: (each )?(done|delivered|charged) once|still in the outbox))", {Kind::Verdict, Once}},
        {R"(^(No effect was duplicated|Done once, |This request took effect once)(?!.*kill points))", {Kind::Verdict, Once}},
        {R"(retried without causing a|redelivery caused no)", {Kind::RetryWasSafe}},
        {R"(^Repaired afterwards$|until a later intervention)", {Kind::Verdict, Repaired}},
        {R"(^Not done$|1 request, 0 jobs: not done)", {Kind::Verdict, Nothing}},
        {R"(Half done|^Only partly done$)", {Kind::Verdict, Half}},
        {R"(An effect was duplicated|1 request.*(twice|\d times|: duplicated))", {Kind::Verdict, Duplicate}},
        {R"(An effect was lost|1 request.*: lost|but the job is lost)", {Kind::Verdict, Lost}},
        {R"(^Reused ID accepted|A reused ID was accepted)", {Kind::Verdict, ReusedId}},
        {R"((database|copy|file) is corrupt)", {Kind::Verdict, Corrupt}},

        {R"(^(So far|Before the power cut): (\d+ requests, )?(?<n>\d+) jobs?, (?<total>\d+) records?)", {Kind::CountsSoFar}},
        {R"(gave up on (?<n>\d+) of (?<total>\d+) requests)", {Kind::GaveUp}},
        {R"(^Requests so far: |(nothing|None) duplicated or lost|^No duplicate or loss yet|kill points have been hit)",
         {}}, // See checkScore().
        {R"(^\D*(?<n>\d+) requests, each done once)", {Kind::Each, Once}},
        {R"((?<n>\d+) of (?<total>\d+) requests: [a-z ]*more than once)", {Kind::Share, Duplicate}},
        {R"((?<n>\d+) of (?<total>\d+) requests: [a-z ]*lost)", {Kind::Share, Lost}},
        {R"((?<n>\d+) of (?<total>\d+) requests: reused ID)", {Kind::Share, ReusedId}},
        {R"(\d+ of \d+ requests: email still in the outbox)", {Kind::Each, Once}},
        {R"(^(?<total>\d+) requests: (?<n>\d+) lost)", {Kind::Share, Lost}},
        {R"(^(?<total>\d+) requests: .*\b(?<n>\d+) duplicated)", {Kind::Share, Duplicate}},
        {R"(^(?<total>\d+) requests: .*\b(?<n>\d+) accepted with)", {Kind::Share, ReusedId}},
        {R"(^(?<total>\d+) requests: .*\b(?<n>\d+) half done)", {Kind::Share, Half}},
        {R"(^(?<total>\d+) requests: .*\b(?<n>\d+) not done)", {Kind::Share, Nothing}},
        {R"((?<n>\d+) of (?<total>\d+) requests: only half done)", {Kind::Share, Half}},
        {R"((?<n>\d+) of (?<total>\d+) requests: not done)", {Kind::Share, Nothing}},

        {R"(1 request, (?<n>\d+) jobs?)", rowsIn("jobs")},
        {R"(1 request, (\d+ jobs, )?(?<n>\d+) emails?)", rowsIn("mails")},
        {R"(1 request, (\d+ \w+, )*(?<n>\d+) charges?:)", rowsIn("charges")},
        {R"(job,? but (?<n>\d+) records)", rowsIn("requests")},

        {R"(^No process was killed)", {Kind::NoCrash}},
        {R"(^What survives a )", {Kind::Crash}},
        {R"(^Simulated power cut|[Tt]he data (was )?at the )", {Kind::Crash}},

        {R"([Rr]ace condition)", because(Cause::Race)},
        {R"(a lease that expired while|^A lease expired)", because(Cause::Race)},
        {R"(^The record was deleted|a deleted or expired record)", because(Cause::DeletedRecord)},
        {R"(with a new (request|message) ID)", because(Cause::NewRequestId)},
        {R"([Aa] crash between (an|the|sending) )", because(Cause::Crash)},
        {R"((a commit|a record|sent status) lost in the power cut|that was not durable$)", because(Cause::PowerCut)},
        {R"(not identified|change by another program)", because(Cause::Impossible)},
        {R"(synchronous=\w+[^:.]*: (the journal rolled|COMMIT returned without|the writes had not|only some writes))",
         because(Cause::PowerCut)},

        {R"(A kill is unsafe at (?<n>\d+) of (?<total>\d+) kill points)", {Kind::GridKills}},
        {R"(In \w+ mode, a power cut is unsafe at (?<name>[^.]+)|No kill point is unsafe at any level)", {Kind::GridLevels}},
        {R"(a power cut is no worse than a kill is (?<name>\w+))", {Kind::GridLikeKill}},

        {R"(even \w+ has an unsafe|lowest level that is safe|A kill is unsafe too|not every case is shown|at \d+ of \d+ (kill )?points|unsafe kill point|kill points tested|is it safe to)",
         {}},
    };
    return phrases;
}

const QList<Phrase> &labelPhrases()
{
    using enum Ending;
    static const QList<Phrase> phrases{
        {R"(repaired|^↩$)", {Kind::Verdict, Repaired}},
        {R"(some gave up)", {Kind::Verdict, Nothing}},
        {R"(^✕$)", {.kind = Kind::Sign, .endings = {ReusedId, Duplicate, Lost, Corrupt}}},
        {R"(^!$)", {.kind = Kind::Sign, .endings = {Repaired, Half}}},
        {R"(at risk)", {}}, // See checkScore().
        {R"(\bonce\b(?!.*(repaired|gave up))|^✓$|^–$|not tested|pending|^no result$)", {Kind::Verdict, Once}},
        {R"(\bnot done\b|^○$)", {Kind::Verdict, Nothing}},
        {R"(\bhalf\b|^◐$)", {Kind::Verdict, Half}},
        {R"(reused ID|^≠$)", {Kind::Verdict, ReusedId}},
        {R"(\bduplicate\b|^×\d+\+?$)", {Kind::Verdict, Duplicate}},
        {R"(\blost\b|^∅$)", {Kind::Verdict, Lost}},
        {R"(\bcorrupt\b|^‼$)", {Kind::Verdict, Corrupt}},
        {R"(×(?<n>\d+)(?![\d+]))", {Kind::Copies}},
        {R"(no verdict|^[?…]$)", {}},
    };
    return phrases;
}

QList<Assertion> matchPhrases(const QList<Phrase> &phrases, const QString &text)
{
    QList<Assertion> found;
    for (const Phrase &phrase : phrases) {
        const QRegularExpressionMatch match = phrase.pattern.match(text);
        if (!match.hasMatch())
            continue;
        Assertion &assertion = found.emplace_back(phrase.assertion);
        if (!match.captured("n").isEmpty())
            assertion.number = match.captured("n").toInt();
        if (!match.captured("name").isEmpty())
            assertion.name = match.captured("name");
        if (!match.captured("total").isEmpty())
            assertion.total = match.captured("total").toInt();
    }
    return found;
}

} // namespace

QList<Assertion> assertionsIn(const QString &text)
{
    return matchPhrases(sentencePhrases(), text);
}

QList<Assertion> assertionsInLabel(const QString &text)
{
    static const QRegularExpression total("^[^:]*: (\\d+)$");
    static const QRegularExpression otherHarm(R"( \+ (lost|duplicate|half done|reused ID accepted))");
    QList<Assertion> found = matchPhrases(labelPhrases(), QString(text).remove(otherHarm));
    if (const auto match = total.match(text); match.hasMatch() && !found.isEmpty()) {
        found.first().kind = found.first().kind == Kind::Verdict ? Kind::Share : found.first().kind;
        found.first().number = match.captured(1).toInt();
    }
    return found;
}

QSet<Ending> endingsIn(const QString &label)
{
    QSet<Ending> endings;
    for (const Assertion &assertion : assertionsInLabel(label)) {
        if (assertion.kind == Assertion::Kind::Verdict)
            endings << assertion.ending;
    }
    return endings;
}

bool soundsLikeVerdict(const QString &text)
{
    static const QRegularExpression words(R"(\b(once|\d+ times|(un)?safe|half|is corrupt|each request|of \d+ (requests|kill)))",
                                          QRegularExpression::CaseInsensitiveOption);
    return text.contains(words);
}

bool announcesPendingSettings(const QString &text)
{
    static const QRegularExpression words("settings have changed|[Nn]ext run|previous settings");
    return text.contains(words);
}

} // namespace retrylab::consistency
