#include "model/design/designfile.h"
#include "model/experiment/savedexperiment.h"
#include "support/files/atomicwrite.h"
#include "support/files/initext.h"
#include "ui/window/windowtest.h"
#include "window/messagebar.h"

#include <QJsonDocument>
#include <QRandomGenerator>
#include <QScopeGuard>
#include <QSignalSpy>
#include <QStringEncoder>

#include <csignal>
#include <sys/resource.h>

using namespace retrylab;

/// The settings file and the designs stored in it.
class TestSettings : public QObject, private WindowTest
{
    Q_OBJECT

    QRandomGenerator m_random;
    int m_copies = 0;

    static QByteArray bytesOf(const QString &path = QSettings().fileName())
    {
        QFile stored(path);
        return stored.open(QIODevice::ReadOnly) ? stored.readAll() : QByteArray();
    }
    /// Uses a new folder, so that nothing comes from the cache of QSettings.
    void restartWith(const QByteArray &bytes)
    {
        const QString folder = m_folder->filePath(QString::number(++m_copies));
        QVERIFY(QDir().mkpath(folder + "/retrylab-test"));
        QVERIFY(writeWhole(folder + "/retrylab-test/retrylab-test.ini", bytes));
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, folder);
    }
    static Design titled(const QString &title)
    {
        Design design = *findDesign(u"one-commit");
        design.ownTitle = title;
        return design;
    }
    static QByteArray sampleFile()
    {
        return formatIni({{"learner", "Ada"},
                          {"speed", 2},
                          {"designs/own-1", QString::fromUtf8(writeDesign(titled("A")))},
                          {"designs/own-2", QString::fromUtf8(writeDesign(titled("B")))}})
            .toUtf8();
    }
    static QStringList storedTitles()
    {
        const DesignShelf shelf;
        QStringList titles;
        for (const Design &design : shelf.own())
            titles << design.ownTitle;
        titles.sort();
        return titles;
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
    QVariant value()
    {
        switch (m_random.bounded(4)) {
        case 0: return text();
        case 1: return text().toUtf8();
        case 2: return QStringList{text(), text(), text()}.first(m_random.bounded(4));
        default: return flag() ? QVariant(flag()) : QVariant(number(-1, 250));
        }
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

    /// Earlier releases use Qt's reader and writer, so each side must read what either wrote.
    void everyValueTypeRoundTrips()
    {
        QVariantMap values;
        QSettings ours, qt(m_folder->filePath("qt.ini"), QSettings::IniFormat);
        for (int i = 0; i < 3000; ++i) {
            const QString key = QString(flag() ? "someKey%1" : "section/key-%1").arg(i);
            values[key] = value();
            ours.setValue(key, values[key]);
            qt.setValue(key, values[key]);
        }
        ours.sync();
        qt.sync();
        for (const QString &written : {ours.fileName(), qt.fileName()}) {
            for (const QSettings::Format reader : {QSettings::defaultFormat(), QSettings::IniFormat}) {
                const QString copy = m_folder->filePath(QString::number(++m_copies));
                QVERIFY(QFile::copy(written, copy));
                const QSettings read(copy, reader);
                for (auto expected = values.cbegin(); expected != values.cend(); ++expected) {
                    QVariant actual = read.value(expected.key());
                    actual.convert(expected->metaType());
                    QCOMPARE(actual, *expected);
                }
            }
        }
    }

    void everyExperimentFieldRoundTrips()
    {
        for (int i = 0; i < 300; ++i) {
            const Experiment saved = experiment();
            const QByteArray json = QJsonDocument(savedExperiment(saved)).toJson(QJsonDocument::Compact);
            const QByteArray read = parseIni(formatIni({{"experiment", json}})).value("experiment").toByteArray();
            QVERIFY2(experimentFromSaved(QJsonDocument::fromJson(read).object(), ExperimentModel::defaults()) == saved,
                     json.constData());
        }
    }

    /// Including unfinished designs that cannot run.
    void everyDesignRoundTrips()
    {
        QList<Design> designs;
        DesignStore store;
        for (int i = 0; i < 200; ++i) {
            Design design = ownDesign(QString("설계 \"%1\"; a\\b").arg(i));
            design.id = store.newId();
            design.recordKey = flag();
            QList<Step> steps;
            for (int count = number(0, 12); count > 0; --count)
                steps << pick(stepsToBuildFrom());
            if (flag())
                design.setSteps(steps);
            designs << design;
        }
        QVERIFY(store.update({}, designs));
        restartWith(bytesOf());
        const DesignShelf shelf;
        QCOMPARE(shelf.loadProblem(), "");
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
            restartWith(formatIni(values).toUtf8());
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
        const QString released = RETRYLAB_SOURCE_DIR "/tests/data/settings-release.conf";
        restartWith(bytesOf(released));
        QSettings().setValue("rewritten", true);
        restartWith(bytesOf());
        const QSettings original(released, QSettings::IniFormat);
        for (const QString &key : original.allKeys())
            QCOMPARE(QSettings().value(key), original.value(key));
        const DesignShelf shelf;
        QCOMPARE(shelf.own().size(), 1);
        QVERIFY(shelf.own().constFirst().anyPayload);
        openWindow({1366, 768});
        QCOMPARE(warning(), "");
    }

    void otherEncodingsAreRead()
    {
        const QString ini = "[General]\r\nlearner=김한\r\n";
        QList<QByteArray> files{"[General]\r\nlearner=\xb1\xe8\xc7\xd1\r\n"}; // CP949
        for (const auto encoding : {QStringEncoder::Utf8, QStringEncoder::Utf16LE, QStringEncoder::Utf16BE})
            files << QByteArray(QStringEncoder(encoding, QStringEncoder::Flag::WriteBom).encode(ini));
        for (const QByteArray &bytes : files) {
            restartWith(bytes);
            QSettings().setValue("speed", 1);
            QCOMPARE(bytesOf(), "[General]\nlearner=김한\nspeed=1\n");
        }
    }

    void unreadableFileIsReportedAndKept()
    {
        const QByteArray bytes(maxSettingsBytes + 1, 'x');
        restartWith(bytes);
        openWindow({1024, 768});
        QVERIFY(warning().contains(QSettings().fileName()) && warning().contains("1 MiB"));
        QTimer::singleShot(0, this, [this] { answer("Quit without saving"); });
        QVERIFY(m_window->close());
        QCOMPARE(bytesOf(), bytes);
    }

    void damageCostsOnlyWhatWasDamaged_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("kept");
        QTest::addColumn<QString>("report");
        const QByteArray good = sampleFile();
        const auto with = [&good](const QByteArray &old, const QByteArray &other) {
            return QByteArray(good).replace(good.indexOf(old), old.size(), other);
        };
        QTest::newRow("bad byte") << with("Ada", "Ren\xe9") << "A B speed"
                                  << "defaults: learner.";
        QTest::newRow("wrong type") << with("speed=2", "speed=fast") << "A B learner"
                                    << "defaults: speed.";
        QTest::newRow("line break") << with("Ada\n", QByteArray("Ada\0", 4)) << "A B speed"
                                    << "defaults: learner.";
        QTest::newRow("bad step") << with("commit", "comet") << "B learner speed"
                                  << "Lost designs: A.";
        QTest::newRow("bad field") << with("true", "1") << "B learner speed"
                                   << "Lost designs: A.";
        QTest::newRow("zeros") << with("commit", QByteArray(6, '\0')) << "B learner speed"
                               << "Lost designs: A.";
        QTest::newRow("bad header") << with("[designs]", "[des\xffgns]") << "A B learner speed"
                                    << "were damaged";
        QTest::newRow("misspelt header") << with("[designs]", "[dosigns]") << "A B learner speed"
                                         << "Nothing was lost.";
        QTest::newRow("cut off") << good.chopped(60) << "A learner speed"
                                 << "Lost designs: ";
        QTest::newRow("empty") << QByteArray() << ""
                               << "unreadable part are lost";
    }
    void damageCostsOnlyWhatWasDamaged()
    {
        QFETCH(QByteArray, bytes);
        QFETCH(QString, kept);
        QFETCH(QString, report);
        restartWith(bytes);
        QVERIFY(repairSettings());
        QString text = takeSettingsDamage().value_or(Error()).text();
        QVERIFY2(text.contains(report) && text.contains("retrylab-test-damaged-1.ini"), qPrintable(text));
        QCOMPARE((storedTitles() + QSettings().childKeys()).join(' '), kept);
        QCOMPARE(bytesOf(QSettings().fileName().replace(".ini", "-damaged-1.ini")), bytes);
        QVERIFY(repairSettings() && !takeSettingsDamage());

        restartWith(sampleFile());
        QVERIFY(repairSettings()); // Makes the last good copy.
        QSettings open;
        QVERIFY(writeWhole(open.fileName(), bytes));
        open.setValue("page", 1);
        open.sync();
        QCOMPARE(bytesOf(open.fileName()), bytes);
        QVERIFY(flushSettings());
        QCOMPARE(bytesOf(), sampleFile().replace("speed", "page=1\nspeed"));
        text = takeSettingsDamage().value_or(Error()).text();
        QVERIFY2(text.contains("Nothing was lost."), qPrintable(text));
    }

    /// With a last good copy nothing is lost. Without one, every line that the damage does not touch survives.
    void randomDamage()
    {
        const QByteArray good = bytesOf(RETRYLAB_SOURCE_DIR "/tests/data/settings-release.conf");
        const QVariantMap values = parseIni(QString::fromUtf8(good));
        for (int i = 0; i < 300; ++i) {
            const int at = m_random.bounded(int(good.size()) - 1), kind = m_random.bounded(3);
            const int length = kind == 0 ? int(good.size()) - at : std::min(flag() ? 1 : number(2, 300), int(good.size()) - at);
            const QByteArray bytes = QByteArray(good).replace(at, length,
                                                              QByteArray(kind == 0 ? 0 : length, kind == 1 ? '\xff' : '\0'));
            const QByteArray where = QByteArray::number(at) + '+' + QByteArray::number(length);
            const RecoveredSettings complete = recoverSettings(bytes, good, &DesignStore::isIntact);
            QVERIFY2(complete.isDamaged && complete.values == values, where);
            QVERIFY2(complete.lostKeys.isEmpty() && complete.lostDesigns.isEmpty() && !complete.mayHaveLostMore, where);
            const RecoveredSettings partial = recoverSettings(bytes, std::nullopt, &DesignStore::isIntact);
            for (const QString &key : values.keys()) {
                const qsizetype start = good.indexOf('\n' + key.section('/', -1).toUtf8() + '=') + 1;
                if (at + length <= start || at > good.indexOf('\n', start))
                    QVERIFY2(partial.values.value(key) == values[key], where + ' ' + key.toUtf8());
            }
        }
    }

    /// As in the Windows registry.
    void nativeStoreHasALastGoodCopy()
    {
        const auto restore = qScopeGuard([format = QSettings::defaultFormat()] { QSettings::setDefaultFormat(format); });
        qputenv("XDG_DATA_HOME", m_folder->path().toUtf8());
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_folder->path());
        QSettings::setDefaultFormat(QSettings::NativeFormat);
        DesignShelf shelf;
        shelf.add(titled("deleted"));
        shelf.remove();
        shelf.add(titled("kept"));
        QVERIFY(!takeSettingsDamage());
        QSettings().setValue("designs/" + shelf.current().id, "{");
        QVERIFY(repairSettings() && takeSettingsDamage());
        QCOMPARE(storedTitles(), QStringList{"kept"});
    }

    void nothingTooLargeToReadIsWritten()
    {
        const QByteArray before = bytesOf();
        QSettings settings;
        settings.setValue("learner", QString(maxSettingsBytes, 'x'));
        const auto saved = flushSettings();
        QVERIFY(!saved && saved.error().text().contains("limit of 1 MiB"));
        QCOMPARE(bytesOf(), before);
    }

    void newerDesignIsKeptAndDamageIsReportedToo()
    {
        const QByteArray newer = "own-1={\\\"format\\\": \\\"retrylab-design\\\"\\, \\\"version\\\": 99}";
        restartWith("[General]\nfuture=1\n[designs]\n" + newer + "\nown-2={broken\n");
        openWindow({1024, 768});
        QVERIFY(warning().contains("own-1: The file was created by a newer") && warning().contains("Lost designs: own-2."));
        QVERIFY(m_window->close());
        QVERIFY(bytesOf().contains("99}") && bytesOf().contains("future=1"));
    }

    void fullDiskKeepsTheOldFile()
    {
        DesignShelf shelf;
        shelf.add(titled("old"));
        openWindow({1024, 768});
        const QByteArray before = bytesOf();
        const QSignalSpy failed(&shelf, &DesignShelf::failed);
        bool closed = true;
        {
            std::signal(SIGXFSZ, SIG_IGN);
            rlimit usual{};
            getrlimit(RLIMIT_FSIZE, &usual);
            const auto restore = qScopeGuard([&usual] { setrlimit(RLIMIT_FSIZE, &usual); });
            const rlimit full{rlim_t(before.size()), usual.rlim_max}; // Enough for the lock file and a partial write.
            setrlimit(RLIMIT_FSIZE, &full);
            shelf.add(titled("new"));
            QTimer::singleShot(0, this, [this] { answer("Cancel"); });
            closed = m_window->close();
            QCOMPARE(bytesOf(), before);
        }
        QVERIFY(!closed);
        QCOMPARE(failed.size(), 1);
        QVERIFY(failed[0][0].value<Error>().text().contains("File too large"));
        QVERIFY(m_window->close());
        restartWith(bytesOf());
        QCOMPARE(storedTitles(), (QStringList{"new", "old"}));
    }

    void twoWindowsKeepEachOthersDesigns()
    {
        DesignShelf first;
        first.add(titled("shared"));
        const Design shared = first.current();
        DesignShelf second;
        first.change(titled("edit A"), DesignShelf::Change::Title);
        first.add(titled("new"));
        second.add(titled("new"));
        QCOMPARE(storedTitles(), (QStringList{"edit A", "new", "new 2"}));
        second.remove();
        second.choose(shared);
        second.change(titled("edit B"), DesignShelf::Change::Title);
        QCOMPARE(storedTitles(), (QStringList{"edit A", "edit B", "new"}));
        first.choose(shared);
        first.remove();
        QVERIFY(storedTitles().contains("edit B"));
    }
};

RETRYLAB_TEST(TestSettings)
#include "tst_settings.moc"
