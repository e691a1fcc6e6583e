// retrylab-window: the lab in a window.
#include "cli/options.h"
#include "cli/output.h"
#include "cli/replacing.h"
#include "export/figurecommand.h"
#include "export/lecturecommand.h"
#include "model/experiment/clientmode.h"
#include "pages/lab/labview.h"
#include "storage/labfile/scratchfolder.h"
#include "storage/labfile/sqlitefile.h"
#include "support/base/logging.h"
#include "support/files/settingsfile.h"
#include "support/i18n/contexts.h"
#include "support/i18n/language.h"
#include "support/platform/datafolder.h"
#include "support/platform/death.h"
#include "support/upgrades/settingsupgrade.h"
#include "widgets/theme.h"
#include "window/appearance.h"
#include "window/files/labfiles.h"
#include "window/firstpaint.h"
#include "window/mainwindow.h"
#include "window/picture.h"

#include <QApplication>
#include <QFileInfo>
#include <QHashFunctions>
#include <QIcon>
#include <QOperatingSystemVersion>
#include <QScopeGuard>
#include <QScreen>
#include <QSettings>
#include <QTextStream>
#include <QTimer>

#ifdef Q_OS_LINUX
#include <dlfcn.h>
#endif

#include <csignal>
#include <cstdlib>
#include <memory>
#include <thread>

using namespace retrylab;

