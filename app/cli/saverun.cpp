#include "cli/saverun.h"

#include "cli/casesverb.h"
#include "files/atomicwrite.h"
#include "files/typedpath.h"
#include "i18n/contexts.h"
#include "webpage/webpage.h"

#include <QFileInfo>

namespace retrylab {

QCommandLineOption saveRunOption()
{
    return {QStringLiteral("save-run"),
            CommandLineText::tr("Save the runs in the table to this file, for step-by-step replay in the window. Use the "
                                "extension .html to save a web page."),
            QStringLiteral("FILE")};
}

QString problemOfSaveRun(const QString &typedPath)
{
    const QFileInfo file(pathFromText(typedPath));
    if (typedPath.isEmpty())
        return {};
    if (!QFileInfo(file.absolutePath()).isDir())
        return CommandLineText::tr("the folder for “%1” does not exist").arg(typedPath);
    if (file.exists() && !isRunFile(file.filePath()))
        return CommandLineText::tr("“%1” already exists and is not a file of saved runs, so it was not overwritten")
            .arg(typedPath);
    return {};
}

bool isPageName(const QString &typedPath)
{
    return typedPath.endsWith(u".html", Qt::CaseInsensitive) || typedPath.endsWith(u".htm", Qt::CaseInsensitive);
}

bool saveRuns(const QString &typedPath, const QList<SavedRun> &runs)
{
    if (typedPath.isEmpty() || runs.isEmpty())
        return true;
    const QString path = pathFromText(typedPath);
    if (!isPageName(typedPath)) {
        const auto saved = retrylab::saveRuns(runs, path);
        complain(saved ? CommandLineText::tr("Runs saved. To view them: retrylab %1").arg(shellWord(typedPath))
                       : saved.error().text());
        return bool(saved);
    }
    const auto page = webPage(runs);
    const auto saved = page ? writeWhole(path, *page) : page.error();
    complain(saved ? CommandLineText::tr("Web page saved. Open it in a browser: %1").arg(typedPath) : saved.error().text());
    return bool(saved);
}

bool saveRuns(const QString &typedPath, const QList<Recording> &runs)
{
    QList<SavedRun> kept;
    for (const Recording &run : runs)
        kept.append({run});
    return saveRuns(typedPath, kept);
}

} // namespace retrylab
