#include "support/labtest.h"
#include "support/platform/nativepath.h"

#include <QDir>

using namespace retrylab;

/// Lab files wherever people put them, as each system names and guards them.
class TestPaths : public QObject
{
    Q_OBJECT
    const QTemporaryDir m_places;
    std::unique_ptr<QTemporaryDir> m_folder;
    QString at(const QString &name) const { return m_folder->filePath(name); }

    /// A kill before the COMMIT, whose journal is left beside the file, and the retry.
    static void runOn(const QString &file)
    {
        QVERIFY2(QDir().mkpath(QFileInfo(file).path()), qPrintable(file));
        const auto made = LabFile::create(file);
        QVERIFY2(made, made ? "" : qPrintable(made.error().text()));
        WorkerPool pool(WorkerPool::defaultProgram(), 1, true);
        Experiment experiment = LabTest::experiment(u"one-commit", QStringLiteral("before-commit"));
        experiment.policy.timeoutMs = 10'000;
        Run run(experiment, file, pool);
        run.start();
        LabTest::settle(run);
        for (const Event &event : run.timeline().events())
            QVERIFY2(!event.error, event.error ? qPrintable(event.error->text()) : "");
        const Outcome outcome = outcomeOf(run.timeline().latest());
        QCOMPARE(outcome.afterKill, (Counts{0, 0}));
        QCOMPARE(outcome.afterRetry, (Counts{1, 1}));
    }

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        QVERIFY(m_folder->isValid());
    }

    void anyFolder_data()
    {
        QTest::addColumn<QString>("file");
        const QString deep = QString("a folder in a folder/").repeated(15) + "lab.sqlite"; // Windows itself takes 260 characters.
        const QString folder = m_places.path();
        QTest::newRow("Korean, spaces and signs") << folder + "/책 상/100% #1 & (복사본); it's/lab.sqlite";
        QTest::newRow("deep") << folder + '/' + deep;
        QTest::newRow("too long with its journal alone") << folder + '/' + QString(247 - folder.size(), u'x') + "/lab.db";
#ifdef Q_OS_WIN
        QTest::newRow("backslashes") << QDir::toNativeSeparators(folder + "/sub/lab.sqlite");
        const QString share = "//localhost/C$" + folder.mid(2);
        if (QDir("//localhost/C$").exists()) { // For administrators.
            QTest::newRow("share") << share + "/lab.sqlite";
            QTest::newRow("deep in a share") << share + "/share/" + deep;
        }
#endif
    }
    void anyFolder()
    {
        QFETCH(QString, file);
        runOn(file);
    }

    /// Another program may move it while it is open, or may not: the lab knows which.
    void renamedUnderTheApp()
    {
        const QString path = at("lab.sqlite");
        QVERIFY(LabFile::create(path));
        const auto file = LabFile::open(path, {});
        QVERIFY(file);
        const bool isMoved = QFile::rename(path, at("lab (1).sqlite"));
        const auto version = (*file)->dataVersion();
        QCOMPARE(bool(version), !isMoved);
        if (isMoved)
            QCOMPARE(version.error().code, ErrorCode::FileMissing);
    }

    void sameNameInCapitals()
    {
        QVERIFY(LabFile::create(at("lab.sqlite")));
        const bool isSame = QFile::exists(at("LAB.SQLITE"));
        QCOMPARE(bool(LabFile::create(at("LAB.SQLITE"))), !isSame);
        QVERIFY(LabFile::inspect(at("LAB.SQLITE")));
    }

    void formsOfPaths()
    {
#ifdef Q_OS_WIN
        const QString name(300, u'x');
        QCOMPARE(nativePath("C:/a/../b"), R"(C:\b)");
        QCOMPARE(nativePath("//server/share/b"), R"(\\server\share\b)");
        QCOMPARE(nativePath("C:/" + name), R"(\\?\C:\)" + name);
        QCOMPARE(nativePath("//server/share/" + name), R"(\\?\UNC\server\share\)" + name);
#else
        QCOMPARE(nativePath("a/../b"), "a/../b");
#endif
    }

    /// On Windows they are devices, in any folder and with any suffix.
    void reservedNames_data()
    {
        QTest::addColumn<QString>("name");
        for (const char *name : {"con", "nul", "NUL.sqlite", "aux.sqlite", "com1", "lpt1.sqlite"})
            QTest::newRow(name) << name;
    }
    void reservedNames()
    {
        QFETCH(QString, name);
        const auto made = LabFile::create(at(name));
        if (!made)
            QVERIFY2(made.error().text().contains(name), qPrintable(made.error().text()));
        QCOMPARE(bool(LabFile::inspect(at(name))), bool(made));
        QCOMPARE(QDir(m_folder->path()).entryList(QDir::Files).size(), made ? 1 : 0);
    }

    /// One that not even root can write to.
    void folderThatIsOnlyRead()
    {
#ifdef Q_OS_WIN
        const QString folder = "Z:/sys"; // As Wine calls it.
#elif defined(Q_OS_DARWIN)
        const QString folder = "/System";
#else
        const QString folder = "/sys";
#endif
        QVERIFY(QDir(folder).exists());
        const auto made = LabFile::create(folder + "/lab.sqlite");
        QVERIFY(!made);
        QCOMPARE(made.error().code, ErrorCode::CannotCreate);
        QVERIFY2(made.error().text().contains("lab.sqlite"), qPrintable(made.error().text()));
    }

    void fileThatIsOnlyRead()
    {
        const QString path = at("lab.sqlite");
        QVERIFY(LabFile::create(path));
        QVERIFY(QFile::setPermissions(path, QFile::ReadOwner | QFile::ReadUser));
        const bool mayWrite = QFileInfo(path).isWritable(); // As root.
        const auto file = LabFile::open(path, {});
        QVERIFY(QFile::setPermissions(path, QFile::ReadOwner | QFile::WriteOwner | QFile::ReadUser | QFile::WriteUser));
        QCOMPARE(bool(file), mayWrite);
        if (!file)
            QCOMPARE(file.error().code, ErrorCode::FileNotWritable);
    }
};

RETRYLAB_TEST(TestPaths)
#include "tst_paths.moc"
