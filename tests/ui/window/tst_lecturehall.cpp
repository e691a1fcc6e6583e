#include "export/lecture/slide.h"
#include "support/tools.h"
#include "ui/window/presentingtest.h"
#include "views/timeline/timelineview.h"
#include "views/trace/traceview.h"
#include "window/wakelock.h"

#include <QCheckBox>
#include <QDBusConnection>
#include <QDBusContext>
#include <QDBusMessage>
#include <QDBusServiceWatcher>
#include <QLayout>
#include <QLineEdit>
#include <QProcess>
#include <QScreen>
#include <QThreadPool>
#include <QWindow>

using namespace retrylab;

/// A desktop's screen saver on a private bus. Like the real ones, it ends an inhibition when its sender disconnects.
class MockScreenSaver : public QObject, protected QDBusContext
{
    Q_OBJECT

public:
    QStringList inhibitors; ///< Their applications and reasons.
    bool replies = true;

    MockScreenSaver(const QTemporaryDir &folder, const QString &service, const QString &path)
    {
        const QByteArray address = "unix:path=" + QFile::encodeName(folder.filePath("bus"));
        QFile config(folder.filePath("bus.conf"));
        QVERIFY(config.open(QIODevice::WriteOnly));
        config.write("<busconfig><listen>" + address + R"(</listen><policy context="default"><allow own="*"/>)" +
                     R"(<allow send_destination="*"/><allow receive_sender="*"/></policy></busconfig>)");
        config.close();
        m_daemon.start("dbus-daemon", {"--nofork", "--print-address", "--config-file", config.fileName()});
        QVERIFY(m_daemon.waitForReadyRead(waitLimitMs()));
        QDBusConnection bus = QDBusConnection::connectToBus(address, "mock");
        QVERIFY(bus.registerObject(path, service, this, QDBusConnection::ExportAllSlots));
        QVERIFY(bus.registerService(service));
        m_senders.setConnection(bus);
        connect(&m_senders, &QDBusServiceWatcher::serviceUnregistered, this, [this] { inhibitors.removeFirst(); });
        qputenv("DBUS_SESSION_BUS_ADDRESS", address);
    }
    ~MockScreenSaver() override
    {
        qputenv("DBUS_SESSION_BUS_ADDRESS", "disabled:");
        QDBusConnection::disconnectFromBus("mock");
        m_daemon.kill();
        m_daemon.waitForFinished();
    }
    Q_DISABLE_COPY_MOVE(MockScreenSaver)

public Q_SLOTS:
    uint Inhibit(const QString &application, const QString &reason) // NOLINT(readability-identifier-naming): set by D-Bus.
    {
        setDelayedReply(!replies);
        m_senders.addWatchedService(message().service());
        // A round trip, after which the bus reports the sender's disconnection.
        connection().call(QDBusMessage::createMethodCall("org.freedesktop.DBus", "/", "org.freedesktop.DBus", "GetId"));
        inhibitors << application + ": " + reason;
        return 1;
    }

private:
    QProcess m_daemon;
    QDBusServiceWatcher m_senders;
};

/// A presentation with another keyboard, screen and desktop than the developer's.
class TestLectureHall : public QObject, private PresentingTest
{
    Q_OBJECT

    /// X11 key codes, named after the keys of a US keyboard.
    enum Place : quint8 { AtOne = 10, AtTwo = 11, AtW = 25, AtY = 29, AtC = 54, AtB = 56, AtPeriod = 60 };

