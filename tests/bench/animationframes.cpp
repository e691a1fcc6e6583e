// Saves the frames of the README's animation in the current folder; see resources/pictures/update.sh.
#include "trafficwindow.h"
#include "window/speedmenu.h"

#include <QAbstractButton>
#include <QAction>
#include <QStatusBar>
#include <QTimer>

using namespace retrylab;
using namespace retrylab::bench;

int main(int argc, char *argv[])
{
    constexpr int kFrameMs = 100, kReadingFrames = 25, kTwoStepsPerSecond = 3;
    const QApplication app(argc, argv);
    const TrafficWindow lab(QSize(1200, 640));
    MainWindow &window = lab.window();
    window.statusBar()->hide();
    window.findChild<SpeedMenu *>()->setSpeed(kTwoStepsPerSecond);
    Experiment experiment;
    experiment.design = *findDesign(u"effect-only");
    experiment.fault = Fault::lostReply();
    window.view().setExperiment(experiment);

    int frame = 0;
    bool isSaved = true;
    QEventLoop loop;
    QTimer camera;
    camera.callOnTimeout([&] {
        isSaved &= window.grab().save(QString("frame-%1.bmp").arg(frame++, 4, 10, QChar(u'0')));
        loop.quit();
    });
    camera.start(kFrameMs);
    const auto filmUntil = [&](const std::function<bool()> &isDone) {
        while (!isDone())
            loop.exec();
        for (int held = 0; held < kReadingFrames; ++held)
            loop.exec();
    };
    const auto showsResultOf = [&](QStringView design) {
        return lab.now().experiment().design.id == design && lab.now().hasEnded() && window.view().report().suggestion;
    };

    filmUntil([] { return true; });
    window.findChild<QAction *>("run")->trigger();
    filmUntil([&] { return showsResultOf(u"effect-only"); });
    window.view().findChild<QAbstractButton *>("nextStep")->click();
    filmUntil([&] { return showsResultOf(u"one-commit"); });
    return isSaved ? 0 : 1;
}
