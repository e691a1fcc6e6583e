// A lab file with 1,000,000 jobs and records that another program goes on writing, in the real window.
#include "figures.h"
#include "rawfile.h"
#include "storage/labfile/labfile.h"
#include "support/labtest.h"
#include "window/mainwindow.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QEvent>
#include <QEventLoop>
#include <QFile>
#include <QProcess>
#include <QSettings>
#include <QSqlQuery>
#include <QTableView>
#include <QTimer>
#include <QToolButton>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <cstring>
#include <thread>
#include <unistd.h>

using namespace retrylab;
using namespace retrylab::bench;

namespace {

constexpr int kRows = 1'000'000;
constexpr int kCommitsASecond = 2000;
constexpr double kMedianMs = 4, kHighMs = 8;

/// The other program: one commit for each request, so many a second, until it is killed or alone.
int write(const char *path, int perSecond)
{
    const auto parent = getppid();
    RawFile file(path);
    const auto start = std::chrono::steady_clock::now();
    const std::string scope = "writer-" + std::to_string(start.time_since_epoch().count());
    for (qint64 i = 0; getppid() == parent; ++i) {
        file.submit(scope.c_str(), ("request-" + std::to_string(i)).c_str(), "report");
        if (perSecond > 0)
            std::this_thread::sleep_until(start + std::chrono::nanoseconds(i * 1'000'000'000 / perSecond));
    }
    return 0;
}

/// The other program again: it deletes the older half.
int purge(const char *path)
{
    RawFile(path).run("DELETE FROM requests WHERE rowid <= (SELECT MAX(rowid) / 2 FROM requests)");
    return 0;
}

bool fill(const QString &path)
{
    if (!LabFile::create(path))
        return false;
    const auto file = LabFile::open(path, {Journal::Wal, Synchronous::Off, 1000});
    QSqlQuery query((*file)->database());
    const QString numbers = QStringLiteral("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < %1) ").arg(kRows);
    return query.exec(QStringLiteral("BEGIN"))
        && query.exec(numbers + QStringLiteral("INSERT INTO jobs SELECT i, 'report' FROM n"))
        && query.exec(numbers + QStringLiteral("INSERT INTO requests SELECT 'reader-' || (i % 200), 'request-' || i, 'report', i, 0 FROM n"))
        && query.exec(QStringLiteral("COMMIT"));
}

void wait(int ms)
{
    QEventLoop loop;
    QTimer::singleShot(ms, &loop, &QEventLoop::quit);
    loop.exec();
}

/// Milliseconds until a table has painted rows.
class FirstPage : public QObject
{
public:
    explicit FirstPage(QTableView *table) : m_table(table) { table->viewport()->installEventFilter(this); }
    double msAfter(const std::function<void()> &open)
    {
        m_clock.start();
        open();
        m_loop.exec();
        return m_ms;
    }

protected:
    bool eventFilter(QObject *, QEvent *event) override
    {
        if (event->type() == QEvent::Paint && m_table->model()->rowCount() > 0 && !m_loop.property("painted").toBool()) {
            m_loop.setProperty("painted", true);
            QTimer::singleShot(0, &m_loop, [this] { // When it is painted.
                m_ms = double(m_clock.nsecsElapsed()) / 1e6;
                m_loop.quit();
            });
        }
        return false;
    }

private:
    QTableView *m_table;
    QElapsedTimer m_clock;
    QEventLoop m_loop;
    double m_ms = 0;
};

/// What the window's thread works from one refresh to the next: all of it, painting too.
class Refreshes
{
public:
    explicit Refreshes(const LabSession &session)
    {
        QObject::connect(&session, &LabSession::timelineGrew, &m_context, [this] {
            const double now = workedMs();
            m_each << now - m_last;
            m_last = now;
        });
    }
    /// While something goes on, measured with the table of figures.
    bool during(const QString &what, const std::function<void()> &run)
    {
        m_last = workedMs();
        m_each.clear();
        QElapsedTimer clock;
        clock.start();
        run();
        const double middle = median(m_each), high = percentile(m_each, 0.99);
        const bool isMet = line(what, ms(middle), QStringLiteral("p99 %1, at most %2").arg(ms(high), ms(percentile(m_each, 1))),
                                 QStringLiteral("%1 and %2 ms").arg(kMedianMs).arg(kHighMs),
                                 m_each.size() > 1 && middle < kMedianMs && high < kHighMs);
        line(QStringLiteral("  refreshes a second"), QString::number(double(m_each.size()) * 1000 / double(clock.elapsed()), 'f', 1), {}, {}, {});
        return isMet;
    }

private:
    QObject m_context;
    QList<double> m_each;
    double m_last = 0;
};

bool bigFile()
{
    QTemporaryDir folder;
    const QString path = folder.filePath(QStringLiteral("lab.sqlite"));
    if (!fill(path))
        return line(QStringLiteral("a lab file could not be made"), {}, {}, {}, false);
    MainWindow window(WorkerPool::defaultProgram());
    window.restoreSettings();
    window.resize(1366, 768);
    window.show();
    window.openFile(folder.filePath(QStringLiteral("small.sqlite")));
    const LabSession &session = window.session();
    while (!session.timeline().latest().hasEnded())
        wait(10);
    auto *jobs = window.findChild<QTableView *>(QStringLiteral("jobs"));
    const double page = FirstPage(jobs).msAfter([&] { window.openFile(path); });
    bool all = line(QStringLiteral("opening 1,000,000 jobs and records: the first page"), ms(page), {}, QStringLiteral("under 300 ms"), page < 300);
    QElapsedTimer clock;
    clock.start();
    while (!session.timeline().latest().hasEnded())
        wait(10);
    line(QStringLiteral("  and the file is checked after"), ms(double(clock.elapsed())), {}, {}, {});

    // Somebody reads in the middle.
    const int row = jobs->model()->rowCount() / 2;
    jobs->selectRow(row);
    jobs->scrollTo(jobs->model()->index(row, 1), QAbstractItemView::PositionAtCenter);
    const QString top = jobs->indexAt({0, 0}).siblingAtColumn(1).data().toString();
    const QString selected = jobs->model()->index(row, 1).data().toString();

    Refreshes refreshes(session);
    const auto program = [&](const char *what, int rate) {
        auto process = std::make_unique<QProcess>();
        process->start(QCoreApplication::applicationFilePath(), {QString::fromUtf8(what), path, QString::number(rate)});
        return process;
    };
    const auto end = [](QProcess &process) {
        process.kill();
        process.waitForFinished();
    };
    const auto rows = [&] { return session.timeline().latest().counts().jobs; };
    auto writer = program("--write", kCommitsASecond);
    wait(1000);
    const qint64 before = rows();
    clock.start();
    all &= refreshes.during(QStringLiteral("a refresh while another program writes"), [] { wait(20'000); });
    line(QStringLiteral("  its commits a second"), QString::number(double(rows() - before) * 1000 / double(clock.elapsed()), 'f', 0), {}, {}, {});
    const auto *selection = jobs->selectionModel();
    const bool stays = selection->selectedRows(1).value(0).data().toString() == selected
        && jobs->indexAt({0, 0}).siblingAtColumn(1).data().toString() == top;
    all &= line(QStringLiteral("  the selected row and the place stay"), stays ? QStringLiteral("yes") : QStringLiteral("no"), {}, {}, stays);
    all &= refreshes.during(QStringLiteral("a refresh while half of the records is purged"), [&] {
        auto purging = program("--purge", 0);
        while (purging->state() != QProcess::NotRunning)
            wait(10);
        wait(1000);
    });
    all &= refreshes.during(QStringLiteral("a refresh while “Delete records” deletes the rest"), [&] {
        const qint64 records = session.timeline().latest().counts().records;
        window.findChild<QAction *>(QStringLiteral("deleteRecords"))->trigger();
        while (session.timeline().latest().counts().records >= records)
            wait(10);
        wait(1000);
    });
    end(*writer);
    writer = program("--write", 0);
    wait(10'000);
    const double soFar = peakMegabytes();
    wait(20'000);
    end(*writer);
    const double growth = peakMegabytes() - soFar;
    all &= line(QStringLiteral("memory: at most, and what 20 s more of full speed add"), QStringLiteral("%1 MB").arg(peakMegabytes(), 0, 'f', 0),
                QStringLiteral("+%1 MB, %2 rows").arg(growth, 0, 'f', 0).arg(rows()), QStringLiteral("under 20 MB more"), growth < 20);
    return all;
}

} // namespace

int main(int argc, char *argv[])
{
    if (argc == 4 && std::strcmp(argv[1], "--write") == 0)
        return write(argv[2], std::atoi(argv[3]));
    if (argc == 4 && std::strcmp(argv[1], "--purge") == 0)
        return purge(argv[2]);
    if (!qEnvironmentVariableIsSet("DISPLAY"))
        qputenv("QT_QPA_PLATFORM", "offscreen");
    QApplication app(argc, argv);
    QTemporaryDir settings;
    QCoreApplication::setOrganizationName(QStringLiteral("retrylab-bench"));
    QSettings::setDefaultFormat(QSettings::IniFormat);
    QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, settings.path());
    heading();
    return bigFile() ? 0 : 1;
}
