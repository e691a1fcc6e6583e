#include "window/picture.h"

#include "advice/fixsearch.h"
#include "pages/lab/labview.h"
#include "support/files/atomicwrite.h"
#include "window/mainwindow.h"
#include "window/runcontrols.h"

#include <QApplication>
#include <QBuffer>
#include <QFileInfo>
#include <QImageWriter>
#include <QPixmap>
#include <QTextStream>
#include <QTimer>

#include <memory>

namespace retrylab {

void takePicture(MainWindow &window, const QString &file, QSize size)
{
    window.resize(size);
    const auto giveUp = [](const QString &why) {
        QTextStream(stderr) << "retrylab: " << why << '\n';
        QApplication::exit(1);
    };
    QObject::connect(&window.session(), &LabSession::failed, &window,
                     [giveUp](const Error &error) { giveUp(error.text()); });
    window.session().disconnect(&window.controls()); // Nobody is there to be asked.
    window.view().predictions().setRequired(false);
    window.view().setExperiment(withShortTraffic(window.view().experiment()));
    QObject::connect(&window.session(), &LabSession::othersRows, &window, [&window, giveUp] {
        giveUp(MainWindow::tr("%1 contains rows that the experiment would delete. Specify a new file, or omit the file argument.").arg(window.session().file()));
    });
    auto started = std::make_shared<bool>(false);
    const auto goOn = [&window, file, started, giveUp] {
        const Moment &now = window.session().timeline().latest();
        if (now.error())
            return giveUp(now.error()->text());
        if (!now.hasEnded())
            return;
        if (!std::exchange(*started, true)) { // The file has been opened and shown.
            window.controls().runAtFullSpeed();
            return;
        }
        if (now.clients().isEmpty() || window.session().state() != LabSession::State::Idle)
            return;
        // When the panels have taken in the last event, and the marker and the next step have arrived.
        auto *poll = new QTimer(&window);
        poll->start(10);
        poll->callOnTimeout(&window, [&window, file, giveUp, poll] {
            if (window.view().awaitsResults())
                return;
            poll->stop();
            // Each level of nested layouts takes one pass, and painting can make the timeline ask for more height.
            for (int pass = 0; pass < 20; ++pass) {
                QCoreApplication::sendPostedEvents();
                if (pass == 10)
                    window.repaint();
            }
            QBuffer image;
            if (!window.grab().save(&image, QFileInfo(file).suffix().toLatin1().constData()))
                return giveUp(Error{ErrorCode::UnknownFormat, file, QString::fromLatin1(QImageWriter::supportedImageFormats().join(", "))}.text());
            if (const auto written = writeWhole(file, image.data()); !written)
                return giveUp(written.error().text());
            QApplication::exit(0);
        });
    };
    QObject::connect(&window.session(), &LabSession::timelineGrew, &window, goOn);
    QObject::connect(&window.session(), &LabSession::stateChanged, &window, goOn);
}

} // namespace retrylab
