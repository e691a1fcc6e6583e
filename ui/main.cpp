// retrylab-window: the lab in a window.
#include "window/appearance.h"
#include "cli/exitcode.h"
#include "design/designfile.h"
#include "figure/figureverb.h"
#include "files/settingsfile.h"
#include "window/firstpaint.h"
#include "i18n/contexts.h"
#include "i18n/language.h"
#include "window/labfiles.h"
#include "killpage/labview.h"
#include "labfile/scratchfolder.h"
#include "window/mainwindow.h"
#include "platform/datafolder.h"
#include "platform/death.h"
#include "window/picture.h"
#include "widgets/theme.h"

#include <QApplication>
#include <QCommandLineParser>
#include <QFileInfo>
#include <QHashFunctions>
#include <QIcon>
#include <QOperatingSystemVersion>
#include <QScreen>
#include <QSettings>
#include <QTextStream>
#include <QTimer>

#ifdef Q_OS_LINUX
#include <dlfcn.h>
#endif

#include <csignal>
#include <cstdio>
#include <memory>
#include <thread>

using namespace retrylab;

namespace {

struct WindowText { Q_DECLARE_TR_FUNCTIONS(Window) };

int wrong(const QString &line)
{
    QTextStream(stderr) << "retrylab: " << line << '\n';
    return ExitBadArguments;
}

struct Choices
{
    QString language;
    std::optional<Scheme> scheme;
    std::optional<Experiment> experiment;
    QString file;
    QString lessons;
    QString picture;
    QSize pictureSize;
    bool firstPaint = false;
};

/// Nothing when the program is to end at once, with this exit code.
std::optional<Choices> readArguments(int &exitCode)
{
    QCommandLineParser parser;
    const QCommandLineOption language(QStringLiteral("lang"), CommandLineText::tr("Language: en or ko."),
                                      QStringLiteral("LANGUAGE"));
    const QCommandLineOption theme(QStringLiteral("theme"), WindowText::tr("Theme: light or dark."), QStringLiteral("THEME"));
    const QCommandLineOption design(QStringLiteral("design"), WindowText::tr("Initial design: a built-in design or a design file."),
                                    QStringLiteral("DESIGN"));
    const QCommandLineOption kill(QStringLiteral("kill"), WindowText::tr("Initial kill point."),
                                  QStringLiteral("POINT"));
    const QCommandLineOption picture(QStringLiteral("picture"),
                                     WindowText::tr("Run the experiment, save a screenshot of the window and exit."),
                                     QStringLiteral("PNG"));
    const QCommandLineOption size(QStringLiteral("size"), WindowText::tr("Size of the screenshot."),
                                  QStringLiteral("WIDTHxHEIGHT"), QStringLiteral("1366x768"));
    const QCommandLineOption lessons(QStringLiteral("lessons"), WindowText::tr("A folder containing your own lessons."), QStringLiteral("DIR"));
    QCommandLineOption firstPaint(QStringLiteral("first-paint"));
    firstPaint.setFlags(QCommandLineOption::HiddenFromHelp); // For tests/bench.
    parser.addOptions({language, theme, design, kill, picture, size, lessons, firstPaint});
    const QCommandLineOption help = parser.addHelpOption();
    const QCommandLineOption version = parser.addVersionOption();
    parser.addPositionalArgument(QStringLiteral("file"), WindowText::tr("The lab file to open; created if it does not exist."),
                                 QStringLiteral("[FILE]"));
    exitCode = ExitBadArguments;
    if (!parser.parse(QApplication::arguments())) {
        wrong(parser.errorText());
        return std::nullopt;
    }
    if (parser.isSet(help) || parser.isSet(version)) {
        QTextStream(stdout) << (parser.isSet(help) ? parser.helpText() : QStringLiteral("retrylab " RETRYLAB_VERSION "\n"));
        exitCode = std::fflush(stdout) == 0 && !std::ferror(stdout) ? ExitOk : ExitCouldNotRun;
        if (exitCode != ExitOk)
            wrong(Error{ErrorCode::CannotPrint, {}, {}}.text());
        return std::nullopt;
    }
    const auto refuse = [](const QString &line) {
        wrong(line);
        return std::nullopt;
    };
    Choices choices;
    choices.language = parser.value(language);
    if (parser.isSet(language) && !Language::all().contains(choices.language))
        return refuse(CommandLineText::tr("--lang: invalid value “%1”; expected en or ko").arg(choices.language));
    Language::use(choices.language); // Of the complaints, too.
    if (parser.isSet(theme)) {
        if (parser.value(theme) != u"light" && parser.value(theme) != u"dark")
            return refuse(WindowText::tr("--theme: invalid value “%1”; expected light or dark").arg(parser.value(theme)));
        choices.scheme = parser.value(theme) == u"dark" ? Scheme::Dark : Scheme::Light;
    }
    if (parser.isSet(design) || parser.isSet(kill)) {
        const auto chosen = designOfArgument(parser.isSet(design) ? parser.value(design) : QStringLiteral("one-commit"));
        if (!chosen)
            return refuse(chosen.error().text());
        choices.experiment = Experiment();
        choices.experiment->design = *chosen;
        if (parser.isSet(kill)) {
            choices.experiment = killedAt(*choices.experiment, parser.value(kill));
            if (!choices.experiment)
                return refuse(noKillPointText(parser.value(kill), chosen->title(), *chosen));
        }
    }
    choices.picture = parser.value(picture);
    const QStringList sides = parser.value(size).split(u'x');
    choices.pictureSize = {sides.value(0).toInt(), sides.value(1).toInt()};
    if (sides.size() != 2 || choices.pictureSize.width() < 200 || choices.pictureSize.height() < 200
        || choices.pictureSize.width() > 10'000 || choices.pictureSize.height() > 10'000)
        return refuse(WindowText::tr("--size: invalid value “%1”; expected WIDTHxHEIGHT, for example 1366x768").arg(parser.value(size)));
    if (parser.isSet(lessons)) {
        choices.lessons = QFileInfo(parser.value(lessons)).absoluteFilePath();
        if (!QFileInfo(choices.lessons).isDir())
            return refuse(WindowText::tr("--lessons: “%1” is not a folder").arg(parser.value(lessons)));
    }
    const QStringList files = parser.positionalArguments();
    if (files.size() > 1)
        return refuse(WindowText::tr("The window can open only one lab file at a time."));
    if (!files.isEmpty())
        choices.file = QFileInfo(files.constFirst()).absoluteFilePath();
    choices.firstPaint = parser.isSet(firstPaint);
    return choices;
}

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

int runWindow(int argc, char *argv[])
{
    QCoreApplication::setOrganizationName(QStringLiteral("retrylab"));
    QCoreApplication::setApplicationName(QStringLiteral("retrylab"));
    QCoreApplication::setApplicationVersion(QStringLiteral(RETRYLAB_VERSION));
#ifdef Q_OS_UNIX
    std::signal(SIGXFSZ, SIG_IGN); // A file grown too large is an error to tell, not a reason to die.
#endif
    ScratchFolder::goWithSignals();
    const bool isFigure = argc > 1 && qstrcmp(argv[1], "figure") == 0;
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
    useCheckedSettingsFile();
    Language::use(QSettings().value(QStringLiteral("language"), Language::fromLocale()).toString());
    QStringList arguments = QCoreApplication::arguments();
    Language::use(arguments.value(arguments.indexOf(QStringLiteral("--lang")) + 1)); // Of --help, too.

    if (isFigure) {
        arguments.removeAt(1);
        applyScheme(Scheme::Light);
        return figureVerb(arguments);
    }
    int exitCode = ExitOk;
    const auto choices = readArguments(exitCode);
    if (!choices)
        return exitCode;
    if (!display) {
        wrong(WindowText::tr("cannot open the window: no display is available; see retrylab --help for terminal commands"));
        return ExitCouldNotRun;
    }

    QGuiApplication::setDesktopFileName(QStringLiteral(RETRYLAB_ID));
    Appearance::applySaved();
    MainWindow window(WorkerPool::defaultProgram());
    window.restoreSettings();
    if (choices->scheme)
        window.appearance().setScheme(*choices->scheme);
    if (choices->experiment)
        window.view().setExperiment(*choices->experiment);
    if (!choices->lessons.isEmpty())
        window.useLessons(choices->lessons);
    QString file = choices->file; // Empty: that of the last time.
    std::unique_ptr<ScratchFolder> scratch;
    if (!choices->picture.isEmpty()) {
        if (choices->file.isEmpty()) { // A picture must not empty the user's tables.
            scratch = std::make_unique<ScratchFolder>();
            file = scratch->filePath(QStringLiteral("lab.sqlite"));
        }
        takePicture(window, choices->picture, choices->pictureSize);
    }
    const bool resumes = file.isEmpty() && !choices->experiment && !choices->firstPaint;
    FirstPaint::then(window, [&window, file, resumes, announce = choices->firstPaint] {
        if (announce)
            QTextStream(stdout) << "painted\n" << Qt::flush; // Before the page is made, in the next line.
        LabView &lab = window.view();
        if (resumes)
            window.showLastPage();
        if (lab.isVisible())
            FirstPaint::then(lab, showIcon);
        else
            showIcon();
        if (!announce)
            return file.isEmpty() ? window.openFile(LabFiles::lastOrAsked(&window)) : window.openGiven(file);
        FirstPaint::then(window.view(), [] {
            QTextStream(stdout) << "complete\n" << Qt::flush;
            QApplication::exit(0);
        });
    });
    // A window as large as the screen has no room for its frame: its lower edge would be out of sight.
    const QSize room = window.screen()->availableSize();
    if (choices->picture.isEmpty() && (window.width() >= room.width() || window.height() >= room.height()))
        window.setWindowState(Qt::WindowMaximized);
    window.show();
    return QApplication::exec();
}

} // namespace

int main(int argc, char *argv[])
{
    return leaveWith(runWindow(argc, argv));
}
