// Saves the frames of the README's animation in the current folder; see resources/pictures/update.sh.
#include "model/history/trafficscore.h"
#include "trafficwindow.h"
#include "window/speedmenu.h"

#include <QAbstractButton>
#include <QAction>
#include <QTimer>

using namespace retrylab;
using namespace retrylab::bench;

int main(int argc, char *argv[])
{
    const QApplication app(argc, argv);
    const TrafficWindow lab(QSize(1200, 720));
    MainWindow &window = lab.window();
    const Experiment experiment = TrafficWindow::traffic(u"effect-first");
    window.view().setExperiment(experiment);
    window.findChild<SpeedMenu *>()->setSpeed(SpeedMenu::usual);

    int frame = 0;
    bool isSaved = true;
    QTimer camera;
    QObject::connect(&camera, &QTimer::timeout, [&] {
        if (scoreOf(lab.now()).requests > 0)
            isSaved &= window.grab().save(QString("frame-%1.png").arg(frame++, 3, 10, QChar(u'0')));
    });
    camera.start(700);
    window.findChild<QAction *>("run")->trigger();
    lab.waitUntil([&] { return scoreOf(lab.now()).duplicate >= 2 && window.view().report().suggestion; });
    window.view().findChild<QAbstractButton *>("nextStep")->click();
    lab.waitUntil([&] { return lab.now().experiment().design != experiment.design && scoreOf(lab.now()).once >= 24; });
    return isSaved ? 0 : 1;
}
