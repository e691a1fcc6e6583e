#include "cli/retentionverb.h"

#include "cli/casesverb.h"
#include "experiment/retention.h"
#include "i18n/contexts.h"
#include "i18n/duration.h"

namespace retrylab {

int retentionVerb(const QStringList &arguments)
{
    QCommandLineParser parser;
    parser.setApplicationDescription(CommandLineText::tr("A request is processed but its reply is lost, and the client retries "
                                                         "after the given delay. Time passes only on the lab clock, so there "
                                                         "is no real wait."));
    const QString keepFiles = QStringLiteral("keep-files");
    Options::declare(parser, keepFiles);
    const auto help = parser.addHelpOption();
    const QString time = QStringLiteral("TIME");
    const QCommandLineOption keep(QStringLiteral("keep"), CommandLineText::tr("Retention period for records, such as 90s, 15m, 1h or 7d."), time, QStringLiteral("1h"));
    const QCommandLineOption window(QStringLiteral("retry-window"), CommandLineText::tr("How long clients may retry."), time, QStringLiteral("24h"));
    const QCommandLineOption at(QStringLiteral("at"), CommandLineText::tr("When the client retries; can be repeated. Default: just "
                                                                          "before the record expires, when it expires, and at the end "
                                                                          "of the retry window."), time);
    const QCommandLineOption policy(QStringLiteral("policy"), CommandLineText::tr("How to handle a request whose record has expired: new or refuse."),
                                    QStringLiteral("POLICY"), QStringLiteral("new"));
    parser.addOptions({keep, window, at, policy, {QStringLiteral("lang"), CommandLineText::tr("Language: en or ko."), QStringLiteral("LANGUAGE")}});
    if (!parser.parse(arguments))
        return wrong(parser.errorText());
    if (parser.isSet(help)) {
        QTextStream(stdout) << helpOf(parser, QStringLiteral("run retention"));
        return ExitOk;
    }
    auto options = Options::read(parser, keepFiles);
    if (!options)
        return wrong(options.error().text());
    if (!parser.positionalArguments().isEmpty())
        return wrong(CommandLineText::tr("retention takes only options"));
    QStringList texts{parser.value(keep), parser.value(window)};
    texts += parser.values(at);
    QList<qint64> times;
    for (const QString &text : std::as_const(texts)) {
        const auto seconds = secondsFromText(text);
        if (!seconds)
            return wrong(CommandLineText::tr("“%1” is not a valid duration; use a value such as 90s, 15m, 1h or 7d, up to 100 years").arg(text));
        times << *seconds;
    }
    Retention retention{times.takeFirst(), times.takeFirst()};
    if (parser.value(policy) == u"refuse")
        retention.policy = Retention::Policy::Refuse;
    else if (parser.value(policy) != u"new")
        return wrong(CommandLineText::tr("--policy: invalid value “%1”; expected new or refuse").arg(parser.value(policy)));
    if (const auto problem = problemOf(retention))
        return wrong(problem->text());
    if (times.isEmpty())
        times = {retention.keepSeconds - 1, retention.keepSeconds, retention.windowSeconds};
    QList<Case> cases;
    for (const qint64 seconds : std::as_const(times)) {
        const QString id = QStringLiteral("at-%1s").arg(seconds);
        if (std::none_of(cases.cbegin(), cases.cend(), [&id](const Case &one) { return one.id == id; }))
            cases.append({id, retentionExperiment(options->base, retention, seconds)});
    }
    options->notes << CommandLineText::tr("Records are kept for %1, and clients may retry for %2.")
                          .arg(durationText(retention.keepSeconds * 1000), durationText(retention.windowSeconds * 1000))
                   << (retention.coversAllRetries() ? CommandLineText::tr("Every retry within the retry window finds its record.")
                       : retention.policy == Retention::Policy::Refuse
                           ? CommandLineText::tr("The record expires after %1. A later retry is rejected, so the client must "
                                                 "check the outcome some other way.")
                                 .arg(durationText(retention.keepSeconds * 1000))
                           : CommandLineText::tr("The record expires after %1. A later retry creates a duplicate job.")
                                 .arg(durationText(retention.keepSeconds * 1000)));
    return runCases(QStringLiteral("retention"), cases, *options);
}

} // namespace retrylab
