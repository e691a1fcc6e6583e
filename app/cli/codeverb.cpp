#include "cli/codeverb.h"

#include "cli/casesverb.h"
#include "cli/options.h"
#include "code/savedprogram.h"
#include "files/atomicwrite.h"
#include "files/typedpath.h"
#include "i18n/contexts.h"

#include <QTextStream>

namespace retrylab {

int codeVerb(const QStringList &arguments)
{
    QCommandLineParser parser;
    parser.setApplicationDescription(
        CommandLineText::tr("Exports a design as a standalone program that starts a server, kills it and retries. It needs "
                            "only the language runtime and SQLite."));
    const auto help = parser.addHelpOption();
    QStringList languages;
    for (const CodeLanguage language : codeLanguages)
        languages << codeLanguageId(language);
    const QCommandLineOption kill(
        option(u"kill"), CommandLineText::tr("Use only this kill point: before-STEP, after-STEP or an index starting at 0."),
        option(u"POINT"));
    const QCommandLineOption language(option(u"language"),
                                      CommandLineText::tr("Programming language: %1. Default: inferred from the extension of "
                                                          "FILE, otherwise %2.")
                                          .arg(languages.join(QStringLiteral(", ")), languages.constFirst()),
                                      option(u"LANGUAGE"));
    const QCommandLineOption output({option(u"o"), option(u"output")}, CommandLineText::tr("Output file."), option(u"FILE"));
    parser.addPositionalArgument(option(u"design"), designArgumentText(), option(u"DESIGN"));
    parser.addOptions(
        {kill, language, output, {option(u"lang"), CommandLineText::tr("Language: en or ko."), option(u"LANGUAGE")}});
    if (!parser.parse(arguments))
        return wrong(parser.errorText());
    if (parser.isSet(help)) {
        QTextStream(stdout) << helpOf(parser, option(u"code"));
        return ExitOk;
    }
    const QStringList names = parser.positionalArguments();
    if (names.size() != 1)
        return wrong(CommandLineText::tr("code takes one design: %1").arg(designIds()));
    if (parser.value(output).isEmpty())
        return wrong(CommandLineText::tr("code requires an output file: -o FILE"));
    const auto written = parser.isSet(language) ? codeLanguageFromId(parser.value(language))
                                                : codeLanguageOfFile(parser.value(output)).value_or(CodeLanguage::Python);
    if (!written)
        return wrong(CommandLineText::tr("--%1: invalid value “%2”; expected one of: %3")
                         .arg(language.names().constFirst(), parser.value(language), languages.join(QStringLiteral(", "))));
    const auto design = designOfArgument(names.constFirst());
    if (!design)
        return wrong(design.error().text());
    Experiment experiment;
    experiment.design = *design;
    if (parser.isSet(kill)) {
        const auto killed = killedAt(experiment, parser.value(kill));
        if (!killed)
            return wrong(noKillPointText(parser.value(kill), names.constFirst(), *design));
        experiment = *killed;
    }
    const auto program = savedProgram(experiment, *written);
    if (!program)
        return wrong(program.error().text());
    if (const auto saved = writeWhole(pathFromText(parser.value(output)), program->toUtf8()); !saved) {
        complain(saved.error().text());
        return saved.error().code == ErrorCode::BadArgument ? ExitBadArguments : ExitCouldNotRun;
    }
    return ExitOk;
}

} // namespace retrylab
