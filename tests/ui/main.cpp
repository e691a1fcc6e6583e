// retrylab-ui-tests: the real window and its panels.
#include "support/testprogram.h"

#include <QAbstractButton>
#include <QApplication>
#include <QLabel>

namespace {

/// A label or a button that is shown before it has a parent flashes up as a window. The warning fails the test.
class StrayWindows : public QObject
{
    bool eventFilter(QObject *object, QEvent *event) override
    {
        const auto *widget = event->type() == QEvent::Show ? qobject_cast<QWidget *>(object) : nullptr;
        if (widget && widget->windowType() == Qt::Window &&
            (qobject_cast<QLabel *>(object) || qobject_cast<QAbstractButton *>(object)))
            qWarning() << "shown as a window:" << object;
        return false;
    }
};

} // namespace

int main(int argc, char *argv[])
{
    // The offscreen platform's own screen is smaller than the window, and newer Qt restores none larger than its screen.
    const QByteArray suite = argc > 1 ? argv[1] : "";
    if ((suite == "tst_kept" || suite == "tst_lecturehall") && qgetenv("QT_QPA_PLATFORM") == "offscreen")
        qputenv("QT_QPA_PLATFORM", "offscreen:configfile=" RETRYLAB_SOURCE_DIR "/tests/support/screen.json");
    if (suite == "tst_smallscreen" && qgetenv("QT_QPA_PLATFORM") == "offscreen")
        qputenv("QT_QPA_PLATFORM", "offscreen:configfile=" RETRYLAB_SOURCE_DIR "/tests/support/smallscreen.json");
    qputenv("DBUS_SESSION_BUS_ADDRESS", "disabled:"); // A presentation must not reach the user's screen saver.
    QApplication app(argc, argv);
    app.setAttribute(Qt::AA_Use96Dpi); // As Qt Test does it: text is as large on every machine.
    StrayWindows strays;
    app.installEventFilter(&strays);
    return retrylab::TestEntry::run(argc, argv);
}
