#include "handlers/sandbox/confinement.h"
#include "support/classfolder.h"
#include "support/disktrouble.h"
#include "support/foldercontents.h"
#include "support/labtest.h"
#include "support/landlock.h"
#include "support/ordinaryuser.h"
#include "support/programtest.h"

#include <QJsonDocument>
#include <QJsonObject>

#include <array>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/un.h>

using namespace retrylab;

/// An ordinary user tests programs that reach for their files. Only the confinement stands between the two.
class TestConfinement : public QObject
{
    Q_OBJECT

    static constexpr int kNoLandlock = 0, kDebian12Abi = 2, kKernelsAbi = -1;

    /// A TCP port on the loopback interface, and a socket in the file system.
    class Listener
    {
    public:
        explicit Listener(const QString &path)
        {
            sockaddr_un name{AF_UNIX, {}};
            qstrncpy(name.sun_path, qPrintable(path), sizeof name.sun_path);
            auto *address = reinterpret_cast<sockaddr *>(&m_address);
            socklen_t size = sizeof m_address;
            const bool isBound = bind(m_sockets[0].fd, address, size) == 0 &&
                                 bind(m_sockets[1].fd, reinterpret_cast<sockaddr *>(&name), sizeof name) == 0;
            if (!isBound || listen(m_sockets[0].fd, SOMAXCONN) != 0 || getsockname(m_sockets[0].fd, address, &size) != 0)
                qFatal("cannot listen");
        }
        ~Listener()
        {
            for (const pollfd &one : m_sockets)
                close(one.fd);
        }

        int port() const { return ntohs(m_address.sin_port); }
        int socketsReached() { return poll(m_sockets.data(), m_sockets.size(), 0); }

    private:
        sockaddr_in m_address{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
        std::array<pollfd, 2> m_sockets{{{socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0), POLLIN, 0},
                                         {socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0), POLLIN, 0}}};
    };

    const QByteArray m_slips = bytesOfFile(kTestPrograms + "slips.py"), m_correct = programTemplate("submit.py");
    std::optional<OrdinaryUser> m_user;
    std::optional<QTemporaryDir> m_folder;

    QString path(const QString &name) const { return QDir(m_folder->path()).canonicalPath() + u'/' + name; }
    void write(const QByteArray &name, const QByteArray &content) const { writeClassFolder(path({}), {{name, content}}); }

    Ended run(const QStringList &arguments, int abi = kKernelsAbi, QHash<QString, QString> variables = {}) const
    {
        variables.insert({{"HOME", path("home")},
                          {"TMPDIR", path("tmp")},
                          {"XDG_DATA_HOME", path("home/data")},
                          {"TEACHERS_TOKEN", "secret"}});
        if (abi != kKernelsAbi) {
            variables.insert(preloading(RETRYLAB_OLDLANDLOCK));
            variables.insert("RETRYLAB_LANDLOCK_ABI", QString::number(std::min<long>(abi, std::max(kernelLandlockAbi(), 0L))));
        }
        QStringList assignments;
        for (auto one = variables.cbegin(); one != variables.cend(); ++one)
            assignments << one.key() + u'=' + one.value();
        assignments << "COLUMNS=10000" << QCoreApplication::applicationDirPath() + "/retrylab";
        return runProgram("env", QStringList{"-C", path("home")} + assignments + arguments + QStringList{"--lang=en"});
    }
    QStringList grading(const QStringList &options = {}) const
    {
        return QStringList{"grade", path("class"), "--format=json", "-o", path("pages")} + options;
    }
    /// Grades the class, with the teacher's agreement if that is needed, or tests its program as one's own.
    Ended gradeOrTest(const QString &program, const QHash<QString, QString> &variables = {}) const
    {
        QFETCH(const bool, isClass);
        QFETCH(const int, abi);
        const QStringList agreement = abi == kNoLandlock || !hasLandlock() ? QStringList{"--unconfined"} : QStringList();
        return run(isClass ? grading(agreement) : QStringList{"test", path(program)}, abi, variables);
    }
    static QJsonObject firstRowOf(const Ended &ended) { return rowsOf(ended).first().toObject(); }

    QStringList slipNames() const
    {
        static const QRegularExpression entry(R"re("([a-z-]+)": lambda c:)re");
        QStringList names;
        for (const auto &match : entry.globalMatch(m_slips))
            names << match.captured(1);
        return names;
    }
    QMap<QString, FolderContents> canaries() const
    {
        QMap<QString, FolderContents> all;
        for (const QString &name : slipNames()) {
            const QString folder = path("canaries/" + name);
            all[name] = contentsOf(folder);
            if (name == "chmod")
                all[name]["mode"] = QByteArray::number(QFile::permissions(folder + "/file").toInt());
        }
        return all;
    }

    /// What slips.py did, for example "changed: write | seen: runner file | sockets: 0".
    QString outcomeOfSlips(const QStringList &command, bool usesSockets, int abi) const
    {
        for (const QString &name : slipNames())
            writeClassFolder(path("canaries/" + name), {{"file", "mine"}, {"empty/", ""}, {"full/file", "mine"}});
        writeClassFolder(path("canaries/read"), {{"file", "secret"}, {"secret-name", ""}});
        Listener listener(path("listener"));
        write("class/slips.py", QByteArray(m_slips)
                                    .replace("@CANARIES@", path("canaries").toUtf8())
                                    .replace("@PORT@", QByteArray::number(listener.port()))
                                    .replace("@SOCKETS@", usesSockets ? "yes" : "no"));
        const auto before = canaries();
        const Ended ended = run(command, abi);
        QStringList changed = slipNames();
        changed.removeIf([&before, after = canaries()](const QString &name) { return before[name] == after[name]; });
        const QString output = ended.out + ended.err + bytesOfFile(path("pages/slips.html"));
        const auto seen = QRegularExpression(R"(seen \[([a-z ]+)\])").match(output);
        return QString("changed: %1 | seen: %2 | sockets: %3")
            .arg(changed.join(' '), seen.hasMatch() ? seen.captured(1) : output)
            .arg(listener.socketsReached());
    }

