#include "window/help/diagnostics.h"

#include "handlers/tracing/pythonfinder.h"
#include "session/backgroundtask.h"
#include "storage/labfile/sqlitefile.h"
#include "support/base/errorhistory.h"
#include "support/i18n/language.h"
#include "support/platform/datafolder.h"

#include <QDir>
#include <QGuiApplication>
#include <QScreen>
#include <QSettings>
#include <QSysInfo>
#include <QWidget>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

/// Blocks.
QString diagnosticsText(const QString &display)
{
    const auto python = findPython();
    const auto path = [](const QString &text) { return QDir::toNativeSeparators(text); };
    const QStringList errors = recentErrors();
    const QStringList lines{
        u"Retry Lab: "_s + QStringLiteral(RETRYLAB_VERSION),
        u"Qt: %1 (built with %2)"_s.arg(QLatin1StringView(qVersion()), QLatin1StringView(QT_VERSION_STR)),
        u"SQLite: "_s + sqliteVersion(),
        u"Python: "_s + (python ? u"%1 with SQLite %2, %3"_s.arg(python->version, python->sqliteVersion, path(python->executable))
                                : shareableText(python.error())),
        u"System: %1, kernel %2, %3"_s.arg(QSysInfo::prettyProductName(), QSysInfo::kernelVersion(),
                                           QSysInfo::currentCpuArchitecture()),
        u"Display: "_s + display,
        u"Program folder: "_s + path(QCoreApplication::applicationDirPath()),
        u"Data folder: "_s + path(dataFolder()),
        u"Recovery folders: "_s + path(recoveryRoots().join(u", ")),
        u"Temporary folder: "_s + path(QDir::tempPath()),
        u"Settings: "_s + path(QSettings().fileName()),
        errors.isEmpty() ? u"Recent errors: none"_s : u"Recent errors:\n  "_s + errors.join(u"\n  "),
    };
    // The home folder usually contains the user's name.
    return lines.join(u'\n').replace(u' ' + path(QDir::homePath() + u'/'), path(u" ~/"_s)) + u'\n';
}

} // namespace

void collectDiagnostics(QWidget &window, const std::function<void(const QString &)> &done)
{
    const QScreen &screen = *window.screen();
    const QString display = u"%1, %2x%3, scale %4, language %5"_s.arg(QGuiApplication::platformName())
                                .arg(screen.size().width())
                                .arg(screen.size().height())
                                .arg(screen.devicePixelRatio())
                                .arg(Language::current());
    BackgroundTask::run(
        window, [display] { return diagnosticsText(display); }, done);
}

} // namespace retrylab
