#include "cli/handlers.h"
#include "export/codegen/savedprogram.h"
#include "support/i18n/contexts.h"

#include <QFileInfo>

namespace retrylab {

int codeCommand(const Invocation &call, const Options &options)
{
    const QString path = call.value(u"output");
    const auto language = call.has(u"language") ? codeLanguageFromId(call.value(u"language")) : codeLanguageOfFile(path);
    const QStringList otherLanguages = QStringLiteral("c cc cpp cs cxx go h java kt lua php pl rb rs sh sql swift ts")
                                           .split(u' ');
    if (!language && otherLanguages.contains(QFileInfo(path).suffix(), Qt::CaseInsensitive))
        return usageError(
            CommandLineText::tr("%1: code writes only Python (.py) or JavaScript (.js); change the extension or use --language")
                .arg(path));
    const auto experiment = withKillOption(options.base, call);
    const auto program = experiment ? savedProgram(*experiment, language.value_or(CodeLanguage::Python)) : experiment.error();
    if (!program)
        return usageError(program.error().text());
    const auto saved = writeOutput(path, program->toUtf8(), options.force);
    return saved ? ExitOk : reportErrors({saved.error()});
}

} // namespace retrylab
