// retrylab: the command line. The window is a separate program, so that this one starts without loading widgets.
#include "cli/invocation.h"
#include "cli/output.h"
#include "storage/labfile/labfile.h"
#include "storage/labfile/scratchfolder.h"
#include "support/base/logging.h"
#include "support/files/typedpath.h"
#include "support/i18n/contexts.h"
#include "support/i18n/language.h"
#include "support/platform/console.h"
#include "support/platform/datafolder.h"
#include "support/platform/death.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QProcess>
#include <QTextStream>

#include <csignal>
#include <tuple>
#include <vector>

#ifdef Q_OS_UNIX
#include <unistd.h>
#endif

using namespace retrylab;

namespace {

int openWindow(const QStringList &passed)
{
    const QString program = QDir(QCoreApplication::applicationDirPath()).filePath(QStringLiteral("retrylab-window"));
    qunsetenv("QT_NO_GLIB");
#ifdef Q_OS_UNIX
    QList<QByteArray> bytes{QFile::encodeName(program)};
    for (const QString &argument : passed)
        bytes << argument.toLocal8Bit();
    std::vector<char *> argv;
    for (QByteArray &one : bytes)
        argv.push_back(one.data());
    argv.push_back(nullptr);
    execv(argv[0], argv.data());
#else
    if (passed.isEmpty()) {
        if (QProcess::startDetached(program, passed))
            return ExitOk;
    } else { // It may print something, but has no console of its own.
        QProcess window;
        if (passed.constFirst() != u"window") // An export ends with this process. A window and the user's editor do not.
            bindToThisProcess(window);
        window.start(program, passed);
        if (window.waitForStarted(-1)) {
            window.waitForFinished(-1);
            std::ignore = writeOutput(QStringLiteral("-"), window.readAllStandardOutput()); // May be an image.
            QTextStream(stderr) << QString::fromUtf8(window.readAllStandardError());
            return window.exitStatus() == QProcess::NormalExit ? window.exitCode() : int(ExitCouldNotRun);
        }
    }
#endif
    complain(CommandLineText::tr("could not start the window program %1").arg(program));
    return ExitCouldNotRun;
}

/// Without a command name: nothing at all, --version, or a file from a double-click.
int runDefaultCommand(const Invocation &call)
{
    if (call.has(u"version")) {
        QTextStream(stdout) << "retrylab " RETRYLAB_VERSION ", SQLite " << sqliteVersion() << '\n';
        return ExitOk;
    }
    if (!call.error().isEmpty())
        return usageError(call.error());
    if (const QString file = call.value(u"file"); !file.isEmpty() && !QFileInfo::exists(pathFromText(file)))
        return usageError(Error{ErrorCode::FileMissing, file, {}}.text());
    return openWindow(call.rest().isEmpty() ? QStringList() : QStringList{QStringLiteral("window")} + call.rest());
}

int dispatch(const Invocation &call)
{
    const CommandSpec &command = call.command();
    if (!command.runsInWindow || call.wantsHelp()) {
        ScratchFolder::goWithSignals(); // Only here: after exec, the window program would inherit just the signal pipe.
        return execute(call, command.run);
    }
    if (command.name.isEmpty())
        return runDefaultCommand(call);
    // The window program validates the arguments, after Qt has removed its own options, such as -style.
    QStringList arguments = command.words();
    if (command.name != u"window") // Only the window follows the saved language setting.
        arguments << QStringLiteral("--lang") << Language::current();
    return openWindow(arguments + call.rest());
}

} // namespace

int main(int argc, char *argv[])
{
    qputenv("QT_NO_GLIB", "1"); // Only the window needs GLib's event loop, which slows a search.
    const QCoreApplication app(argc, argv);
    QCoreApplication::setOrganizationName(QStringLiteral("retrylab")); // As in the window, whose grades it reads.
    QCoreApplication::setApplicationName(QStringLiteral("retrylab"));
    QCoreApplication::setApplicationVersion(QStringLiteral(RETRYLAB_VERSION));
#ifdef Q_OS_UNIX
    std::signal(SIGXFSZ, SIG_IGN); // Exceeding the file size limit is then reported as a write error.
#endif
    hideHarmlessWarnings();
    ignoreMissingTemporaryFolder();
    disableSqliteMemoryStatistics();
    useUtf8Console();
    Language::use(Language::fromLocale());
    return flushOutput(dispatch(Invocation(QCoreApplication::arguments().mid(1))));
}
