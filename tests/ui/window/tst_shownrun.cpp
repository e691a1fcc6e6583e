#include "export/figure.h"
#include "export/runfile/runfile.h"
#include "model/experiment/clientmode.h"
#include "pages/course/lessonpage.h"
#include "pages/course/lessonsview.h"
#include "ui/window/windowtest.h"
#include "window/files/runfiles.h"

#include <QClipboard>
#include <QFileDialog>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QSignalSpy>

using namespace retrylab;

/// Saving, copying, exporting and adding to the lecture take the run on screen, wherever its slider is.
class TestShownRun : public QObject, private WindowTest
{
    Q_OBJECT

    static QStringList summaryOf(const QList<Recording> &runs)
    {
        QStringList lines;
        for (const Recording &run : runs)
            lines << QStringLiteral("%1: %2 events in %3")
                         .arg(run.experiment.design.id)
                         .arg(run.events.size())
                         .arg(QFileInfo(run.file).fileName());
        return lines;
    }
    static QList<Recording> recordingsOf(const QList<SavedRun> &steps)
    {
        QList<Recording> runs;
        for (const SavedRun &step : steps)
            runs << step.recording;
        return runs;
    }
    static SavedRun recorded(QStringView design)
    {
        LabTest lab;
        const Timeline run = lab.run(LabTest::experiment(design, "before-insert-record"));
        return {{run.experiment(), "elsewhere.sqlite", run.events()}};
    }
    QList<Recording> save()
    {
        const QString path = m_folder->filePath("saved.retrylab");
        QFile::remove(path);
        bool hasAsked = false;
        const QObject scope;
        QTimer::singleShot(0, &scope, [&] {
            auto *dialog = qobject_cast<QFileDialog *>(QApplication::activeModalWidget());
            QVERIFY(dialog);
            hasAsked = true;
            dialog->findChild<QLineEdit *>("fileNameEdit")->setText(path);
            static_cast<QDialog *>(dialog)->accept();
        });
        QSignalSpy saved(find<RunFiles>(), &RunFiles::runFileUsed);
        trigger("saveRun");
        if (!hasAsked || (saved.isEmpty() && !saved.wait(waitLimitMs())))
            return {};
        const auto runs = loadRuns(path);
        return runs ? recordingsOf(*runs) : QList<Recording>();
    }

    /// Tries each action with the slider at the end, in the middle and at the start, where it stays.
    void verifyActions(const char *sliderName, const QList<Recording> &shown)
    {
        auto *slider = find<QSlider>(sliderName);
        QVERIFY(slider->isVisible() && slider->maximum() > 2);
        QImage previous;
        for (const int position : {slider->maximum(), slider->maximum() / 2, 0}) {
            slider->setValue(position);
            QCOMPARE(summaryOf(save()), summaryOf(shown));
            QCOMPARE(slider->value(), position);

            QGuiApplication::clipboard()->clear();
            find<QAction>("copyFigure")->trigger();
            const QImage copied = QGuiApplication::clipboard()->image();
            QVERIFY(!copied.isNull() && copied != std::exchange(previous, copied));

            const FigureContent content = find<Pages>()->current()->figureContent();
            if (shown.size() == 1) {
                QVERIFY(content.run && content.run->experiment == shown.constFirst().experiment);
                QCOMPARE(content.position, position == slider->maximum() ? kNoPosition : position);
            } else {
                QCOMPARE(content.columns, position + 1);
            }
            FigureOptions everything;
            everything.parts = content.parts();
            QVERIFY(!Figure(content, everything).size().isEmpty());
        }
        trigger("addToLecture");
        QVERIFY(lecture().isOpen());
        const SavedRun added = lecture().slides().constLast();
        QVERIFY(added.recording.experiment == shown.constLast().experiment);
        QCOMPARE(added.recording.events.size(), shown.constLast().events.size());
        QCOMPARE(bool(added.comparedRun), shown.size() == 2);
    }
    static Recording runOfDiagramIn(const QWidget &page, const QString &database)
    {
        const QList<TimelineView *> diagrams = page.findChildren<TimelineView *>();
        const Timeline &run = *(*std::ranges::find_if(diagrams, &QWidget::isVisible))->timeline();
        return {run.experiment(), database, run.events()};
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        qputenv("XDG_DATA_HOME", m_folder->path().toUtf8());
        openWindow({1366, 768});
        fullSpeed();
    }
    void cleanup() { tidyUp(); }

    void liveRun_data()
    {
        QTest::addColumn<bool>("isTraffic");
        QTest::addColumn<bool>("cutsPower");
        QTest::newRow("default") << false << false;
        QTest::newRow("traffic") << true << false;
        QTest::newRow("power cut") << false << true;
    }
    void liveRun()
    {
        QFETCH(const bool, isTraffic);
        QFETCH(const bool, cutsPower);
        if (isTraffic) {
            Experiment traffic = m_window->view().experiment();
            setClientsWithDefaults(traffic, 3, ClientMode::Continuous);
            traffic.trafficRequests = 6;
            m_window->view().setExperiment(traffic);
        }
        if (cutsPower)
            chooseFailure(Fault::Kind::PowerCut);
        press("run");
        settle();
        const Timeline &run = m_window->session().timeline();
        verifyActions("rewind", {{run.experiment(), file(), run.events()}});
    }

    void openedRecording()
    {
        const SavedRun run = recorded(u"record-first");
        openSavedRuns({run});
        verifyActions("rewind", {run.recording});
    }

    void pair()
    {
        const QList<SavedRun> runs{recorded(u"effect-first"), recorded(u"one-commit")};
        openSavedRuns(runs);
        compareSavedRuns();
        QList<Recording> shown = m_window->view().runs();
        QCOMPARE(shown.size(), 2);
        for (int i : {0, 1})
            QVERIFY(shown[i].experiment == runs[i].recording.experiment &&
                    shown[i].events.size() == runs[i].recording.events.size());
        verifyActions("rewindBoth", shown);
    }

    void retention()
    {
        m_window->showPage(MainWindow::Page::Retention);
        QTRY_VERIFY(find<QSlider>("retentionRewind")->maximum() > 0); // The page runs an example.
        const PageView &page = *find<Pages>()->current();
        verifyActions("retentionRewind", {runOfDiagramIn(page, "test.sqlite")});
    }

    void lesson()
    {
        m_window->showPage(MainWindow::Page::Lessons);
        QTRY_VERIFY(find<LessonPage>()->lesson());
        find<LessonsView>()->selectLesson("05-killed-before-commit");
        QVERIFY(find<LessonsView>()->runs().isEmpty());
        trigger("runLesson");
        click<QPushButton>("runAnyway");
        QTRY_VERIFY(find<QSlider>("lessonRewind")->isVisible());
        verifyActions("lessonRewind", {runOfDiagramIn(*find<LessonsView>(), {})});
    }
};

RETRYLAB_TEST(TestShownRun)
#include "tst_shownrun.moc"
