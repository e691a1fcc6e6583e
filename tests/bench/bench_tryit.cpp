// Times Try it from a click to the repainted page. Run it on a quiet machine.
#include "figures.h"
#include "pages/coding/codingpage.h"
#include "pages/coding/trypane.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QPushButton>
#include <QTemporaryDir>

using namespace retrylab;
using namespace retrylab::bench;

namespace {

double timeOfClick(CodingPage &page, const char *button)
{
    QElapsedTimer timer;
    timer.start();
    page.findChild<QPushButton *>(QLatin1String(button))->click();
    while (page.findChild<TryPane *>()->isBusy())
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    page.repaint();
    return double(timer.nsecsElapsed()) / 1e6;
}

bool report(const char *what, const QList<double> &times, double targetMs)
{
    return line(QLatin1String(what), ms(median(times)), QStringLiteral("-"), ms(targetMs), median(times) <= targetMs);
}

} // namespace

int main(int argc, char *argv[])
{
    constexpr int kRounds = 15, kSteps = 8;
    const QTemporaryDir data;
    qputenv("XDG_DATA_HOME", data.path().toUtf8());
    qputenv("QT_QPA_PLATFORM", "offscreen");
    const QApplication app(argc, argv);
    CodingPage page;
    page.resize(1366, 700);
    page.show();
    page.showStage(ProgramStage::Repair);
    QList<double> sends, steps;
    for (int round = 0; round < kRounds; ++round) {
        timeOfClick(page, "tryEmpty");
        sends << timeOfClick(page, "trySend");
        timeOfClick(page, "tryEmpty");
        timeOfClick(page, "trySendAndStep");
        timeOfClick(page, "trySendAndStep");
        for (int step = 0; step < kSteps; ++step)
            steps << timeOfClick(page, step < 3 ? "tryStep2" : "tryStep1");
        for (int step = 0; step < kSteps; ++step)
            steps << timeOfClick(page, step < 3 ? "tryStep1" : "tryStep2");
        if (page.findChild<TryPane *>()->headline().tone != CodingHeadline::Tone::Bad)
            qFatal("the race created no duplicate");
    }
    heading();
    const bool isSendMet = report("Send, until the reply is drawn", sends, 200);
    return report("a step in a race", steps, 50) && isSendMet ? 0 : 1;
}