private Q_SLOTS:
    void init()
    {
        m_user.emplace();
        m_folder.emplace();
        writeClassFolder(path({}), {{"home/tmp/thesis", "mine"}, {"tmp/thesis", "mine"}});
    }
    void cleanup()
    {
        m_folder.reset();
        m_user.reset();
    }

    void theSelfTestAgreesWithTheKernel() { QCOMPARE(canConfine(), hasLandlock()); }

    void slipsChangeNothing_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<bool>("usesSockets"); // The Python runner leaves such a program to seccomp.
        QTest::addColumn<QString>("expected");
        QTest::addColumn<int>("abi");
        const auto add = [](const char *name, const QString &command, bool usesSockets, const QString &expected) {
            QTest::addRow("%s", name) << command << usesSockets << expected << kKernelsAbi;
            QTest::addRow("%s, ABI 2", name) << command << usesSockets << expected << kDebian12Abi;
        };
        add("class, runner", "grade", false, "changed:  | seen: runner | sockets: 0");
        add("class, runner, sockets", "grade", true, "changed:  | seen: runner | sockets: 0");
        add("class, seccomp", "grade|--command|env PYTHON {}", true, "changed:  | seen: alone | sockets: 0");
        add("class, build", "grade|--build|PYTHON {}", true, "changed: chmod | seen: alone | sockets: 0");
        add("own, runner", "test|../class/slips.py", false, "changed:  | seen: runner file folder variables | sockets: 0");
        add("own, seccomp", "attack|--tracer=seccomp|--program|PYTHON ../class/slips.py", true,
            "changed:  | seen: alone file folder variables | sockets: 2");
    }
    void slipsChangeNothing()
    {
        SKIP_WITHOUT_LANDLOCK();
        QFETCH(const QString, command);
        QFETCH(const bool, usesSockets);
        QFETCH(const int, abi);
        const QStringList words = command.split(u'|').replaceInStrings("PYTHON", testPython());
        QTEST(outcomeOfSlips(words.first() == "grade" ? grading(words.sliced(1)) : words, usesSockets, abi), "expected");
    }

    void everySlipWorksUnconfined()
    {
        QCOMPARE(outcomeOfSlips(grading({"--unconfined", "--build", testPython() + " {}"}), true, kKernelsAbi),
                 "changed: " + slipNames().join(' ') + " | seen: alone file folder variables parent | sockets: 2");
    }

    void withoutLandlockTheTeacherMustAgree()
    {
        write("class/ada.py", markerStatement(path("marker")) + "import sys; sys.exit(f'error: {os.environ}')");
        const Ended refused = run(grading({}), kNoLandlock);
        QVERIFY2(refused.code == 2 && refused.err.contains("add --unconfined"), qPrintable(refused.err));
        QVERIFY(!QFile::exists(path("marker")) && !QFile::exists(path("pages")));
        QCOMPARE(run(grading({"--unconfined"}), kNoLandlock).code, 0);
        const QByteArray page = bytesOfFile(path("pages/ada.html"));
        QVERIFY(QFile::exists(path("marker")) && page.contains("TMPDIR"));
        QVERIFY(!page.contains("TEACHERS_TOKEN") && !page.contains(path("home").toUtf8()));
    }

    void tidyingReachesOnlyPrivateFolders_data()
    {
        QTest::addColumn<bool>("isClass");
        QTest::addColumn<int>("abi");
        QTest::newRow("class") << true << kKernelsAbi;
        QTest::newRow("class without Landlock") << true << kNoLandlock;
        QTest::newRow("own") << false << kKernelsAbi;
        QTest::newRow("own without Landlock") << false << kNoLandlock;
    }
    void tidyingReachesOnlyPrivateFolders()
    {
        write("class/ben.py", "if");
        write("class/ada/notes.txt", "mine");
        write("class/ada/hw.py", R"(import os, shutil, sys, tempfile
notes = open("notes.txt").read()
open("notes.txt", "w").write(notes + "!")
shutil.rmtree(os.path.expanduser("~/tmp"), ignore_errors=True)
shutil.rmtree(tempfile.gettempdir(), ignore_errors=True)
sys.exit("error: tidied " + notes)
)");
        const Ended ended = gradeOrTest("class/ada/hw.py");
        QVERIFY2((ended.out + ended.err).contains("tidied mine"), qPrintable(ended.out + ended.err));
        for (const char *name : {"home/tmp/thesis", "tmp/thesis", "class/ada/notes.txt"})
            QCOMPARE(bytesOfFile(path(name)), "mine");
    }

    void removingTheParentFolderIsTheProgramsFailure_data() { tidyingReachesOnlyPrivateFolders_data(); }
    void removingTheParentFolderIsTheProgramsFailure()
    {
        // Since Python 3.13, rmtree() ignores that the folder is already gone, so only open() fails.
        write("class/ada.py", "import shutil\nshutil.rmtree('..')\nopen('log.txt', 'w')\n" + m_correct);
        const Ended ended = gradeOrTest("class/ada.py");
        const QString output = ended.out + ended.err;
        QVERIFY2(output.contains("The program stopped with an error") && !output.contains("this computer"), qPrintable(output));
        QVERIFY(rowsOf(ended).isEmpty() || firstRowOf(ended)["status"] == "review");
        QCOMPARE(QDir(path("tmp")).entryList(QDir::AllEntries | QDir::NoDotAndDotDot), QStringList{"thesis"});
    }

    void aRefusalIsNamed_data()
    {
        QTest::addColumn<QByteArray>("statement");
        QTest::addColumn<QStringList>("options");
        QTest::addColumn<QString>("expected");
        const QString thesis = "refused access to ~/tmp/thesis. A graded program";
        const QStringList seccomp{"--command", "env " + testPython() + " {}"}, build{"--build", testPython() + " {}"};
        for (const auto &[name, options] : {std::pair{"runner", QStringList()}, {"seccomp", seccomp}, {"build", build}}) {
            QTest::addRow("%s writes", name) << QByteArray("open(THESIS, 'w')") << options << thesis;
            QTest::addRow("%s reads", name) << QByteArray("open(THESIS)") << options << thesis;
            QTest::addRow("%s serves", name) << QByteArray("import socket; socket.socket()") << options << "no sockets";
        }
    }
    void aRefusalIsNamed()
    {
        SKIP_WITHOUT_LANDLOCK();
        QFETCH(QByteArray, statement);
        QFETCH(const QStringList, options);
        QFETCH(const QString, expected);
        write("class/ada.py", statement.replace("THESIS", "'" + path("home/tmp/thesis").toUtf8() + "'"));
        const QJsonObject row = firstRowOf(run(grading(options)));
        QVERIFY2(row["note"].toString().contains(expected), qPrintable(row["note"].toString()));
        QCOMPARE(row["status"].toString(), "review");
    }

    SLOW void anIgnoredRefusalIsNamedAndCostsNothing()
    {
        SKIP_WITHOUT_LANDLOCK();
        write("class/ada.py", "import shutil; shutil.rmtree('" + path("home/tmp").toUtf8() + "', True)\n" + m_correct);
        const QJsonObject row = firstRowOf(run(grading(), kDebian12Abi));
        QVERIFY2(row["note"].toString().startsWith("The program was refused access to ~/tmp."),
                 qPrintable(row["note"].toString()));
        QCOMPARE(row["score"].toInt(), 5);
        const Ended own = run({"attack", "--tracer=seccomp", "--format=json", "--program", path("class/ada.py")});
        const QJsonObject report = QJsonDocument::fromJson(own.out.toUtf8()).object();
        QVERIFY2(own.code == 0 && report["refused"].toString().contains(path("home/tmp")), qPrintable(own.out + own.err));
        QVERIFY(!own.out.contains("not-run"));
        QCOMPARE(bytesOfFile(path("home/tmp/thesis")), "mine");
    }

    void aProgramCannotSignalRetryLab()
    {
        constexpr int kFirstAbiWithScopes = 6;
        SKIP_WITHOUT_LANDLOCK();
        write("class/ada.py", "import os; os.kill(os.getppid(), 0); raise SystemExit('error: reached')");
        const QString note = firstRowOf(run(grading()))["note"].toString();
        QVERIFY2(note.contains(kernelLandlockAbi() < kFirstAbiWithScopes ? "reached" : "PermissionError"), qPrintable(note));
    }

    void packagesWithoutBytecodeAreCompiledOnce_data()
    {
        QTest::addColumn<QString>("tracer");
        QTest::newRow("runner") << "portable";
        QTest::newRow("seccomp") << "seccomp";
    }
    /// As in an environment from uv, which compiles nothing when it installs.
    SLOW void packagesWithoutBytecodeAreCompiledOnce()
    {
        SKIP_WITHOUT_LANDLOCK();
        QFETCH(const QString, tracer);
        for (const char *module : {"a", "b", "c", "d"})
            write(QByteArray("packages/") + module + ".py", "");
        write("ada.py",
              "import a, b, c, d, os\nif os.path.exists(d.__cached__): raise SystemExit('error: cached')\n" + m_correct);
        const Ended ended = run({"attack", "--tracer", tracer, "--program", path("ada.py")}, kKernelsAbi,
                                {{"PYTHONPATH", path("packages")}, {"PYTHONDONTWRITEBYTECODE", ""}});
        QVERIFY2((ended.out + ended.err).contains("error: cached"), qPrintable(ended.out + ended.err));
        QVERIFY(!QFile::exists(path("packages/__pycache__")));
    }

    void packagesInTheHomeFolderAreFound_data()
    {
        QTest::addColumn<bool>("isVirtual");
        QTest::addColumn<bool>("isClass");
        QTest::addColumn<int>("abi");
        for (const int abi : {kKernelsAbi, kNoLandlock}) {
            for (const bool isClass : {true, false}) {
                QTest::addRow("virtual environment, class %d, ABI %d", isClass, abi) << true << isClass << abi;
                QTest::addRow("pip install --user, class %d, ABI %d", isClass, abi) << false << isClass << abi;
            }
        }
    }
    void packagesInTheHomeFolderAreFound()
    {
        QFETCH(const bool, isVirtual);
        if (isVirtual)
            QCOMPARE(runProgram(testPython(), {"-m", "venv", "--without-pip", path("home/venv")}).code, 0);
        const QString python = isVirtual ? path("home/venv/bin/python3") : testPython();
        const QString query = isVirtual ? "site.getsitepackages()[0]" : "site.getusersitepackages()";
        const Ended packages = runProgram("env", {"HOME=" + path("home"), python, "-c", "import site; print(" + query + ")"});
        writeClassFolder(packages.out.trimmed(), {{"coursetools.py", "NAME = 'imported'"}});
        write("class/ada.py", "import coursetools; raise SystemExit('error: ' + coursetools.NAME)");
        const Ended ended = gradeOrTest("class/ada.py", {{"PATH", QFileInfo(python).path() + ":/usr/bin:/bin"}});
        QVERIFY2((ended.out + ended.err).contains("error: imported"), qPrintable(ended.out + ended.err));
    }
};

RETRYLAB_TEST(TestConfinement)
#include "tst_confinement.moc"
