#include "cli/options.h"

#include "files/typedpath.h"
#include "i18n/contexts.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>

#include <algorithm>
#include <array>

namespace retrylab {

namespace {

constexpr NumberOption kTries{u"tries", limits::tries, nullptr, &ClientPolicy::tries, nullptr};
constexpr NumberOption kTimeout{u"timeout", limits::timeoutMs, nullptr, &ClientPolicy::timeoutMs, nullptr};
constexpr NumberOption kBackoff{u"backoff", limits::backoffMs, nullptr, &ClientPolicy::backoffMs, nullptr};
constexpr NumberOption kJitter{u"jitter", limits::jitter, nullptr, &ClientPolicy::jitter, nullptr};
constexpr NumberOption kSeed{u"seed", limits::seed, nullptr, &ClientPolicy::seed, nullptr};
constexpr NumberOption kLockWait{u"lock-wait", limits::lockWaitMs, nullptr, nullptr, &FileSettings::lockWaitMs};
constexpr NumberOption kRelays{u"relays", limits::relays, &Experiment::relays, nullptr, nullptr};
constexpr NumberOption kDelay{u"first-try-delay", limits::firstTryDelayMs, &Experiment::firstTryDelayMs, nullptr, nullptr};

/// An option that is one of a few words, each for a value from 0.
struct WordOption
{
    const char16_t *name;
    std::array<const char16_t *, 4> words;

