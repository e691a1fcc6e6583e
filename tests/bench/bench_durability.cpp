// Times the Durability page, with an empty cache and then for each move of its cut. It prints milliseconds.
#include "pages/durability/durabilityview.h"
#include "trafficwindow.h"

#include <QElapsedTimer>
#include <QTemporaryDir>
#include <QTextStream>

#include <algorithm>

using namespace retrylab;

int main(int argc, char *argv[])
{
    const QTemporaryDir cache;
    qputenv("XDG_CACHE_HOME", cache.path().toUtf8());
    const QApplication app(argc, argv);
    const bench::TrafficWindow lab(QSize(1366, 768));
    QElapsedTimer timer;
    const auto elapsed = [&timer] { return double(timer.nsecsElapsed()) / 1e6; };
    QTextStream out(stdout);

    timer.start();
    lab.window().showPage(MainWindow::Page::Durability);
    auto *page = lab.window().findChild<DurabilityView *>();
    while (!page->shown().analysis && page->isBusy())
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    out << "picture " << elapsed() << Qt::endl;
    while (page->isBusy())
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    out << "grid " << elapsed() << Qt::endl;

    QList<double> moves;
    for (int move = 0; move < 180; ++move) {
        const ShownCommit before = page->shown();
        timer.start();
        page->step(move / 9 % 2 == 0 ? -1 : 1);
        QCoreApplication::sendPostedEvents();
        lab.window().repaint();
        moves << elapsed();
        if (page->shown() == before)
            return EXIT_FAILURE;
    }
    std::ranges::sort(moves);
    out << "move, median " << moves[moves.size() / 2] << "\nmove, slowest " << moves.constLast() << Qt::endl;
    return EXIT_SUCCESS;
}
