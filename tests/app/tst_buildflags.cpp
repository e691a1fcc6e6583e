#include "support/terminal.h"
#include "support/testprogram.h"
#include "support/tools.h"

#include <QFile>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QTemporaryDir>

using namespace retrylab;

/// Optimisation levels come from a preset, from CMake or from the packager, never from the project's CMakeLists.txt.
class TestBuildFlags : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void levels_data()
    {
        QTest::addColumn<QStringList>("arguments");
        QTest::addColumn<QStringList>("levels"); // Of the command line, the core and a hot source.
        Sample sample = Sample::of({"plain Release"});
        sample.newRow("plain Release") << QStringList{"-DCMAKE_BUILD_TYPE=Release"} << QStringList{"-O3", "-O3", "-O3"};
        sample.newRow("packager") << QStringList{"-DCMAKE_BUILD_TYPE=None", "-DCMAKE_CXX_FLAGS=-Os"}
                                  << QStringList{"-Os", "-Os", "-Os"};
        sample.newRow("release preset") << QStringList{"--preset=release"} << QStringList{"-Og", "-O1", "-O2"};
    }
    SLOW EXHAUSTIVE void levels()
    {
        QFETCH(const QStringList, arguments);
        QFETCH(const QStringList, levels);
        const QTemporaryDir build;
        const Ended cmake = runProgram(RETRYLAB_CMAKE,
                                       arguments + QStringList{"-S", RETRYLAB_SOURCE_DIR, "-B", build.path(), "-GNinja",
                                                               "-DRETRYLAB_TESTS=OFF", "-DCMAKE_UNITY_BUILD=OFF",
                                                               QString("-DFETCHCONTENT_SOURCE_DIR_MD4C=") + RETRYLAB_MD4C_DIR,
                                                               QString("-DQt6_DIR=") + RETRYLAB_QT_DIR});
        QVERIFY2(cmake.code == 0, qPrintable(cmake.err));
        QFile commands(build.filePath("compile_commands.json"));
        QVERIFY(commands.open(QIODevice::ReadOnly));
        const QRegularExpression lastLevel(R"(.* (-O\w*) )");
        QHash<QString, QString> levelOf;
        for (const auto &entry : QJsonDocument::fromJson(commands.readAll()).array())
            levelOf[entry[u"file"].toString()] = lastLevel.match(entry[u"command"].toString()).captured(1);
        QStringList found;
        for (const char *source : {"/app/cli/main.cpp", "/app/simulation/engine/run.cpp", "/ui/views/tables/rowsmodel.cpp"})
            found << levelOf.value(QString(RETRYLAB_SOURCE_DIR) + source);
        QCOMPARE(found, levels);
        for (const auto &[source, level] : levelOf.asKeyValueRange())
            QVERIFY2(levels.contains(level) || source.endsWith("/md4c.c"), qPrintable(source + u' ' + level));
    }

    /// Linking a static SQLite gives the app and Qt's driver a copy each, as Qt's default build does.
    SLOW void rejectsADriverWithItsOwnSqlite()
    {
        const QString archive = QFileInfo(RETRYLAB_SQLITE_LIBRARY).path() + "/libsqlite3.a";
        SKIP_WITHOUT_STATIC_SQLITE();
        const QTemporaryDir build;
        const Ended cmake = runProgram(RETRYLAB_CMAKE, {"-S", RETRYLAB_SOURCE_DIR, "-B", build.path(), "-GNinja",
                                                        "-DSQLite3_LIBRARY=" + archive, QString("-DQt6_DIR=") + RETRYLAB_QT_DIR});
        QVERIFY2(cmake.code != 0 && cmake.err.contains("-system-sqlite") && cmake.err.contains("RETRYLAB_CONDA=1"),
                 qPrintable(cmake.err));
    }
};

RETRYLAB_TEST(TestBuildFlags)
#include "tst_buildflags.moc"
