#include "model/experiment/savedexperiment.h"
#include "pages/lab/labview.h"
#include "ui/window/windowtest.h"
#include "widgets/theme.h"
#include "window/appearance.h"
#include "window/files/labfiles.h"
#include "window/messagebar.h"

#include <QApplication>
#include <QDragEnterEvent>
#include <QDropEvent>
#include <QJsonArray>
#include <QJsonDocument>
#include <QLineEdit>
#include <QMenu>
#include <QMimeData>
#include <QSpinBox>
#include <QSplitter>
#include <QUrl>

using namespace retrylab;

/// What the window knows again the next time, and what it does with settings that make no sense.
class TestKept : public QObject, private WindowTest
{
    Q_OBJECT

    void closeAndOpen()
    {
        m_window->close();
        m_window.reset();
        open();
    }
    QList<QAction *> recent() const
    {
        QList<QAction *> files = find<QMenu>("recentFiles")->actions();
        files.removeIf([](const QAction *action) { return !action->text().startsWith('&'); });
        return files;
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup()
    {
        tidyUp();
        applyScheme(Scheme::Light);
    }

    void experimentSurvivesSaving()
    {
        Experiment usual;
        usual.design = builtInDesigns().constFirst();
        Experiment other = usual;
        other.design = *findDesign(u"effect-first");
        other.retryDesign = *findDesign(u"one-commit");
        other.fault.place = FaultPlace::beforeStep(3);
        other.request = {"반장", "r\"\\\n", ""};
        other.clients = 5;
        other.sharedRequest = true;
        other.requestsEach = 4;
        other.firstTryDelayMs = 700;
        other.workers = 7;
        other.policy = {8, 900, 50, 30, 42};
        other.file = {Journal::Wal, Synchronous::Off, 1234};
        other.emptyFirst = false;
        other.service = ServiceFate::DiesBeforeAnswering;
        other.receiverRecognises = true;
        other.keepSeconds = 3600;
        other.retryAfterSeconds = 90;
        const auto again = [&](const Experiment &one) {
            return experimentFromSaved(QJsonDocument::fromJson(QJsonDocument(savedExperiment(one)).toJson()).object(), usual);
        };
        QVERIFY(again(other) == other);
        other.design.id = "mine"; // One that no version knows.
        other.design.steps.removeAt(1);
        other.fault.place = {};
        QVERIFY(again(other) == other);
        QVERIFY(again(usual) == usual);
        for (const Design &design : builtInDesigns()) {
            if (design.relay.isEmpty())
                continue;
            usual.design = design;
            usual.fault.place = usual.fault.place.withRelayStep(design.relayKillPointCount() - 1);
            QVERIFY(again(usual) == usual);
        }
    }

    /// Whatever stands in the place of a value, what comes out can be run.
    void savedNonsense()
    {
        Experiment usual;
        usual.design = builtInDesigns().constFirst();
        usual.fault.place = FaultPlace::beforeStep(2);
        const QJsonObject whole = savedExperiment(usual);
        const QList<QJsonValue> nonsense{QJsonValue::Null, true, -1, 1e300, 0.5, "", "no-such-design", QJsonArray{1}, QJsonObject{{"steps", 3}}};
        for (const QString &key : whole.keys()) {
            for (const QJsonValue &value : nonsense) {
                QJsonObject broken = whole;
                broken[key] = value;
                const Experiment e = experimentFromSaved(broken, usual);
                QVERIFY2(!problemOf(e.design) && e.clients >= 1 && e.clients <= limits::clients.high && e.policy.tries >= 1
                             && e.fault.place.step().value_or(0) < e.design.killPointCount(), qPrintable(key));
            }
        }
        QVERIFY(experimentFromSaved({}, usual) == usual);
    }

    void theLastTime()
    {
        open();
        chooseDesign(u"effect-first");
        clickGap(1);
        auto *tries = find<QSpinBox>("tries");
        tries->setFocus();
        QTest::keyClick(tries, Qt::Key_Up);
        auto *payload = find<QLineEdit>("payload");
        payload->selectAll();
        QTest::keyClicks(payload, "mine");
        m_window->appearance().setScheme(Scheme::Dark);
        press("switchLanguage");
        fullSpeed();
        m_window->resize(1400, 900);
        auto *splitter = m_window->view().findChild<QSplitter *>();
        QCoreApplication::processEvents();
        splitter->setSizes({700, 450});
        Q_EMIT splitter->splitterMoved(700, 1);
        const QList<int> sizes = splitter->sizes();
        const Experiment experiment = m_window->view().experiment();

        m_window->close();
        m_window.reset();
        QCOMPARE(QSettings().value("language").toString(), "ko");
        Appearance::applySaved();
        QVERIFY(colorsOf(QApplication::palette()).dark);
        m_window = std::make_unique<MainWindow>(WorkerPool::defaultProgram());
        m_window->restoreSettings();
        m_window->show();
        QCOMPARE(m_window->size(), QSize(1400, 900));
        m_window->openFile(LabFiles::last());
        QTRY_VERIFY(now().hasEnded());
        QCOMPARE(m_window->session().file(), file());
        QVERIFY(m_window->view().experiment() == experiment);
        QCOMPARE(killPoints().currentItem(), 1);
        QTRY_COMPARE(m_window->view().findChild<QSplitter *>()->sizes(), sizes);
    }

    /// A settings file of another version, or spoilt by hand or by a full disk, is no reason to look odd or to stop.
    void settingsThatMakeNoSense_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::newRow("no settings file") << QByteArray("\x7f""ELF\0\1\2\3[[[=\n%", 14);
        QTest::newRow("cut off") << QByteArray("[General]\nlanguage=ko\nexperiment=\"@ByteArray({\\\"design");
        QTest::newRow("other types") << QByteArray(
            "[General]\nlanguage=12\nscheme=pink\ntextSize=huge\nspeed=-5\ngeometry=x\nlayout=@ByteArray(\\xff\\xff\\xff\\xff)\n"
            "file=\nrecentFiles=7\nexperiment=[1]\n");
        QTest::newRow("out of range") << QByteArray(
            "[General]\nscheme=99\ntextSize=100000\nspeed=1000\nexperiment=\"{\\\"clients\\\": 100000, \\\"killGap\\\": 77}\"\n");
    }
    SLOW void settingsThatMakeNoSense()
    {
        QFETCH(QByteArray, text);
        const QString path = QSettings().fileName();
        QVERIFY(QDir().mkpath(QFileInfo(path).path()));
        QFile settings(path);
        QVERIFY(settings.open(QIODevice::WriteOnly) && settings.write(text) == text.size());
        settings.close();
        const QFont font = QApplication::font();
        Appearance::applySaved();
        QCOMPARE(QApplication::font(), font);
        open();
        QVERIFY(!LabFiles::last().isEmpty());
        QCOMPARE(speed().speed(), 4);
        QCOMPARE(m_window->view().experiment().clients, 1);
        fullSpeed();
        press("run");
        settle();
        QCOMPARE(now().verdict(), Verdict::Once);
        closeAndOpen(); // And leaves a good one behind.
        QCOMPARE(speed().speed(), 7);
    }

