#include "model/design/designfile.h"
#include "model/experiment/savedexperiment.h"
#include "pages/designs/designshelf.h"
#include "support/files/settingsfile.h"
#include "support/platform/datafolder.h"
#include "support/storedfiles.h"
#include "support/upgrades/settingsupgrade.h"
#include "ui/window/windowtest.h"
#include "window/messagebar.h"

#include <QDir>
#include <QFileInfo>
#include <QJsonDocument>
#include <QRandomGenerator>
#include <QScopeGuard>
#include <QSignalSpy>

#include <csignal>
#include <sys/resource.h>

using namespace retrylab;

/// The settings, the user's design files, and the upgrade from designs in the settings.
class TestSettings : public QObject, private WindowTest
{
    Q_OBJECT

    QRandomGenerator m_random;
    int m_copies = 0;

    static QByteArray bytesOf(const QString &path = QSettings().fileName()) { return stored::read(path); }
    /// Uses a new folder, so that nothing comes from the cache of QSettings.
    void restartWith(const QByteArray &bytes)
    {
        const QString folder = m_folder->filePath(QString::number(++m_copies));
        QVERIFY(QDir().mkpath(folder + "/retrylab-test"));
        stored::write(folder + "/retrylab-test/retrylab-test.ini", bytes);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, folder);
    }
    static Design titled(const QString &title)
    {
        Design design = *findDesign(u"one-commit");
        design.ownTitle = title;
        return design;
    }
    QByteArray iniOf(const QVariantMap &values)
    {
        QSettings file(m_folder->filePath(QString::number(++m_copies)), QSettings::IniFormat);
        for (const auto &[key, value] : values.asKeyValueRange())
            file.setValue(key, value);
        file.sync();
        return bytesOf(file.fileName());
    }
    static QString jsonOf(const QString &title) { return QString::fromUtf8(writeDesign(titled(title))); }
    QByteArray oldSettings()
    {
        return iniOf({{"learner", "Ada"}, {"designs/own-1", jsonOf("A")}, {"designs/own-2", jsonOf("B")}});
    }
    /// Starts as the app does, and returns the report.
    static QString startUp()
    {
        const Result<> prepared = prepareSettings(areSettingsDamaged(), copyOldDesigns);
        return prepared ? QString() : prepared.error().text();
    }
    static QString storedTitles()
    {
        QStringList titles;
        for (const Design &design : DesignStore(designsFolder()).load().designs)
            titles << design.ownTitle;
        titles.sort();
        return titles.join(", ");
    }
    static void waitUntilSaved(const DesignShelf &shelf) { QTRY_VERIFY(!shelf.hasUnsavedEdits()); }
    /// No file can grow beyond this size until the result is destroyed.
    static auto fillDisk(rlim_t size)
    {
        std::signal(SIGXFSZ, SIG_IGN);
        rlimit usual{};
        getrlimit(RLIMIT_FSIZE, &usual);
        const rlimit full{size, usual.rlim_max};
        setrlimit(RLIMIT_FSIZE, &full);
        return qScopeGuard([usual] { setrlimit(RLIMIT_FSIZE, &usual); });
    }
    QString warning() const
    {
        const auto *bar = find<MessageBar>();
        return bar && bar->isVisible() ? bar->findChild<QLabel *>()->text() : QString();
    }

    int number(int low, int high) { return pick(QList{low, high, m_random.bounded(low, high + 1)}); }
    int number(limits::Range range) { return number(range.low, range.high); }
    bool flag() { return m_random.bounded(2) == 1; }
    template<typename List>
    typename List::value_type pick(const List &list)
    {
        return list[m_random.bounded(int(list.size()))];
    }
    QString text()
    {
        static const QStringList
            parts = QString("a|F|7|x| |\t|\n|\r|\"|'|\\|,|;|=|#|%1|[|@|@ByteArray(|@Invalid()|)|한|é|😀|\x01|\u00a0").split('|')
                    << QString(QChar::Null);
        QString result;
        for (int count = m_random.bounded(8); count > 0; --count)
            result += pick(parts);
        return result;
    }
    Design ownDesign(const QString &title)
    {
        Design design = pick(builtInDesigns());
        design.id = "own-1";
        design.ownTitle = title;
        design.payloadAsJson = flag();
        design.anyPayload = flag();
        if (design.leaseSeconds > 0)
            design.leaseSeconds = number(1, Design::maxLeaseSeconds);
        if (design.steps.contains(Step::CheckAge))
            design.maxAgeSeconds = qint64(3600) * number(0, int(Design::longestAgeSeconds / 3600));
        return design;
    }
    Experiment experiment()
    {
        Experiment e;
        e.design = flag() ? pick(builtInDesigns()) : ownDesign("Mine");
        if (flag())
            e.retryDesign = pick(builtInDesigns());
        if (flag())
            e.fault.place = FaultPlace::beforeStep(number(0, e.design.killPointCount() - 1));
        if (flag() && !e.design.relay.isEmpty())
            e.fault.place = e.fault.place.withRelayStep(number(0, e.design.relayKillPointCount() - 1));
        for (auto *period : {&e.keepSeconds, &e.retryAfterSeconds}) {
            if (flag())
                *period = pick(QList<qint64>{1, 3600, Design::longestAgeSeconds});
        }
        for (bool *option : {&e.receiverRecognises, &e.sharedRequest, &e.emptyFirst})
            *option = flag();
        e.service = ServiceFate(number(0, int(ServiceFate::DiesBeforeAnswering)));
        e.request = {text(), text(), text()};
        e.clients = number(limits::clients);
        e.requestsEach = number(limits::requestsEach);
        e.firstTryDelayMs = number(limits::firstTryDelayMs);
        e.workers = number(limits::workers);
        e.relays = number(limits::relays);
        e.policy = {number(limits::tries),  number(limits::timeoutMs), number(limits::backoffMs),
                    number(limits::jitter), number(limits::seed),      RetryAs(number(0, int(RetryAs::OtherOrder)))};
        e.file = {pick(allJournals()), pick(allSynchronous()), number(limits::lockWaitMs)};
        return e;
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        m_random.seed(1);
    }
    void cleanup() { tidyUp(); }

    void everyExperimentFieldRoundTrips()
    {
        for (int i = 0; i < 300; ++i) {
            const Experiment saved = experiment();
            const QByteArray json = QJsonDocument(savedExperiment(saved)).toJson(QJsonDocument::Compact);
            QVERIFY2(experimentFromSaved(QJsonDocument::fromJson(json).object(), ExperimentModel::defaults()) == saved,
                     json.constData());
        }
    }

    /// Including unfinished designs that cannot run.
    void everyDesignRoundTrips()
    {
        QList<Design> designs;
        for (int i = 0; i < 50; ++i) {
            Design design = ownDesign(QString("설계 \"%1\"; a\\b").arg(i));
            design.id = DesignStore::newId();
            design.recordKey = flag();
            QList<Step> steps;
            for (int count = number(0, 12); count > 0; --count)
                steps << pick(stepsToBuildFrom());
            if (flag())
                design.setSteps(steps);
            designs << design;
        }
        QVERIFY(!DesignStore(designsFolder()).update({}, designs).error);
        const DesignShelf shelf;
        QTRY_COMPARE(shelf.own().size(), designs.size());
        for (int i = 0; i < designs.size(); ++i)
            QVERIFY2(shelf.own().value(i) == designs[i], writeDesign(designs[i]).constData());
    }

    void windowRestoresWhatItSaves()
    {
        for (int i = 0; i < 4; ++i) {
            const QVariantMap values{{"scheme", number(0, 2)},
                                     {"textSize", 10 * number(8, 25)},
                                     {"presentationTextSize", 10 * number(21, 25)},
                                     {"speed", number(0, 7)},
                                     {"asksAtDeath", flag()},
                                     {"recentFiles", QStringList{"/a" + text(), "/b" + text()}},
                                     {"experiment", QJsonDocument(savedExperiment(experiment())).toJson(QJsonDocument::Compact)}};
            restartWith(iniOf(values));
            MainWindow window(WorkerPool::defaultProgram());
            window.restoreSettings();
            window.view();
            QSettings().clear();
            QVERIFY(window.close());
            for (auto expected = values.cbegin(); expected != values.cend(); ++expected)
                QCOMPARE(QSettings().value(expected.key()), *expected);
        }
    }

    void releasedFileOpens()
    {
        const QByteArray released = bytesOf(RETRYLAB_SOURCE_DIR "/tests/data/settings-release.conf");
        restartWith(released);
        QCOMPARE(startUp(), "");
        QCOMPARE(bytesOf(), released);
        const auto design = loadDesign(designsFolder() + "/own-1.json");
        QVERIFY(design && design->anyPayload);
        openWindow({1366, 768});
        QCOMPARE(warning(), "");
    }

    void oldDesignsAreCopiedOnlyOnce()
    {
        const QByteArray old = oldSettings();
        restartWith(old);
        QCOMPARE(startUp(), "");
        DesignShelf shelf;
        QTRY_COMPARE(shelf.own().size(), 2);
        shelf.choose(shelf.own()[0]);
        shelf.remove();
        shelf.change(titled("B edited"), DesignShelf::Change::Title);
        waitUntilSaved(shelf);
        QCOMPARE(startUp(), "");
        QCOMPARE(storedTitles(), "B edited");
        QCOMPARE(bytesOf(), old);

        restartWith(iniOf({{"designs/own-2", jsonOf("edited in 1.3")}, {"designs/..", jsonOf("odd key")}}));
        QCOMPARE(startUp(), "");
        QCOMPARE(storedTitles(), "B edited, edited in 1.3, odd key");
    }

    void designsOfARecoveryFolderAreCopiedOnlyAtTheFirstStart()
    {
        const QString folder = recoveryRoots().constFirst() + "/left";
        QVERIFY(QDir().mkpath(folder) && saveDesign(titled("old"), folder + "/design-1.json"));
        QCOMPARE(startUp(), "");
        QVERIFY(saveDesign(titled("new"), folder + "/design-2.json"));
        QCOMPARE(startUp(), "");
        QCOMPARE(storedTitles(), "old");
        QVERIFY(loadDesign(folder + "/design-1.json"));
    }

    void backupSuppliesDamagedDesigns_data()
    {
        QTest::addColumn<bool>("isOfRegistry");
        QTest::addColumn<int>("lostBytes");
        QTest::newRow("intact") << false << 0;
        QTest::newRow("cut off") << false << 60;
        QTest::newRow("empty") << false << 100'000;
        QTest::newRow("registry") << true << 60;
    }
    void backupSuppliesDamagedDesigns()
    {
        QFETCH(bool, isOfRegistry);
        QFETCH(int, lostBytes);
        const QByteArray old = oldSettings();
        restartWith(old.left(std::max<qsizetype>(0, old.size() - lostBytes)));
        stored::write(
            isOfRegistry ? dataFolder() + "/retrylab-backup.conf" : QSettings().fileName().replace(".ini", "-backup.ini"), old);
        QCOMPARE(startUp(), "");
        QCOMPARE(storedTitles(), "A, B");
        QVERIFY(!DesignStore(designsFolder()).load().error);
    }

    void killedCopyIsFinished()
    {
        restartWith(oldSettings());
        QCOMPARE(startUp(), "");
        QVERIFY(QFile::remove(dataFolder() + "/copied-designs.txt") && QFile::remove(designsFolder() + "/own-2.json"));
        QCOMPARE(startUp(), "");
        QCOMPARE(storedTitles(), "A, B");
    }

    /// QSettings itself would truncate the file, which holds the only copy of the designs.
    void fullDiskDuringTheCopyLosesNothing()
    {
        const QByteArray old = oldSettings();
        restartWith(old);
        const QString path = QSettings().fileName();
        QString report;
        {
            const auto restore = fillDisk(200);
            report = startUp();
            QSettings().setValue("page", 1);
        }
        QVERIFY2(report.contains("could not be copied") && report.contains(path), qPrintable(report));
        QCOMPARE(bytesOf(path), old);
        restartWith(old);
        QCOMPARE(startUp(), "");
        QCOMPARE(storedTitles(), "A, B");
    }

    void damagedSettingsAreResetAndKeptAside()
    {
        const QByteArray damaged = oldSettings().replace("own-1=", "own-1 ");
        restartWith(damaged);
        const QString kept = QSettings().fileName().replace(".ini", "-damaged-1.ini");
        QVERIFY(startUp().contains(kept));
        QCOMPARE(bytesOf(kept), damaged);
        QCOMPARE(QSettings().allKeys(), QStringList());
        QCOMPARE(storedTitles(), "B");
        QCOMPARE(startUp(), "");
    }

    void unreadableDesignsAreReportedAndHideNoOther()
    {
        const QString newer = R"({"format": "retrylab-design", "version": 99})";
        restartWith(iniOf({{"designs/own-1", newer}, {"designs/own-2", "{broken"}, {"designs/own-3", jsonOf("C")}}));
        QCOMPARE(startUp(), "");
        openWindow({1024, 768});
        QTRY_VERIFY(warning().contains("own-1.json: The file was created by a newer") && warning().contains("own-2.json: "));
        QVERIFY(m_window->close());
        QCOMPARE(storedTitles(), "C");
        QCOMPARE(bytesOf(designsFolder() + "/own-1.json"), newer.toUtf8());
        QCOMPARE(bytesOf(designsFolder() + "/own-2.json"), "{broken");
    }

    void designIsAFileWhateverItsTitle()
    {
        DesignShelf shelf;
        shelf.add(titled("../CON: a/b*?"));
        waitUntilSaved(shelf);
        const QString name = shelf.current().id + ".json";
        QCOMPARE(QDir(designsFolder()).entryList(QDir::Files), QStringList{name});
        QCOMPARE(loadDesign(designsFolder() + '/' + name)->ownTitle, "../CON: a/b*?");
        QVERIFY(!QSettings().childGroups().contains("designs"));
        shelf.undoStack().undo();
        waitUntilSaved(shelf);
        QVERIFY(QDir(designsFolder()).isEmpty());
    }

    void actionsBeforeLoadingLoseNothing()
    {
        Design old = titled("old");
        old.id = DesignStore::newId();
        QVERIFY(!DesignStore(designsFolder()).update({}, {old}).error);
        DesignShelf shelf;
        shelf.add(titled("new"));
        shelf.choose(old);
        waitUntilSaved(shelf);
        QVERIFY(shelf.isOwn() && shelf.current() == old);
        QCOMPARE(shelf.all().size(), builtInDesigns().size() + 2);
        shelf.undoStack().undo();
        waitUntilSaved(shelf);
        QCOMPARE(storedTitles(), "new, old");
    }

    void fullDiskKeepsTheOldDesign()
    {
        DesignShelf shelf;
        shelf.add(titled("old"));
        waitUntilSaved(shelf);
        const QSignalSpy failed(&shelf, &DesignShelf::failed);
        {
            const auto restore = fillDisk(200);
            shelf.change(titled("new"), DesignShelf::Change::Title);
            QTRY_COMPARE(failed.size(), 1);
        }
        QVERIFY(failed[0][0].value<Error>().text().contains("File too large"));
        QCOMPARE(storedTitles(), "old");
        QVERIFY(shelf.unsaved() == shelf.own());
        shelf.save([] {});
        waitUntilSaved(shelf);
        QCOMPARE(storedTitles(), "new");
    }

    void twoWindowsKeepEachOthersDesigns()
    {
        DesignShelf first;
        first.add(titled("shared"));
        waitUntilSaved(first);
        const Design shared = first.current();
        DesignShelf second;
        QTRY_COMPARE(second.own().size(), 1);
        first.change(titled("edit A"), DesignShelf::Change::Title);
        first.add(titled("new"));
        second.add(titled("new"));
        waitUntilSaved(first);
        waitUntilSaved(second);
        const DesignShelf third;
        QTRY_COMPARE(third.own().value(2).ownTitle, "new 2");
        second.remove();
        second.choose(shared);
        second.change(titled("edit B"), DesignShelf::Change::Title);
        waitUntilSaved(second);
        QCOMPARE(storedTitles(), "edit A, edit B, new");
        first.choose(shared);
        first.remove();
        waitUntilSaved(first);
        QCOMPARE(storedTitles(), "edit A, edit B, new");
    }
};

RETRYLAB_TEST(TestSettings)
#include "tst_settings.moc"
