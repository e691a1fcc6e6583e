#include "support/labtest.h"
#include "views/durability/layersview.h"

#include <QScreen>

using namespace retrylab;

class TestLayersView : public QObject
{
    Q_OBJECT

    static StorageLayers withJobs(StorageLayers::Level level, int first, int last)
    {
        StorageLayers picture;
        picture.title = "Where the data is";
        picture.layers = {{{"Memory", "lost in a kill"}, {"Page cache", "survives a kill"}, {"Disk", "survives a power cut"}}};
        for (int job = first; job <= last; ++job)
            picture.layers[level].items.append({QStringLiteral("job %1").arg(job)});
        picture.layers[level].omittedRows = first - 1;
        return picture;
    }

private Q_SLOTS:
    void onlyAChangeOfLayerIsAnimated()
    {
        LayersView view;
        view.setAnimated(true);
        view.show();
        view.setLayers(withJobs(StorageLayers::PageCache, 1, 3));
        view.setLayers(withJobs(StorageLayers::PageCache, 2, 4));
        QVERIFY(!view.isMoving());
        view.setLayers(withJobs(StorageLayers::Disk, 2, 4));
        QVERIFY(view.isMoving());
    }

    void partialRepaintEqualsFullRepaint()
    {
        LayersView view;
        view.show();
        QVERIFY(QTest::qWaitForWindowExposed(&view));
        const auto pixels = [](const QPixmap &pixmap) { return pixmap.toImage().convertToFormat(QImage::Format_RGB32); };
        for (const auto &[first, last] : {std::pair(1, 0), {1, 2}, {1, 3}, {998, 1003}, {1004, 1009}, {7, 7}, {1, 0}}) {
            view.setLayers(withJobs(StorageLayers::Disk, first, last));
            QCoreApplication::processEvents();
            const QImage onScreen = pixels(view.screen()->grabWindow(view.winId()));
            QCOMPARE(onScreen, pixels(view.grab()));
        }
    }
};

RETRYLAB_TEST(TestLayersView)
#include "tst_layersview.moc"
