#include "pages/course/lessonpage.h"
#include "ui/window/pagestest.h"
#include "views/durability/levelgridview.h"

#include <QDir>
#include <QPaintEngine>
#include <QPainter>

#include <algorithm>

using namespace retrylab;

namespace {

/// A paint device that records every text drawn on it, with its size in pixels.
class TextRecorder : public QPaintDevice
{
public:
    QList<std::pair<QString, int>> texts() const { return m_engine.texts; }
    QPaintEngine *paintEngine() const override { return &m_engine; }

protected:
    int metric(PaintDeviceMetric which) const override
    {
        switch (which) {
        case PdmWidth:
        case PdmHeight: return 4000;
        case PdmDpiX:
        case PdmDpiY:
        case PdmPhysicalDpiX:
        case PdmPhysicalDpiY: return QImage(1, 1, QImage::Format_RGB32).logicalDpiY();
        case PdmDepth: return 32;
        case PdmDevicePixelRatioScaled: return int(devicePixelRatioFScale());
        default: return 1;
        }
    }

private:
    struct Engine : QPaintEngine
    {
        Engine() : QPaintEngine(AllFeatures) {}
        bool begin(QPaintDevice *) override { return true; }
        bool end() override { return true; }
        void updateState(const QPaintEngineState &) override {}
        void drawPixmap(const QRectF &, const QPixmap &, const QRectF &) override {}
        void drawPath(const QPainterPath &) override {}
        void drawPolygon(const QPointF *, int, PolygonDrawMode) override {}
        void drawPolygon(const QPoint *, int, PolygonDrawMode) override {}
        void drawTextItem(const QPointF &, const QTextItem &item) override
        {
            texts.append({item.text(), qRound(QFontInfo(item.font()).pixelSize() * painter()->transform().m22())});
        }
        Type type() const override { return User; }

        QList<std::pair<QString, int>> texts;
    };
    mutable Engine m_engine;
};

} // namespace

/// No text on the other pages or in the level grid is drawn smaller than the interface's font.
class TestTextSize : public QObject, private PagesTest
{
    Q_OBJECT

    /// The main page's views are checked with that page.
    static bool isMainPageView(const QWidget *widget)
    {
        for (; widget; widget = widget->parentWidget()) {
            for (const char *name : {"DiagramView", "OverviewView", "LayersView", "HeadlineBar"}) {
                if (widget->inherits(QByteArray("retrylab::").append(name)))
                    return true;
            }
        }
        return false;
    }

    static QList<std::pair<QString, int>> textsOf(QWidget &widget)
    {
        TextRecorder recorder;
        QPainter painter(&recorder);
        widget.render(&painter, {}, {}, {});
        painter.end();
        return recorder.texts();
    }

    /// Set RETRYLAB_PICTURES to a folder to see what was checked.
    static void check(QWidget &top, const QString &name)
    {
        QCoreApplication::processEvents();
        finishLayout();
        if (const QString folder = qEnvironmentVariable("RETRYLAB_PICTURES"); !folder.isEmpty())
            top.grab().save(QDir(folder).filePath(name + u'-' + QTest::currentDataTag() + ".png"));
        const int least = QFontInfo(QApplication::font()).pixelSize();
        qsizetype drawn = 0;
        QStringList small;
        for (QWidget *widget : top.findChildren<QWidget *>() + QList{&top}) {
            if (!widget->isVisible() || isMainPageView(widget))
                continue;
            for (const auto &[text, pixels] : textsOf(*widget)) {
                ++drawn;
                if (pixels < least)
                    small
                        << QStringLiteral("%1, %2: “%3” at %4 px").arg(name, widget->metaObject()->className(), text).arg(pixels);
            }
        }
        QVERIFY(drawn > 20);
        QVERIFY2(small.isEmpty(), qPrintable(small.join(u'\n')));
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        qputenv("XDG_DATA_HOME", m_folder->path().toUtf8());
    }
    void cleanup() { tidyUp(); }

    void otherPages_data()
    {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QSize>("size");
        Sample sample = Sample::of({"en-1024"});
        sample.newRow("en-1024") << "en" << QSize(1024, 768);
        sample.newRow("ko-1024") << "ko" << QSize(1024, 768);
        sample.newRow("en-1920") << "en" << QSize(1920, 1080);
        sample.newRow("ko-1920") << "ko" << QSize(1920, 1080);
    }
    SLOW EXHAUSTIVE void otherPages()
    {
        QFETCH(QString, language);
        QFETCH(QSize, size);
        QSettings().setValue("language", language);
        Language::use(language);
        openWindow(size);
        m_window->view().setExperiment(LabTest::experiment(u"lookup-outside-no-key"));
        turnTo(MainWindow::Page::Designs);
        check(*find<DesignsView>(), "guarantees");

        const auto page = [this]() -> QWidget & {
            const QList<PageView *> pages = m_window->findChildren<PageView *>();
            return **std::ranges::find_if(pages, &QWidget::isVisible);
        };
        turnTo(MainWindow::Page::Durability);
        waitForCut();
        check(page(), "commit");
        turnTo(MainWindow::Page::Retention);
        QTRY_VERIFY(page().findChild<QTableView *>()->model()->rowCount() > 0);
        check(page(), "retention");
        turnTo(MainWindow::Page::Lessons);
        QTRY_VERIFY(find<LessonPage>()->lesson());
        check(page(), "lessons");
    }

    void levelGrid_data()
    {
        QTest::addColumn<QString>("language");
        QTest::newRow("en") << "en";
        QTest::newRow("ko") << "ko";
    }
    void levelGrid()
    {
        QFETCH(QString, language);
        Language::use(language);
        for (const Design &design : builtInDesigns()) {
            LevelGrid grid{levelGridColumns(LabTest::experiment(design.id)), {}};
            const LevelGrid::Cell cell{{}, {Verdict::Duplicate, Verdict::Lost, Verdict::Once}};
            for (const Synchronous level : allSynchronous())
                grid.rows.append({level, 1, QList<LevelGrid::Cell>(grid.columns.size(), cell)});
            LevelGridView view;
            view.setGrid(grid);
            view.show();
            for (const int width : {770, 1000}) {
                view.resize(width, view.fullHeight(width));
                check(view, QStringLiteral("grid-%1-%2").arg(design.id).arg(width));
                for (const auto &[text, pixels] : textsOf(view))
                    QVERIFY2(!text.contains(u'…'), qPrintable(design.id + ": " + text));
            }
        }
    }
};

RETRYLAB_TEST(TestTextSize)
#include "tst_textsize.moc"