    bool isShown(const char *name) const
    {
        return std::ranges::any_of(m_window->findChildren<QWidget *>(name), &QWidget::isVisible);
    }
    /// As the platform delivers a key that has matched no shortcut.
    void typeAt(Place place, QChar character)
    {
        QKeyEvent press(QEvent::KeyPress, character.toUpper().unicode(), {}, place, 0, 0, character);
        QCoreApplication::sendEvent(m_window->windowHandle(), &press);
    }
    void presentStep(const SavedRun &step)
    {
        openForClass();
        presentSlides({step});
        m_window->showNormal();
        m_window->resize(1280, 720);
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        while (m_window->view().playback().position() < slideOf(step).askedAt && !m_window->view().playback().isLive())
            key(Qt::Key_PageDown);
        QTRY_VERIFY(isAsking());
        finishLayout();
    }
    static SavedRun stepOf(const QString &scenario)
    {
        const Experiment &experiment = findScenario(scenario)->experiment();
        return {.recording = {experiment, {}, LabTest().run(experiment).events()}, .scenario = scenario};
    }
    QStringList optionsWithKeys() const
    {
        QStringList options;
        for (const QPushButton *button : m_window->view().findChildren<QPushButton *>(QRegularExpression("^predict.$"))) {
            if (button->isVisible())
                options << button->shortcut().toString() + '=' + button->text();
        }
        return options;
    }
    void changeScreen() const { Q_EMIT m_window->screen()->geometryChanged(m_window->screen()->geometry()); }
    bool isOnScreen() const { return m_window->screen()->availableGeometry().contains(m_window->frameGeometry()); }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        QSettings().setValue("presentationTextSize", 151); // Not the default, which is larger on this screen.
    }
    void cleanup()
    {
        if (m_window)
            m_window->appearance().setPresenting(false); // Its large font belongs to the application.
        tidyUp();
    }

    void aCountIsAnsweredByItsDigit()
    {
        presentStep(stepOf("power-cut"));
        QCOMPARE(optionsWithKeys(), (QStringList{"0=0", "1=1", "2=2 or more", "X=corrupt"}));
        key(Qt::Key_3);
        QVERIFY(isAsking());
        key(Qt::Key_X);
        QVERIFY(!isAsking());
    }

    void otherOptionsStartAtOneAndEachPressIsAVote()
    {
        presentStep(stepOf("retry"));
        QCOMPARE(optionsWithKeys(), (QStringList{"1=NEW", "2=REPLAY", "3=PAYLOAD_CONFLICT", "4=other"}));
        QVERIFY(!isShown("countHands"));
        moveMouse();
        QTest::mouseClick(find<QCheckBox>("countHands"), Qt::LeftButton, {}, {8, find<QWidget>("countHands")->height() / 2});
        for (const Qt::Key digit : {Qt::Key_0, Qt::Key_1, Qt::Key_2, Qt::Key_2})
            key(digit);
        typeAt(AtTwo, u'é'); // AZERTY.
        typeAt(AtOne, u'&');
        QCOMPARE(optionsWithKeys(), (QStringList{"1=NEW ↑ 2", "2=REPLAY ↑ 3", "3=PAYLOAD_CONFLICT ↑ 0", "4=other ↑ 0"}));
        savePicture("hall-votes");
    }

    void aTeachersQuestionIsLarge_data()
    {
        QTest::addColumn<bool>("isAskedAtStart");
        QTest::newRow("before the run") << true;
        QTest::newRow("above the trace") << false;
    }
    void aTeachersQuestionIsLarge()
    {
        QFETCH(const bool, isAskedAtStart);
        SavedRun step = stepOf("power-cut");
        step.words = "The teacher's caption.";
        step.options = slideOptions(step);
        step.options->runsLive = false;
        if (!isAskedAtStart)
            step.options->askedAt = SlideOptions::AskedAt::BeforeCrash;
        presentStep(step);
        savePicture(QString("hall-own-%1").arg(isAskedAtStart));
        QCOMPARE(isShown("slideSettings"), isAskedAtStart);
        for (const char *name : {"slideSettings", "headlineText", "headlineDetail", "predict0"}) {
            const QWidget *part = m_window->view().findChild<QWidget *>(name);
            QVERIFY2(!part->isVisible() || part->fontInfo().pixelSize() >= 24, name);
        }
    }

    void aQuestionLooksTheSameAfterABreak()
    {
        presentStep(stepOf("retry"));
        for (int press = 0; press < 2; ++press)
            key(Qt::Key_F11);
        finishLayout();
        const QWidget *conditions = find<QWidget>("caption")->parentWidget();
        const QWidget *question = m_window->view().findChild<HeadlineBar *>();
        const QLayout *header = question->parentWidget()->layout();
        QCOMPARE(header->itemAt(0)->widget(), conditions);
        QCOMPARE(header->itemAt(1)->widget(), question);
        QCOMPARE(conditions->y(), header->contentsMargins().top());
        for (int item = 2; item < header->count(); ++item)
            QVERIFY(header->itemAt(item)->isEmpty());
    }

    void aQuestionIsLargeWithoutALecture()
    {
        openForClass();
        key(Qt::Key_F11);
        m_window->showNormal();
        m_window->resize(1280, 720);
        almostFullSpeed();
        press("run");
        QTRY_VERIFY(isAsking());
        savePicture("hall-no-lecture");
        for (const char *name : {"headlineText", "headlineDetail", "predict0"})
            QCOMPARE_GE(m_window->view().findChild<QWidget *>(name)->fontInfo().pixelSize(), 24);
    }

    void aSlideNeitherRollsBackNorReconcilesACharge()
    {
        presentStep(stepOf("payment"));
        QVERIFY(pressThroughRun(findScenario(u"payment")->conclusion()) > 0);
        QStringList changes;
        for (const TraceRow &row : m_window->view().findChild<TimelineView *>()->traceView().trace().rows)
            changes << row.change;
        QCOMPARE(changes.filter("roll"), QStringList{"DB rollback"});
        QVERIFY(!isShown("reconcile"));
        moveMouse();
        QVERIFY(isShown("reconcile"));
    }

    void keysWorkByPlaceInNonLatinLayouts_data()
    {
        QTest::addColumn<QString>("typed"); // By the keys W, C, B and full stop.
        QTest::newRow("Hebrew") << "'בנץ";
        QTest::newRow("Russian") << "цсию";
        QTest::newRow("Korean") << "ㅈㅊㅠ";
        QTest::newRow("Greek") << "ςψβ";
    }
    void keysWorkByPlaceInNonLatinLayouts()
    {
        QFETCH(const QString, typed);
        presentStep(stepOf("retry"));
        for (const bool opens : {true, false}) {
            typeAt(AtW, typed[0]);
            typeAt(AtC, typed[1]);
            QCOMPARE(isShown("designs"), opens);
            QCOMPARE(isShown("code"), opens);
        }
        for (qsizetype i = 2; i < typed.size(); ++i) {
            typeAt(i == 2 ? AtB : AtPeriod, typed[i]);
            QVERIFY(isShown("blankScreen"));
            typeAt(AtW, typed[0]);
            QVERIFY(!isShown("blankScreen") && !isShown("designs"));
        }
    }

    void latinLayoutsAndTextFieldsKeepTheirCharacters()
    {
        presentStep(stepOf("retry"));
        typeAt(AtW, u'z'); // AZERTY.
        typeAt(AtPeriod, u':');
        typeAt(AtW, u','); // Dvorak.
        typeAt(AtC, u'j');
        typeAt(AtY, u'f');
        typeAt(AtB, u'x');
        QVERIFY(!isShown("designs") && !isShown("code") && !isShown("blankScreen"));

        auto *field = new QLineEdit(m_window.get());
        field->show();
        field->setFocus();
        typeAt(AtW, u'ц');
        typeAt(AtTwo, u'é');
        QCOMPARE(field->text(), "цé");
        QVERIFY(!isShown("designs") && isAsking());
    }

    void theWindowReturnsToAChangedScreen()
    {
        openForClass();
        m_window->setGeometry(900, 500, 2200, 800); // Its place on a larger screen.
        key(Qt::Key_F11);
        QVERIFY(m_window->isFullScreen());
        changeScreen();
        key(Qt::Key_F11);
        QTRY_VERIFY(!m_window->isFullScreen() && isOnScreen() && m_window->height() == 800);

        m_window->move(-300, 900);
        QTRY_VERIFY(!isOnScreen());
        changeScreen();
        QTRY_VERIFY(isOnScreen());
    }

    void theScreenStaysAwakeOnlyWhilePresenting_data()
    {
        QTest::addColumn<QString>("service");
        QTest::addColumn<QString>("path");
        QTest::newRow("GNOME and KDE") << "org.freedesktop.ScreenSaver"
                                       << "/org/freedesktop/ScreenSaver";
        QTest::newRow("MATE") << "org.mate.ScreenSaver"
                              << "/org/mate/ScreenSaver";
        QTest::newRow("Xfce") << "org.xfce.ScreenSaver"
                              << "/org/xfce/ScreenSaver";
    }
    void theScreenStaysAwakeOnlyWhilePresenting()
    {
        SKIP_WITHOUT("dbus-daemon");
        QFETCH(const QString, service);
        QFETCH(const QString, path);
        MockScreenSaver saver(*m_folder, service, path);
        openForClass();
        for (const bool replies : {true, false}) {
            saver.replies = replies;
            QVERIFY(saver.inhibitors.isEmpty());
            key(Qt::Key_F11);
            QTRY_COMPARE(saver.inhibitors, QStringList{"Retry Lab: Presenting"});
            key(Qt::Key_F11);
            QTRY_VERIFY(saver.inhibitors.isEmpty());
        }
        key(Qt::Key_F11);
        QTRY_COMPARE(saver.inhibitors.size(), 1);
        m_window->appearance().setPresenting(false);
        m_window.reset();
        QTRY_VERIFY(saver.inhibitors.isEmpty());
    }

    void aMissingBusIsNoError()
    {
        qputenv("DBUS_SESSION_BUS_ADDRESS", "unix:path=" + QFile::encodeName(m_folder->filePath("missing")));
        WakeLock lock;
        for (const bool held : {true, false, true, true})
            lock.setHeld(held);
        qputenv("DBUS_SESSION_BUS_ADDRESS", "disabled:");
        QVERIFY(QThreadPool::globalInstance()->waitForDone(waitLimitMs()));
    }
};

RETRYLAB_TEST(TestLectureHall)
#include "tst_lecturehall.moc"
