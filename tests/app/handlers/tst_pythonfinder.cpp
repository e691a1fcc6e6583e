#include "handlers/tracing/programcommand.h"
#include "handlers/tracing/programlaunch.h"
#include "handlers/tracing/pythonfinder.h"
#include "handlers/tracing/pythonlocations.h"
#include "support/classfolder.h"
#include "support/files/atomicwrite.h"
#include "support/terminal.h"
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
            !QFile::setPermissions(path, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner))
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

    void includedPythonIsUsedWithoutAnother()
    {
        const QString program = m_home->filePath("retrylab"), started = m_home->filePath("started");
        QVERIFY(QFile::copy(QCoreApplication::applicationDirPath() + "/retrylab", program));
        const QString script = "echo %1 >" + started + "; exec " + testPython() + " \"$@\"";
        const QString handler = install("mine.py", "print('NEW 1')");
        const auto variables = emptyComputer();
        if (const QStringList installed = pythonLocations({}); !installed.isEmpty()) // Such as /opt/conda.
            QSKIP("this computer has a Python that cannot be hidden");
        const auto pythonUsed = [&] {
            const Ended ended = runProgram(program, {"attack", "--program", "python3 " + handler});
            return ended.code == 2 ? ended.err.simplified() : QString::fromUtf8(bytesOfFile(started).trimmed());
        };
        QVERIFY(pythonUsed().contains("Python 3 was not found"));
        install("python/bin/python3", "exit 1");
        QVERIFY(pythonUsed().contains("The included Python does not start"));
        install("python/bin/python3", script.arg("included"));
        {
            const auto stale = withVariables({{"PYTHONHOME", m_home->filePath("removed")}});
            QCOMPARE(pythonUsed(), "included");
        }
        install("miniforge3/bin/python3", script.arg("own"));
        QCOMPARE(pythonUsed(), "own");
    }

    void aStalePythonHomeIsNamed()
    {
        install("path/python3", "exec " + testPython() + " \"$@\"");
        const QString handler = install("mine.py", "print('NEW 1')"), removed = m_home->filePath("removed");
        const auto variables = emptyComputer();
        const auto stale = withVariables({{"PYTHONHOME", removed}});
        for (const QString &interpreter : {QString("python3"), testPython()}) {
            const Ended ended = retrylabRun({"attack", "--program", interpreter + ' ' + handler});
            QVERIFY2(ended.code == 3 && ended.err.contains("PYTHONHOME is set to “" + removed), qPrintable(ended.err));
        }
    }

    void aPythonThatFailsSaysWhy_data()
    {
        QTest::addColumn<QString>("script");
        QTest::addColumn<QString>("cause");
        QTest::newRow("library") << "echo 'error while loading shared libraries: libpython3.so' >&2; exit 127"
                                 << "libpython3.so";
        QTest::newRow("module") << "echo Traceback >&2; echo \"ModuleNotFoundError: No module named '_sqlite3'\" >&2; exit 1"
                                << "No module named '_sqlite3'";
        QTest::newRow("silent") << "exit 5"
                                << "exit code 5";
        QTest::newRow("killed") << "kill -9 $$"
                                << "signal 9";
    }
    void aPythonThatFailsSaysWhy()
    {
        QFETCH(QString, script);
        QFETCH(QString, cause);
        const QString python = install("python3.12", script);
        const auto variables = withVariables({{"PYTHONHOME", m_home->path()}}); // Set, but not the cause.
        const auto launch = ProgramLaunch::prepare({{python, "mine.py"}});
        QVERIFY(!launch);
        QVERIFY2(launch.error().text().startsWith(python) && launch.error().text().contains(cause),
                 qPrintable(launch.error().text()));
    }

    void aShimThatCannotForkSelectsNoOtherPython()
    {
        const auto variables = emptyComputer();
        install("miniforge3/bin/python3", "exec " + testPython() + " \"$@\"");
        install("path/python3", "echo 'sh: 1: Cannot fork' >&2; exit 2");
        const auto python = findPython();
        QVERIFY(!python && python.error().text().contains("Cannot fork"));
        install("path/python3", "exit 2");
        QVERIFY(findPython());
    }

    /// As in python.org's embeddable zip: a ._pth file fixes the module path, the library's bytecode has relative file names,
    /// and the native modules are not in their usual folder.
    void embeddablePythonRunsAnAssignment()
    {
        const QString python = m_home->filePath("python3");
        QVERIFY(QFile::link(testPython(), python));
        const QString setUp = R"(
import contextlib, os, py_compile, sys, zipfile
py_compile.compile(contextlib.__file__, sys.argv[1] + ".pyc", dfile="contextlib.py")
with zipfile.ZipFile(sys.argv[1] + ".zip", "w") as library:
    library.write(sys.argv[1] + ".pyc", "contextlib.pyc")
    library.writestr("only_in_zip.py", "")
os.symlink(next(path for path in sys.path if path.endswith("lib-dynload")), sys.argv[1] + "-modules")
with open(sys.argv[1] + "._pth", "w") as paths:
    print(sys.argv[1] + ".zip", sys.argv[1] + "-modules", *filter(None, sys.path), sep="\n", file=paths))";
        QCOMPARE(runProgram(testPython(), {"-c", setUp, python}).code, 0);
        install("work/sibling.py");
        const QString client = install("work/client.py", "import contextlib, decimal, only_in_zip, sibling, services\n"
                                                         "def send(scope, payload):\n"
                                                         "    with contextlib.closing(None):\n"
                                                         "        pass\n");
        const auto variables = withVariables({{"PATH", m_home->path()}, {"VIRTUAL_ENV", ""}});
        const Ended ended = retrylabRun({"test", client});
        const QString report = ended.out + ended.err;
        QVERIFY2(report.contains("has no attribute 'close'") && report.contains("client.py:4"), qPrintable(report));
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
