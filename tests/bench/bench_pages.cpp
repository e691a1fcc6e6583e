// Times the waits of the window's pages. Each output line has a figure's name and its elapsed time in milliseconds.
//   retrylab-bench-pages durability | designs | suggestion REQUESTS | review NUMBER | lecture FILE | run FILE | class FOLDER
#include "course/lessons/reviews.h"
#include "model/design/builtin.h"
#include "pages/classroom/classwindow.h"
#include "pages/durability/durabilityview.h"
#include "pages/lecture/document/lecturedocument.h"
#include "pages/lecture/editor/slidecolumn.h"
#include "pages/reviews/reviewsource.h"
#include "support/base/parallel.h"
#include "trafficwindow.h"
#include "window/runcontrols.h"

#include <QElapsedTimer>
#include <QTextStream>
#include <QThread>

#include <algorithm>
#include <cstdlib>
#include <map>

using namespace retrylab;
using bench::TrafficWindow;

namespace {

double millisecondsOf(const std::function<void()> &work)
{
    QElapsedTimer timer;
    timer.start();
    work();
    return double(timer.nsecsElapsed()) / 1e6;
}

void print(const char *figure, double milliseconds)
{
    QTextStream(stdout) << figure << ' ' << milliseconds << Qt::endl;
}

void printMedian(const char *figure, QList<double> times)
{
    std::ranges::sort(times);
    print(figure, times[times.size() / 2]);
}

/// Prints the time from the start of the action until the condition holds.
void timeWait(const char *figure, const std::function<void()> &act, const std::function<bool()> &isDone)
{
    print(figure, millisecondsOf([&] {
              for (act(); !isDone();)
                  QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
          }));
}

bool measureDurability(const TrafficWindow &lab, const QString &)
{
    constexpr int kSteps = 180, kStepsEachWay = 9;
    MainWindow &window = lab.window();
    const auto page = [&window] { return window.findChild<DurabilityView *>(); };
    timeWait(
        "durability", [&window] { window.showPage(MainWindow::Page::Durability); }, [&page] { return !page()->isBusy(); });
    QList<double> steps;
    for (int step = 0; step < kSteps; ++step) {
        const ShownCommit before = page()->shown();
        steps << millisecondsOf([&] {
            page()->step(step / kStepsEachWay % 2 == 0 ? -1 : 1);
            QCoreApplication::sendPostedEvents();
            window.repaint();
        });
        if (page()->shown() == before)
            return false;
    }
    printMedian("step", steps);
    return true;
}

bool measureDesigns(const TrafficWindow &, const QString &)
{
    GuaranteeSource source(WorkerPool::defaultProgram(), parallelThreadCount());
    source.setTable(GuaranteeTable::of(builtInDesigns(), {}));
    timeWait(
        "designs", [&source] { source.setActive(true); }, [&source] { return !source.isSearching(); });
    const auto isDecided = [](const Guarantee &cell) { return cell.failure || cell.state == Guarantee::State::Holds; };
    return std::ranges::all_of(source.table().rows,
                               [&](const DesignGuarantees &row) { return std::ranges::all_of(row.cells, isDecided); });
}

/// From the end of traffic with duplicates, until a fix has been tried.
bool measureSuggestion(const TrafficWindow &lab, const QString &requests)
{
    LabView &view = lab.window().view();
    Experiment experiment = TrafficWindow::traffic(u"effect-first");
    experiment.trafficRequests = requests.toInt();
    view.setExperiment(experiment);
    lab.window().controls().runAtFullSpeed();
    lab.waitUntil([&lab] { return lab.isIdle(); });
    timeWait(
        "suggestion", [] { QCoreApplication::sendPostedEvents(); }, [&view] { return !view.isTryingFixes(); });
    return view.report().suggestion.has_value();
}

bool measureReview(const TrafficWindow &, const QString &number)
{
    ReviewSource source(WorkerPool::defaultProgram());
    source.setHandler(reviewedExperiment(reviewLessons().at(number.toInt() - 1)));
    timeWait(
        "review", [&source] { source.setActive(true); }, [&source] { return source.key().has_value(); });
    return true;
}

bool measureLecture(const TrafficWindow &lab, const QString &path)
{
    constexpr int kPreviews = 20, kPauseMs = 300;
    MainWindow &window = lab.window();
    LectureDocument &lecture = window.lecture();
    timeWait(
        "slides", [&] { window.openGiven(path); }, [&lecture] { return lecture.isOpen(); });
    window.showPage(MainWindow::Page::Lecture);
    window.findChild<SlideColumn *>()->setAnswerShown(true);
    QList<double> previews;
    for (int preview = kPreviews - 1; preview >= 0; --preview) {
        lecture.select(preview * lecture.count() / kPreviews);
        window.repaint();
        QThread::msleep(kPauseMs); // The preview waits for a pause.
        previews << millisecondsOf([&window] {
            QCoreApplication::processEvents();
            window.repaint();
        });
    }
    printMedian("preview", previews);
    return true;
}

bool measureSavedRun(const TrafficWindow &lab, const QString &path)
{
    MainWindow &window = lab.window();
    timeWait(
        "run", [&] { window.openGiven(path); }, [&window] { return window.view().showsSavedRun(); });
    return true;
}

bool measureClass(const TrafficWindow &lab, const QString &folder)
{
    const auto isRead = [&lab] {
        const auto *shown = lab.window().findChild<ClassWindow *>();
        return shown && !shown->classroom().learners.isEmpty();
    };
    timeWait(
        "class", [&] { lab.window().showClass(folder); }, isRead);
    return true;
}

} // namespace

int main(int argc, char *argv[])
{
    const QTemporaryDir cache;
    qputenv("XDG_CACHE_HOME", cache.path().toUtf8());
    const QApplication app(argc, argv);
    const std::map<QString, bool (*)(const TrafficWindow &, const QString &)> measurements{
        {QStringLiteral("durability"), measureDurability},
        {QStringLiteral("designs"), measureDesigns},
        {QStringLiteral("suggestion"), measureSuggestion},
        {QStringLiteral("review"), measureReview},
        {QStringLiteral("lecture"), measureLecture},
        {QStringLiteral("run"), measureSavedRun},
        {QStringLiteral("class"), measureClass}};
    const QStringList arguments = QCoreApplication::arguments();
    const auto measure = measurements.find(arguments.value(1));
    if (measure == measurements.end())
        return EXIT_FAILURE;
    const TrafficWindow lab(QSize(1366, 768));
    return measure->second(lab, arguments.value(2)) ? EXIT_SUCCESS : EXIT_FAILURE;
}
