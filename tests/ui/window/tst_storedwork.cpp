#include "handlers/stages/sourcefile.h"
#include "model/design/designfile.h"
#include "pages/designs/designstore.h"
#include "support/files/settingsfile.h"
#include "support/platform/datafolder.h"
#include "support/released/comparison.h"
#include "support/released/releasedfiles.h"
#include "support/storedfiles.h"
#include "support/upgrades/settingsupgrade.h"
#include "ui/window/windowtest.h"
#include "window/files/labfiles.h"
#include "window/recovery/unsavedwork.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>

using namespace retrylab;

/// The released formats that only the window reads. tst_storedformats opens the others.
class TestStoredWork : public QObject, private WindowTest
{
    Q_OBJECT

    const QString m_files = RETRYLAB_SOURCE_DIR "/tests/data/released/files";

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    void recoveryFolders_data() { released::addStoredFileRows(m_files, "Recovery folder"); }
    void recoveryFolders()
    {
        QFETCH(QString, path);
        QFETCH(int, version);
        const RecoveryFolder folder = readRecoveryFolder(released::writableCopy(path, m_folder->filePath("recovery")));
        QVERIFY(folder.errors.isEmpty());
        const UnsavedWork &work = folder.work;
        QCOMPARE(work.lecturePath, "/home/user/week-3.retrylab");
        VERIFY_NONE(released::differences(stored::unpackRuns(stored::read(path + "/lecture.retrylab")),
                                          stored::unpackRuns(writeRuns(work.lecture))));
        VERIFY_NONE(released::differences(released::readObject(path + "/progress.json"),
                                          QJsonDocument::fromJson(work.answers.toJson()).object(), {{"format"}}));
        QCOMPARE(work.designs.size(), 1);
        VERIFY_NONE(released::differences(released::readObject(path + "/design-1.json"),
                                          QJsonDocument::fromJson(writeDesign(work.designs[0])).object(), {{"version"}}));
        QCOMPARE(work.settings, (QVariantMap{{"learner", "김한"}, {"speed", "2"}}));

        QMap<QString, QString> code, expected;
        for (const UnsavedCode &file : work.code)
            code[file.path] = file.text;
        if (version >= 2)
            expected = {{SourceFile::ofCourse().path, "print(\"NEW 1\")\n"},
                        {"/home/user/mine.py", "# 처리기\nprint(\"NEW 2\")\n"}};
        QCOMPARE(code, expected);

        QVERIFY(QDir().mkpath(recoveryRoots().constFirst()));
        released::writableCopy(path, recoveryRoots().constFirst() + "/left");
        QVERIFY(copyOldDesigns());
        const QList<Design> copied = DesignStore(designsFolder()).load().designs;
        QCOMPARE(copied.size(), 1);
        QCOMPARE(writeDesign(copied[0]), writeDesign(work.designs[0]));
    }

    void settings_data() { released::addStoredFileRows(m_files, "Settings"); }
    void settings()
    {
        QFETCH(QString, path);
        const QString folder = m_folder->filePath("released"); // A new folder bypasses the cache of QSettings.
        QVERIFY(QDir().mkpath(folder + "/retrylab-test"));
        released::writableCopy(path, folder + "/retrylab-test/retrylab-test.ini");
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, folder);
        QVERIFY(prepareSettings(areSettingsDamaged(), copyOldDesigns));
        QCOMPARE(stored::read(QSettings().fileName()), stored::read(path));
        QCOMPARE(QSettings().value("learner").toString(), "김한");
        QCOMPARE(QSettings().value("language").toString(), "ko");
        QCOMPARE(QSettings().value("speed").toInt(), 2);
        const QList<Design> designs = DesignStore(designsFolder()).load().designs;
        QCOMPARE(designs.size(), 1);
        QCOMPARE(designs[0].title(), "queue: ack before COMMIT");
        QVERIFY(designs[0].vocabulary == Vocabulary::Queue);

        const auto storedExperiment = [] {
            return QJsonDocument::fromJson(QSettings().value("experiment").toByteArray()).object();
        };
        const QJsonObject before = storedExperiment();
        QCOMPARE(before["clients"].toInt(), 4);
        QVariantMap preferences;
        for (const char *key :
             {"animations", "asksAtDeath", "layout", "presentationTextSize", "recentFiles", "scheme", "speed", "textSize"}) {
            if (QSettings().contains(key))
                preferences[key] = QSettings().value(key);
        }
        MainWindow window(WorkerPool::defaultProgram());
        window.restoreSettings();
        QCOMPARE(window.view().experiment().design.id, "effect-first");
        QCOMPARE(window.view().experiment().clients, 4);
        QVERIFY(window.view().experiment().file.journal == Journal::Wal);
        QCOMPARE(LabFiles::recentLectures(), QSettings().value("recentLectures").toStringList());
        window.show();
        QSettings().clear(); // The window can then save only what it has restored.
        QVERIFY(window.close());
        VERIFY_NONE(released::differences(before, storedExperiment()));
        if (preferences.remove("layout") > 0) {
            QCOMPARE(QSettings().value("layout").toByteArray(),
                     R"({"code":false,"codeLanguage":"javascript","guarantees":false,"more":true,"share":0.4,"storage":true})");
        }
        for (const auto &[key, value] : preferences.asKeyValueRange()) {
            QVariant saved = QSettings().value(key);
            QVERIFY2(saved.convert(value.metaType()) && saved == value, qPrintable(key));
        }
    }
};

RETRYLAB_TEST(TestStoredWork)
#include "tst_storedwork.moc"
