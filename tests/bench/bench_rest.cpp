// Processor use of the window and its workers while nothing happens: on each page, after a run, and during a presentation.
#include "figures.h"
#include "pages/crash/labview.h"
#include "views/guarantees/guaranteepanel.h"
#include "window/mainwindow.h"

#include <QAction>
#include <QApplication>
#include <QDir>
#include <QEventLoop>
#include <QFile>
#include <QSettings>
#include <QTemporaryDir>

#include <algorithm>
#include <utility>

using namespace retrylab;
using namespace retrylab::bench;

namespace {

constexpr double kMaxPercent = 0.5; ///< Of one core.
constexpr int kSettleMs = 5000;     ///< For a page's example run and its transitions.

void runEventLoop(int milliseconds)
{
    QEventLoop loop;
    QTimer::singleShot(milliseconds, &loop, &QEventLoop::quit);
    loop.exec();
}

QList<QByteArray> fieldsOf(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll().simplified().split(' ') : QList<QByteArray>();
}

/// Adds the nanoseconds that each thread of a process and of its descendants has run.
void addThreadTimes(const QString &pid, QHash<QString, qint64> &times)
{
    const QDir tasks(QStringLiteral("/proc/%1/task").arg(pid));
    for (const QString &thread : tasks.entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        times.insert(thread, fieldsOf(tasks.filePath(thread + QStringLiteral("/schedstat"))).value(0).toLongLong());
        for (const QByteArray &child : fieldsOf(tasks.filePath(thread + QStringLiteral("/children")))) {
            if (!child.isEmpty())
                addThreadTimes(QString::fromLatin1(child), times);
        }
    }
}

bool measureRest(const QString &what, int seconds)
{
    runEventLoop(kSettleMs);
    QHash<QString, qint64> before, after;
    addThreadTimes(QStringLiteral("self"), before);
    runEventLoop(seconds * 1000);
    addThreadTimes(QStringLiteral("self"), after);
    qint64 used = 0, total = 0;
    for (auto thread = after.cbegin(); thread != after.cend(); ++thread) {
        used += thread.value() - before.value(thread.key());
        total += thread.value();
    }
    if (total == 0)
        return line(what, QStringLiteral("no /proc/*/schedstat"), {}, {}, false);
    const double percent = double(used) / 1e7 / seconds;
    return line(QStringLiteral("at rest: ") + what, QStringLiteral("%1% of a core").arg(percent, 0, 'f', 2),
                QStringLiteral("%1 threads").arg(after.size()), QStringLiteral("under %1%").arg(kMaxPercent),
                percent < kMaxPercent);
}

} // namespace

int main(int argc, char *argv[])
{
    if (!qEnvironmentVariableIsSet("DISPLAY"))
        qputenv("QT_QPA_PLATFORM", "offscreen");
    const QTemporaryDir folder;
    qputenv("XDG_DATA_HOME", QFile::encodeName(folder.path()));
    const QApplication app(argc, argv);
    const int seconds = argc > 1 ? std::max(1, QByteArray(argv[1]).toInt()) : 10;
    QCoreApplication::setOrganizationName(QStringLiteral("retrylab-bench"));
    QSettings::setDefaultFormat(QSettings::IniFormat);
    QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, folder.path());
    MainWindow window(WorkerPool::defaultProgram());
    window.restoreSettings();
    window.resize(1366, 768);
    window.show();
    window.openFile(folder.filePath(QStringLiteral("lab.sqlite")));

    heading();
    bool isMet = measureRest(QStringLiteral("after the start"), seconds);
    window.view().setAsks(false);
    window.findChild<QAction *>(QStringLiteral("run"))->trigger();
    while (window.session().state() != LabSession::State::Idle)
        runEventLoop(100);
    isMet &= measureRest(QStringLiteral("after a run"), seconds);
    using Page = MainWindow::Page;
    for (const auto &[page, name] : {std::pair(Page::Lessons, "Course"), std::pair(Page::Designs, "Designs"),
                                     std::pair(Page::PowerCut, "Inside COMMIT"), std::pair(Page::Retention, "Retention")}) {
        window.showPage(page);
        runEventLoop(100);
        for (GuaranteePanel *table : window.findChildren<GuaranteePanel *>()) {
            while (table->source().isSearching())
                runEventLoop(100);
        }
        isMet &= measureRest(QString::fromLatin1(name), seconds);
    }
    window.findChild<QAction *>(QStringLiteral("presentChapter"))->trigger();
    for (int tries = 0; tries < 600 && !window.isFullScreen(); ++tries)
        runEventLoop(100);
    isMet &= window.isFullScreen() && measureRest(QStringLiteral("presenting, with a paused run"), seconds);
    return isMet ? 0 : 1;
}
