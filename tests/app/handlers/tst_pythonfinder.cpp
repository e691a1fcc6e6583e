#include "handlers/tracing/programcommand.h"
#include "handlers/tracing/programlaunch.h"
#include "handlers/tracing/pythonfinder.h"
#include "handlers/tracing/pythonlocations.h"
#include "support/files/atomicwrite.h"
#include "support/testprogram.h"
#include "support/tools.h"

#include <QDir>
#include <QTemporaryDir>

using namespace retrylab;

class TestPythonFinder : public QObject
{
    Q_OBJECT

    std::optional<QTemporaryDir> m_home;

    QString install(const QString &name, const QString &script = {}) const
    {
        QString path = m_home->filePath(name);
        if (!QDir().mkpath(QFileInfo(path).path()) || !writeWhole(path, "#!/bin/sh\n" + script.toUtf8()) ||
            !QFile::setPermissions(path, QFile::ReadOwner | QFile::ExeOwner))
            qFatal("cannot write %s", qPrintable(path));
        return path;
    }
    [[nodiscard]] auto emptyComputer() const
    {
        return withVariables({{"HOME", m_home->path()},
                              {"PATH", m_home->filePath("path")},
                              {"LOCALAPPDATA", m_home->filePath("Local")},
                              {"APPDATA", m_home->filePath("Roaming")},
                              {"ProgramFiles", m_home->filePath("Program Files")},
                              {"VIRTUAL_ENV", ""},
                              {"CONDA_PREFIX", ""}});
    }

private Q_SLOTS:
    void init() { m_home.emplace(); }

    void listsTheNewestFirst()
    {
        const auto variables = emptyComputer();
        const QStringList onWindows{install("Local/Python/pythoncore-3.15-64/python.exe"),
                                    install("Local/Programs/Python/Python314/python.exe"),
                                    install("Program Files/Python310-32/python.exe"),
                                    install("Local/Programs/Python/Python39/python.exe"),
                                    install("miniforge3/python.exe"),
                                    install("Roaming/uv/python/cpython-3.13.1-windows-x86_64-none/python.exe")};
        QCOMPARE(pythonLocations({}, QOperatingSystemVersion::Windows), onWindows);
        const QStringList elsewhere{install(".local/share/uv/python/cpython-3.12.10-linux-x86_64-gnu/bin/python3"),
                                    install(".pyenv/versions/3.12.9/bin/python3"),
                                    install(".local/share/uv/python/cpython-3.9.20-linux-x86_64-gnu/bin/python3")};
        QCOMPARE(pythonLocations({}).filter(m_home->path()), elsewhere);
    }

    void avoidsApplesStub()
    {
        const QString stub = "/usr/bin/python3";
        QVERIFY(pythonLocations(stub).contains(stub));
        QVERIFY(!pythonLocations(stub, QOperatingSystemVersion::MacOS).contains(stub));
    }

    void launcherSelectsAVersionButInstallsNone()
    {
        const auto variables = emptyComputer();
        const auto installs = withVariables({{"PYLAUNCHER_ALLOW_INSTALL", "1"}});
        install("path/py",
                "[ \"$1 $PYTHON_MANAGER_AUTOMATIC_INSTALL$PYLAUNCHER_ALLOW_INSTALL\" = '-V:3.11 false' ] && shift && exec " +
                    testPython() + " \"$@\"");
        const auto launch = ProgramLaunch::prepare(*ProgramCommand::fromText("py -V:3.11 mine.py"));
        QVERIFY(launch);
        QCOMPARE(launch->commandFor(TracerKind::None, {}).argv, QStringList({testPython(), "mine.py"}));
        QVERIFY(!ProgramLaunch::prepare(*ProgramCommand::fromText("py -V:3.12 mine.py")));
    }

    void aVersionIsNotIgnoredWithoutTheLauncher()
    {
        const auto variables = emptyComputer();
        install("path/python3", "exec " + testPython() + " \"$@\"");
        const auto prepare = [](const QString &version) {
            return ProgramLaunch::prepare(*ProgramCommand::fromText("py -" + version + " mine.py"));
        };
        QVERIFY(prepare(findPython()->version.section(u'.', 0, 1)));
        const auto other = prepare("3.1");
        QVERIFY(!other && other.error().text().contains("no Python 3.1."));
    }

    void theStoresPythonIsTheLastResort()
    {
        const auto variables = emptyComputer();
        const QString store = m_home->filePath("WindowsApps/python");
        QVERIFY(QDir().mkpath(QFileInfo(store).path()) && QFile::link(testPython(), store));
        QCOMPARE(findPython({store})->executable, store);
        install("miniforge3/bin/python3", "exec " + testPython() + " \"$@\"");
        QCOMPARE(findPython({store})->executable, testPython());
    }
};

RETRYLAB_TEST(TestPythonFinder)
#include "tst_pythonfinder.moc"