    /// On a disk that is not there just now: nobody wants its folders made anew elsewhere without a word.
    void folderOfTheLastFileIsGone()
    {
        qputenv("XDG_DATA_HOME", m_folder->path().toUtf8()); // Where the usual lab file is.
        const QString gone = m_folder->filePath("stick/deep/lab.sqlite");
        for (const char *choice : {"Open default lab file", "Create folder"}) {
            m_window = std::make_unique<MainWindow>(WorkerPool::defaultProgram());
            m_window->show();
            QSettings().setValue("file", gone);
            QTimer::singleShot(0, m_window.get(), [this] { m_window->openFile(LabFiles::lastOrAsked(m_window.get())); });
            answer(choice);
            const bool isMade = choice == QString("Create folder");
            QTRY_COMPARE(m_window->session().file(), isMade ? gone : LabFiles::standard());
            QCOMPARE(QFileInfo::exists(gone), isMade);
        }
    }

    /// As on a stick that is drive E here and drive F there.
    void usualFileHasMoved()
    {
        qputenv("XDG_DATA_HOME", m_folder->filePath("E").toUtf8());
        m_window = std::make_unique<MainWindow>(WorkerPool::defaultProgram());
        m_window->openFile(LabFiles::standard());
        QTRY_VERIFY(now().hasEnded());
        m_window->close();
        m_window.reset();
        qputenv("XDG_DATA_HOME", m_folder->filePath("F").toUtf8());
        QVERIFY(LabFiles::standard().startsWith(m_folder->filePath("F")));
        QCOMPARE(LabFiles::last(), LabFiles::standard());
    }

    void recentFiles()
    {
        open();
        const QString second = m_folder->filePath("second & last.sqlite");
        m_window->openFile(second);
        QTRY_COMPARE(m_window->session().file(), second);
        QCOMPARE(recent().size(), 2);
        QVERIFY(!recent()[0]->isEnabled() && recent()[1]->isEnabled()); // The first is open.
        recent()[1]->trigger();
        QTRY_COMPARE(m_window->session().file(), file());
        QTRY_VERIFY(now().hasEnded());
        closeAndOpen();
        QCOMPARE(recent().size(), 2);
        // One that is gone is not made anew: that is said, and it leaves the list.
        QVERIFY(QFile::remove(second));
        recent()[1]->trigger();
        QTRY_VERIFY(find<MessageBar>()->isVisible());
        QVERIFY(find<MessageBar>()->findChild<QLabel *>()->text().contains("second & last.sqlite"));
        QVERIFY(!QFile::exists(second));
        QCOMPARE(recent().size(), 1);
        QCOMPARE(m_window->session().file(), file());
        for (QAction *action : find<QMenu>("recentFiles")->actions()) {
            if (action->text() == LabFiles::tr("Clear this list"))
                action->trigger();
        }
        QVERIFY(recent().isEmpty() && !find<QMenu>("recentFiles")->isEnabled());
    }

    void draggedOntoTheWindow()
    {
        open();
        const QString other = m_folder->filePath("dragged.sqlite");
        QVERIFY(LabFile::create(other));
        const auto drag = [this](const QList<QUrl> &urls) {
            QMimeData data;
            data.setUrls(urls);
            QT_IGNORE_DEPRECATIONS(QDragEnterEvent enter(QPoint(50, 50), Qt::CopyAction, &data, Qt::LeftButton, {});)
            enter.ignore();
            QApplication::sendEvent(m_window.get(), &enter);
            if (!enter.isAccepted())
                return false;
            QDropEvent drop({50, 50}, Qt::CopyAction, &data, Qt::LeftButton, {});
            QApplication::sendEvent(m_window.get(), &drop);
            return true;
        };
        QVERIFY(!drag({QUrl("https://example.org/lab.sqlite")}));
        QVERIFY(!drag({QUrl::fromLocalFile(other), QUrl::fromLocalFile(file())}));
        QVERIFY(drag({QUrl::fromLocalFile(other)}));
        QTRY_COMPARE(m_window->session().file(), other);
    }
};

RETRYLAB_TEST(TestKept)
#include "tst_kept.moc"