namespace {

struct WindowText { Q_DECLARE_TR_FUNCTIONS(Window) };

bool hasDisplay()
{
#ifdef Q_OS_LINUX
    for (const char *name : {"DISPLAY", "WAYLAND_DISPLAY", "QT_QPA_PLATFORM"}) {
        if (!qEnvironmentVariableIsEmpty(name))
            return true;
    }
    return false;
#else
    return true;
#endif
}

/// Reading it would take a tenth of the time to the first picture.
void showIcon()
{
    QIcon icon;
    for (const char *file : {":/icon-48.png", ":/icon-256.png"})
        icon.addFile(QString::fromLatin1(file));
    QGuiApplication::setWindowIcon(icon);
}

/// Reading which fonts there are takes a tenth of the time to the first picture. Qt does it when it first measures a text; here
/// it is done while Qt connects to the display.
std::thread readFonts()
{
#ifdef Q_OS_LINUX
    if (const auto init = reinterpret_cast<int (*)()>(dlsym(RTLD_DEFAULT, "FcInit"))) // Qt brings it along.
        return std::thread(init);
#endif
    return {};
}

/// Qt calls exit() when the display server ends. Static objects would then be destroyed while other threads still use them.
int runEventLoop()
{
#ifdef Q_OS_LINUX
    struct ExitGuard
    {
        bool isArmed = true;
        ~ExitGuard()
        {
            if (isArmed)
                std::_Exit(EXIT_FAILURE);
        }
    };
    thread_local ExitGuard guard; // exit() destroys this before any static object.
    const auto disarm = qScopeGuard([] { guard.isArmed = false; });
#endif
    return QApplication::exec();
}

/// As they were at the first call.
bool wereSettingsDamaged()
{
    static const bool wereDamaged = areSettingsDamaged();
    return wereDamaged;
}

int windowCommand(const Invocation &call, const Options &options)
{
    if (call.has(u"version")) {
        QTextStream(stdout) << "retrylab " RETRYLAB_VERSION "\n";
        return ExitOk;
    }
    const bool hasExperiment = call.has(u"design") || call.has(u"kill") || call.has(u"power-cut") || call.has(u"lost-reply") ||
                               call.has(u"journal") || call.has(u"synchronous") || call.has(u"clients");
    Experiment base = options.base;
    setClients(base, base.clients, ClientMode::DifferentRequests);
    if (base.fault.target == FaultTarget())
        base.fault.target = defaultTarget(base);
    const auto experiment = withKillOption(base, call);
    if (!experiment)
        return usageError(experiment.error().text());
    const QString picture = call.value(u"picture");
    const QStringList sides = call.value(u"size").split(u'x');
    const QSize size(sides.value(0).toInt(), sides.value(1).toInt());
    if (sides.size() != 2 || size.width() < 200 || size.height() < 200 || size.width() > 10'000 || size.height() > 10'000)
        return usageError(WindowText::tr("--size: invalid value “%1”; expected WIDTHxHEIGHT, for example 1366x768").arg(call.value(u"size")));
    if (call.has(u"size") && picture.isEmpty())
        complain(WindowText::tr("warning: --size has no effect without --picture"));
    if (const auto allowed = picture.isEmpty() ? Done{} : checkOutputName(picture, OutputKind::Figure, options.force); !allowed)
        return reportErrors({allowed.error()});
    const QFileInfo lessons(call.value(u"lessons"));
    if (call.has(u"lessons") && !lessons.isDir())
        return usageError(CommandLineText::tr("--%1: “%2” is not a folder").arg(u"lessons", call.value(u"lessons")));
    if (!hasDisplay()) {
        complain(WindowText::tr("cannot open the window: no display is available; see retrylab --help for terminal commands"));
        return ExitCouldNotRun;
    }

    makeUserFoldersPrivate();
    QGuiApplication::setDesktopFileName(QStringLiteral(RETRYLAB_ID));
    // A scripted run has nobody to answer a question, so it leaves recovery for the next start.
    const bool isInteractive = picture.isEmpty() && !call.has(u"first-paint");
    const Result<> prepared = prepareSettings(wereSettingsDamaged(), copyOldDesigns);
    Appearance::applySaved();
    MainWindow window(WorkerPool::defaultProgram());
    window.restoreSettings();
    if (!prepared && isInteractive)
        window.reportSettingsProblem(prepared.error());
    else if (!prepared)
        complain(prepared.error().text());
    if (call.has(u"theme"))
        window.appearance().setScheme(call.value(u"theme") == u"dark" ? Scheme::Dark : Scheme::Light);
    if (hasExperiment)
        window.view().setExperiment(*experiment);
    if (call.has(u"lessons"))
        window.useLessons(lessons.absoluteFilePath());
    QString file = call.value(u"file").isEmpty() ? QString() : QFileInfo(call.value(u"file")).absoluteFilePath(); // Empty: that of the last time.
    std::unique_ptr<ScratchFolder> scratch;
    if (!picture.isEmpty()) {
        if (file.isEmpty()) { // A picture must not empty the user's tables.
            scratch = std::make_unique<ScratchFolder>();
            file = scratch->filePath(QStringLiteral("lab.sqlite"));
        }
        window.appearance().setAnimated(false);
        takePicture(window, picture, size);
    }
    const bool resumes = file.isEmpty() && !hasExperiment && !call.has(u"first-paint");
    FirstPaint::then(window, [&window, file, resumes, isInteractive, announce = call.has(u"first-paint")] {
        if (announce)
            QTextStream(stdout) << "painted\n" << Qt::flush; // Before the page is made, in the next line.
        LabView &lab = window.view();
        if (resumes)
            window.showLastPage();
        if (lab.isVisible())
            FirstPaint::then(lab, showIcon);
        else
            showIcon();
        if (!announce) {
            if (file.isEmpty())
                window.openLastFile(LabFiles::lastOrAsked(&window));
            else if (isInteractive)
                window.openAny(file, true);
            else
                window.openGiven(file); // A picture is always of the Lab.
            if (isInteractive)
                window.startRecovery(recoveryRoots());
            return;
        }
        FirstPaint::then(window.view(), [] {
            QTextStream(stdout) << "complete\n" << Qt::flush;
            QApplication::exit(0);
        });
    });
    // A window as large as the screen has no room for its frame: its lower edge would be out of sight.
    const QSize room = window.screen()->availableSize();
    if (picture.isEmpty() && (window.width() >= room.width() || window.height() >= room.height()))
        window.setWindowState(Qt::WindowMaximized);
    window.show();
    return runEventLoop();
}

int runWindow(int argc, char *argv[])
{
    QCoreApplication::setOrganizationName(QStringLiteral("retrylab"));
    QCoreApplication::setApplicationName(QStringLiteral("retrylab"));
    QCoreApplication::setApplicationVersion(QStringLiteral(RETRYLAB_VERSION));
#ifdef Q_OS_UNIX
    std::signal(SIGXFSZ, SIG_IGN); // A file grown too large is an error to tell, not a reason to die.
#endif
    ignoreMissingTemporaryFolder();
    disableSqliteMemoryStatistics();
    ScratchFolder::goWithSignals();
    hideHarmlessWarnings();
    const bool isLecture = argc > 1 && qstrcmp(argv[1], "lecture") == 0;
    const bool isFigure = isLecture || (argc > 1 && qstrcmp(argv[1], "figure") == 0);
    if (isFigure) {
        // The same everywhere, and nothing flashes up. On Windows it would find no fonts.
        if (QOperatingSystemVersion::currentType() != QOperatingSystemVersion::Windows)
            qputenv("QT_QPA_PLATFORM", "offscreen");
        QHashSeed::setDeterministicGlobalSeed(); // By it a PDF orders its fonts: the same figure is to be the same file.
    }
    // Without a display QApplication would end the program with a crash; --help and the like need none.
    const bool display = hasDisplay();
    std::thread fonts = display ? readFonts() : std::thread();
    const std::unique_ptr<QCoreApplication> app(display ? new QApplication(argc, argv)
                                                        : new QCoreApplication(argc, argv));
    if (fonts.joinable())
        fonts.join();
    keepSettingsWithData();
    wereSettingsDamaged(); // Before any setting is read.
    Language::use(QSettings().value(QStringLiteral("language"), Language::fromLocale()).toString());
    QStringList arguments = QCoreApplication::arguments().mid(1);
    if (isFigure)
        applyScheme(Scheme::Light);
    else if (arguments.value(0) != u"window") // Started directly, not by retrylab.
        arguments.prepend(QStringLiteral("window"));
    return flushOutput(execute(Invocation(arguments), isLecture ? lectureCommand : isFigure ? figureCommand : windowCommand));
}

} // namespace

int main(int argc, char *argv[])
{
    return leaveWith(runWindow(argc, argv));
}
