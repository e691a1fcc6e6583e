#include "classroom/grading/buildstep.h"
#include "handlers/tracing/programlaunch.h"
#include "support/files/ownfolder.h"
#include "support/classfolder.h"
#include "support/ordinaryuser.h"
#include "support/platform/startfailure.h"
#include "support/terminal.h"
#include "support/testprogram.h"
#include "support/tools.h"

#include <QTemporaryDir>

#include <functional>
#include <sys/resource.h>

using namespace retrylab;

/// A process that the machine cannot start is an error, never a fault of the program or a missing interpreter.
class TestStartFailures : public QObject
{
    Q_OBJECT

    /// Returns whether the result is the right one.
    using Attempt = std::function<Result<bool>()>;

    static constexpr auto kOpenToAll = QFile::Permissions::fromInt(0x7755); ///< For an OrdinaryUser.

    std::optional<QTemporaryDir> m_folder;

    QString writeScript(const QString &name, const QByteArray &text) const
    {
        writeClassFolder(m_folder->path(), {{name.toUtf8(), text}});
        QFile::setPermissions(m_folder->filePath(name), kOpenToAll);
        return m_folder->filePath(name);
    }
    static Result<bool> underLimit(decltype(RLIMIT_AS) resource, rlim_t value, const Attempt &attempt)
    {
        rlimit old{};
        getrlimit(resource, &old);
        const rlimit lowered{value, old.rlim_max};
        // Qt warns about some pipes that it cannot create.
        const QtMessageHandler handler = qInstallMessageHandler([](QtMsgType, const QMessageLogContext &, const QString &) {});
        setrlimit(resource, &lowered);
        Result<bool> result = attempt();
        setrlimit(resource, &old);
        qInstallMessageHandler(handler);
        return result;
    }
    static QString textOf(const Result<bool> &result)
    {
        if (!result)
            return result.error().text();
        return *result ? "right" : "wrong";
    }
    static Attempt tracing(TracerKind tracer)
    {
        return [tracer]() -> Result<bool> {
            const auto end = runTraced({.tracer = tracer, .argv = {"/bin/echo", "hello"}, .folder = "/nonexistent"});
            return end ? Result<bool>(end->output == "hello\n") : end.error();
        };
    }
    Attempt attemptNamed(const QString &name) const
    {
        if (name == "traced" || name == "untraced")
            return tracing(name == "traced" ? TracerKind::Seccomp : TracerKind::None);
        if (name == "build") {
            return []() -> Result<bool> {
                const auto built = runBuild({{"/bin/true"}}, waitLimitMs(), {});
                return built ? Result<bool>(built->status == BuildResult::Status::Succeeded) : built.error();
            };
        }
        const bool isNode = name == "Node";
        const QString program = isNode ? writeScript("node", "#!/bin/sh\necho /bin/true") : testPython();
        return [program, isNode]() -> Result<bool> {
            const auto launch = ProgramLaunch::prepare({{program, "mine"}});
            if (!launch)
                return launch.error();
            return isNode ? launch->commandFor(TracerKind::None, {}).argv.constFirst() == "/bin/true"
                          : launch->python().has_value();
        };
    }

private Q_SLOTS:
    void init()
    {
        m_folder.emplace();
        QVERIFY(QFile::setPermissions(m_folder->path(), kOpenToAll));
    }

    void limitsAreNamed_data()
    {
        QTest::addColumn<QString>("name");
        for (const char *name : {"Python", "Node", "build", "traced", "untraced"})
            QTest::newRow(name) << name;
    }
    void limitsAreNamed()
    {
        QFETCH(QString, name);
        const Attempt attempt = attemptNamed(name);
        QCOMPARE(textOf(attempt()), "right");
        QString outcome;
        for (rlim_t descriptors = 3; outcome != "right"; ++descriptors) { // Each descriptor is the one too many in turn.
            const Result<bool> result = underLimit(RLIMIT_NOFILE, descriptors, attempt);
            outcome = textOf(result);
            QVERIFY2(result ? *result : isMachineStartFailure(result.error()) && outcome.contains("Too many open files"),
                     qPrintable(QString("%1 descriptors: %2").arg(descriptors).arg(outcome)));
            QVERIFY(descriptors < 100);
        }
        {
            const OrdinaryUser user; // The limit does not apply to root.
            outcome = textOf(underLimit(RLIMIT_NPROC, 0, attempt));
        }
        QVERIFY2(outcome.contains("too many processes"), qPrintable(outcome));
        QCOMPARE(textOf(attempt()), "right");
    }

    void aSelfTestThatCannotWriteDoesNotBlamePython()
    {
        auto launch = ProgramLaunch::prepare({{testPython(), writeScript("mine.py", "")}});
        QVERIFY(launch);
        QVERIFY(createOwnFolder(m_folder->filePath("own")));
        const QString runner = m_folder->filePath("own/runner");
        const auto variables = withVariables({{"PYTHONPATH", m_folder->path()}});
        writeScript("sitecustomize.py", "import os\n"
                                        "def full(*_): raise OSError(28, os.strerror(28))\n"
                                        "os.dup = full\n");
        const auto failed = launch->installRunner(runner, {});
        QVERIFY(!failed);
        QVERIFY2(failed.error().code != ErrorCode::CannotHold && failed.error().text().contains("No space left on device"),
                 qPrintable(failed.error().text()));
        writeScript("sitecustomize.py", "");
        QVERIFY(launch->installRunner(runner, {}));
    }

    void aMissingThreadDoesNotBlamePython()
    {
        auto launch = ProgramLaunch::prepare({{testPython(), writeScript("mine.py", "")}});
        QVERIFY(launch);
        const auto variables = withVariables({{"PYTHONPATH", m_folder->path()}});
        writeScript("sitecustomize.py", "import _thread\n"
                                        "def refuse(*_): raise RuntimeError(\"can't start new thread\")\n"
                                        "_thread.start_new_thread = refuse\n");
        const auto failed = launch->installRunner(m_folder->filePath("runner"), {});
        QVERIFY(!failed && isMachineStartFailure(failed.error()));
    }

    void aBuildIsGradedOnlyIfTheMachineWorked_data()
    {
        QTest::addColumn<QByteArray>("message");
        QTest::addColumn<int>("exitCode");
        QTest::newRow("shell") << QByteArray("sh: 1: Cannot fork") << 3;
        QTest::newRow("compiler") << QByteArray("cc: cannot execute cc1: vfork: Resource temporarily unavailable") << 3;
        QTest::newRow("quoted source") << QByteArray("  7 | puts(\"malloc: Cannot allocate memory\")") << 0;
    }
    void aBuildIsGradedOnlyIfTheMachineWorked()
    {
        QFETCH(QByteArray, message);
        QFETCH(int, exitCode);
        writeScript("class/ada.py", "print()\n");
        const QString build = writeScript("build", "echo '" + message + "' >&2; exit 2"); // It needs no #! line.
        const Ended ended = retrylabRun({"grade", m_folder->filePath("class"), "--build", build, "--command",
                                         testPython() + " {}", "-o", m_folder->filePath("pages")});
        QVERIFY2(ended.code == exitCode, qPrintable(ended.out + ended.err));
        QCOMPARE(ended.out.contains("The build failed"), exitCode == 0);
    }
};

RETRYLAB_TEST(TestStartFailures)
#include "tst_startfailures.moc"
