// How long a move or an undo takes in each built-in break task, from the click to the repainted view.
#include "course/lessons/lessonreader.h"
#include "figures.h"
#include "pages/puzzles/puzzleview.h"
#include "simulation/worker/workerpool.h"

#include <QApplication>
#include <QEventLoop>
#include <QPushButton>

using namespace retrylab;
using namespace retrylab::bench;

namespace {

constexpr double kTargetMs = 100;

double timeUntilShown(PuzzleView &view, const std::function<void()> &action)
{
    QEventLoop loop;
    QObject::connect(&view, &PuzzleView::stateShown, &loop, &QEventLoop::quit);
    QElapsedTimer timer;
    timer.start();
    action();
    loop.exec();
    view.repaint();
    return double(timer.nsecsElapsed()) / 1e6;
}

bool report(const QString &what, const QList<double> &times)
{
    const double slow = percentile(times, 0.95);
    return line(what + QStringLiteral(", 95th percentile"), ms(slow),
                QStringLiteral("median %1, max %2").arg(ms(median(times)), ms(percentile(times, 1))), QStringLiteral("(100 ms)"),
                slow <= kTargetMs);
}

} // namespace

int main(int argc, char **argv)
{
    qputenv("QT_QPA_PLATFORM", "offscreen");
    const QApplication app(argc, argv);
    PuzzleView view(WorkerPool::defaultProgram());
    view.resize(780, 680);
    view.show();
    QList<double> moves, undos;
    for (const Lesson &one : readLessons(builtInLessons()).lessons) {
        const auto lesson = std::make_shared<const Lesson>(one);
        const Question *task = lesson->task();
        if (!task || task->task.play.isEmpty())
            continue;
        const auto click = [&view](const char *name) {
            return timeUntilShown(view, [&] { view.findChild<QPushButton *>(name)->click(); });
        };
        timeUntilShown(view, [&] { view.open(lesson, *task, {}); });
        click("puzzleSolution");
        while (view.continueButton()->isEnabled())
            moves << click("puzzleContinue");
        if (!view.state().isWon)
            return 1;
        while (!view.state().moves.isEmpty())
            undos << click("puzzleUndo");
    }
    heading();
    const bool movesAreFast = report(QStringLiteral("a move in a puzzle"), moves);
    return report(QStringLiteral("an undo in a puzzle"), undos) && movesAreFast ? 0 : 1;
}
