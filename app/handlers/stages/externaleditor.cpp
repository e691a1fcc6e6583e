#include "handlers/stages/externaleditor.h"

#include "support/platform/boundprocess.h"

#include <QDir>
#include <QFileInfo>
#include <QStandardPaths>

#include <algorithm>

namespace retrylab {

namespace {

/// Command lines without the file, in order of preference.
QList<QStringList> textEditorCommands()
{
    QList<QStringList> commands;
#if defined(Q_OS_WIN)
    // The "code" on PATH is a batch file, whose arguments cannot be quoted safely.
    if (const QString script = QStandardPaths::findExecutable(QStringLiteral("code.cmd")); !script.isEmpty())
        commands << QStringList{QDir::cleanPath(QFileInfo(script).absolutePath() + QStringLiteral("/../Code.exe"))};
    commands << QStringList{QStringLiteral("notepad.exe")};
#elif defined(Q_OS_MACOS)
    commands << QStringList{QStringLiteral("code")} << QStringList{QStringLiteral("/usr/bin/open"), QStringLiteral("-t")};
#else
    BoundProcess query;
    const bool hasAnswered = query.launch(QStringLiteral("xdg-mime"), QStringLiteral("query default text/plain").split(u' ')) &&
                             query.waitForFinished(3000);
    const QString entry = hasAnswered ? QString::fromUtf8(query.readAllStandardOutput()).trimmed() : QString();
    if (entry.endsWith(u".desktop"))
        commands << QStringList{QStringLiteral("gtk-launch"), entry};
    for (const QString &name :
         QStringLiteral("code gnome-text-editor gedit kate kwrite xed pluma mousepad featherpad").split(u' '))
        commands << QStringList{name};
#endif
    return commands;
}

} // namespace

bool openInTextEditor(const QString &path)
{
    const QString file = QDir::toNativeSeparators(QFileInfo(path).absoluteFilePath());
    return std::ranges::any_of(textEditorCommands(), [&file](const QStringList &command) {
        const QString program = QStandardPaths::findExecutable(command.constFirst());
        return !program.isEmpty() && startIndependentProcess(program, command.mid(1) << file);
    });
}

} // namespace retrylab
