// Times the Lecture page on the supplied lecture: selecting each slide, and then drawing its answer. It prints milliseconds.
#include "pages/lecture/document/lecturedocument.h"
#include "pages/lecture/editor/slidecolumn.h"
#include "trafficwindow.h"

#include <QAction>
#include <QElapsedTimer>
#include <QTextStream>
#include <QThread>

#include <algorithm>

using namespace retrylab;

int main(int argc, char *argv[])
{
    const QApplication app(argc, argv);
    const bench::TrafficWindow lab(QSize(1366, 768));
    MainWindow &window = lab.window();
    LectureDocument &lecture = window.lecture();
    window.findChild<QAction *>(QStringLiteral("editChapter"))->trigger();
    while (!lecture.isOpen())
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    window.findChild<SlideColumn *>()->setAnswerShown(true);

    const auto timeToPaint = [&window](const auto &act) {
        QElapsedTimer timer;
        timer.start();
        act();
        window.repaint();
        return double(timer.nsecsElapsed()) / 1e6;
    };
    QList<double> selections, previews;
    for (int row = lecture.count() - 1; row >= 0; --row) {
        selections << timeToPaint([&] { lecture.select(row); });
        QThread::msleep(300); // The preview waits for a pause.
        previews << timeToPaint([] { QCoreApplication::processEvents(); });
    }
    QTextStream out(stdout);
    for (auto [name, times] : {std::pair("selection", selections), std::pair("preview", previews)}) {
        std::ranges::sort(times);
        out << name << ", median " << times[times.size() / 2] << '\n' << name << ", slowest " << times.constLast() << Qt::endl;
    }
    return EXIT_SUCCESS;
}
