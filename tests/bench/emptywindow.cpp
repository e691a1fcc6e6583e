// The floor of the window's start: it shows an empty window, and reports its first paint as retrylab-window --first-paint does.
#include <QApplication>
#include <QMainWindow>
#include <QTextStream>

int main(int argc, char *argv[])
{
    const QApplication app(argc, argv);
    QMainWindow window;
    window.resize(1366, 768);
    window.show();
    QCoreApplication::processEvents();
    window.repaint();
    QTextStream(stdout) << "complete" << Qt::endl;
}