    QString choices() const
    {
        QStringList all;
        for (const char16_t *word : words)
            all << QString::fromUtf16(word);
        return all.join(QStringLiteral(", "));
    }
    template<typename Value> Result<> read(const QCommandLineParser &parser, Value &value) const
    {
        const QString given = parser.value(QString::fromUtf16(name));
        const auto found = std::find(words.begin(), words.end(), QStringView(given));
        if (found == words.end())
            return badArgument(CommandLineText::tr("--%1: invalid value “%2”; expected one of: %3").arg(QString::fromUtf16(name), given, choices()));
        value = Value(found - words.begin());
        return Done{};
    }
};
constexpr WordOption kRetryAs{u"retry-as", {u"same", u"new-number", u"upper-case", u"other-order"}};
constexpr WordOption kService{u"service", {u"up", u"down", u"dies-before-storing", u"dies-before-answering"}};

QCommandLineOption numberOption(const NumberOption &number, const QString &description, const QString &unit)
{
    Experiment usual;
    return {option(number.name), description, unit, QString::number(number.in(usual))};
}

} // namespace

QString option(const char16_t *name)
{
    return QString::fromUtf16(name);
}

int &NumberOption::in(Experiment &experiment) const
{
    return field ? experiment.*field : policy ? experiment.policy.*policy : experiment.file.*file;
}

void declareNumber(QCommandLineParser &parser, const NumberOption &number, const QString &description, const QString &unit)
{
    parser.addOption(numberOption(number, description, unit));
}

Result<> readNumber(const QCommandLineParser &parser, const NumberOption &number, Experiment &experiment)
{
    if (!parser.isSet(option(number.name)))
        return Done{};
    bool ok = false;
    const QString text = parser.value(option(number.name));
    const int value = text.toInt(&ok);
    if (!ok || value < number.range.low || value > number.range.high) {
        return badArgument(CommandLineText::tr("--%1: expected an integer from %3 to %4, got “%2”")
                               .arg(option(number.name), text, QString::number(number.range.low), QString::number(number.range.high)));
    }
    number.in(experiment) = value;
    return Done{};
}

QCommandLineOption messagesOption()
{
    return {QStringLiteral("messages"), CommandLineText::tr("Also drop, duplicate and delay requests and replies.")};
}

QString helpOf(const QCommandLineParser &parser, const QString &verb)
{
    QString text = parser.helpText();
    const QString program = QCoreApplication::arguments().constFirst(); // All that the parser knows of how it was called.
    if (const auto at = text.indexOf(program); at >= 0)
        text.replace(at, program.size(), QStringLiteral("retrylab ") + verb);
    return text;
}

Error badArgument(const QString &why)
{
    return {ErrorCode::BadArgument, why, {}};
}

void Options::declare(QCommandLineParser &parser, const QString &keepOption, const QStringList &unlisted)
{
    QList<QCommandLineOption> all({
        {option(u"format"), CommandLineText::tr("Output format: %1.").arg(formatWords()), option(u"FORMAT"),
         option(u"table")},
        {option(u"journal"), CommandLineText::tr("Journal mode: DELETE, TRUNCATE, PERSIST or WAL."), option(u"MODE"), option(u"DELETE")},
        {option(u"synchronous"), CommandLineText::tr("PRAGMA synchronous: OFF, NORMAL, FULL or EXTRA."), option(u"LEVEL"),
         option(u"FULL")},
        {option(u"scope"), CommandLineText::tr("Scope of the request ID; identifies the caller."), option(u"TEXT"), option(u"reader-1")},
        {option(u"rid"), CommandLineText::tr("Request ID (idempotency key)."), option(u"TEXT"), option(u"request-7")},
        {option(u"payload"), CommandLineText::tr("Request payload."), option(u"TEXT"), option(u"report")},
        {option(u"expect"), CommandLineText::tr("Expected final job and record counts, such as 1,1. The exit code is 1 if any "
                                                "run differs."),
         option(u"JOBS,RECORDS")},
        {option(u"receiver-recognises"), CommandLineText::tr("Make the email service deduplicate messages by ID.")},
        {option(kRetryAs.name), CommandLineText::tr("How the client sends a retry: %1 (the variants use a new request ID for "
                                                    "each attempt, an upper-case ID, or reordered JSON fields).").arg(kRetryAs.choices()),
         option(u"HOW"), option(kRetryAs.words[0])},
        {option(kService.name), CommandLineText::tr("What happens to the external service on its first call: %1.").arg(kService.choices()),
         option(u"FAULT"), option(kService.words[0])},
        {keepOption, CommandLineText::tr("Keep the lab files in this folder for inspection with sqlite3."),
         option(u"DIR")},
    });
    const QString ms = option(u"MS"), count = option(u"N");
    all << numberOption(kTries, CommandLineText::tr("Maximum number of attempts per request."), count);
    all << numberOption(kTimeout, CommandLineText::tr("Client timeout, in milliseconds on the lab clock."), ms);
    all << numberOption(kBackoff, CommandLineText::tr("Backoff before the second attempt; doubles with each retry."), ms);
    all << numberOption(kJitter, CommandLineText::tr("Jitter: maximum random reduction of the backoff, in percent."), count);
    all << numberOption(kSeed, CommandLineText::tr("Random seed for the jitter; the same seed gives the same delays."), count);
    all << numberOption(kLockWait, CommandLineText::tr("How long a worker waits for a lock before it returns BUSY."), ms);
    all << numberOption(kRelays, CommandLineText::tr("Number of relays that process the outbox concurrently."), count);
    all << numberOption(kDelay, CommandLineText::tr("Network delay of each client's very first attempt."), ms);
    for (QCommandLineOption &one : all) {
        if (unlisted.contains(one.names().constFirst()))
            one.setFlags(QCommandLineOption::HiddenFromHelp);
    }
    parser.addOptions(all);
}

Result<Options> Options::read(const QCommandLineParser &parser, const QString &keepOption)
{
    Options options;
    options.base.design = *findDesign(u"one-commit");
    const auto format = formatFromWord(parser.value(option(u"format")));
    if (!format)
        return badArgument(CommandLineText::tr("--format: invalid value “%1”; expected one of: %2").arg(parser.value(option(u"format")), formatWords()));
    options.format = *format;
    const auto journal = journalFromWord(parser.value(option(u"journal")));
    if (!journal)
        return badArgument(CommandLineText::tr("--journal: invalid value “%1”; expected DELETE, TRUNCATE, PERSIST or WAL").arg(parser.value(option(u"journal"))));
    options.base.file.journal = *journal;
    const auto synchronous = synchronousFromWord(parser.value(option(u"synchronous")));
    if (!synchronous)
        return badArgument(CommandLineText::tr("--synchronous: invalid value “%1”; expected OFF, NORMAL, FULL or EXTRA").arg(parser.value(option(u"synchronous"))));
    options.base.file.synchronous = *synchronous;
    options.base.receiverRecognises = parser.isSet(option(u"receiver-recognises"));
    options.base.request = {parser.value(option(u"scope")), parser.value(option(u"rid")),
                            parser.value(option(u"payload"))};
    for (const NumberOption &number : {kTries, kTimeout, kBackoff, kJitter, kSeed, kLockWait, kRelays, kDelay}) {
        if (const auto read = readNumber(parser, number, options.base); !read)
            return read.error();
    }
    if (const auto read = kRetryAs.read(parser, options.base.policy.retryAs); !read)
        return read.error();
    if (const auto read = kService.read(parser, options.base.service); !read)
        return read.error();
    if (const QString problem = options.base.problem(); !problem.isEmpty())
        return badArgument(problem);
    if (parser.isSet(option(u"expect"))) {
        const QStringList parts = parser.value(option(u"expect")).split(u',');
        bool jobsOk = false, recordsOk = false;
        const Counts expected{parts.value(0).toLongLong(&jobsOk), parts.value(1).toLongLong(&recordsOk)};
        if (parts.size() != 2 || !jobsOk || !recordsOk || expected.jobs < 0 || expected.records < 0)
            return badArgument(CommandLineText::tr("--expect: invalid value “%1”; expected JOBS,RECORDS, such as 1,1").arg(parser.value(option(u"expect"))));
        options.expect = expected;
    }
    if (parser.isSet(keepOption)) {
        options.keep = pathFromText(parser.value(keepOption));
        const QFileInfo folder(options.keep);
        if (parser.value(keepOption).isEmpty() || (folder.exists() && !folder.isDir()))
            return badArgument(CommandLineText::tr("--%1: “%2” is not a folder").arg(keepOption, parser.value(keepOption)));
    }
    return options;
}

QString designArgumentText()
{
    return CommandLineText::tr("A design file, or one of: %1").arg(designIds());
}

} // namespace retrylab
