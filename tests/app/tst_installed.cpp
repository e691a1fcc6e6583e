#include "cli/commandtable.h"
#include "support/labtest.h"
#include "support/tools.h"

#include <QDirIterator>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>

using namespace retrylab;

/// What cmake --install puts in place: it runs from there, is what desktops ask for, and goes again without a trace.
class TestInstalled : public QObject
{
    Q_OBJECT

    QTemporaryDir m_prefix;
    const QString m_manifest = RETRYLAB_BUILD_DIR "/install_manifest.txt";
    QByteArray m_manifestBefore; ///< Of the developer's own installation, which must stay removable.
    QString m_output;

    bool run(const QString &program, const QStringList &arguments)
    {
        QProcess process;
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.start(program, arguments);
        process.waitForFinished(waitLimitMs());
        m_output = QString::fromUtf8(process.readAll());
        return process.exitStatus() == QProcess::NormalExit && process.error() == QProcess::UnknownError && process.exitCode() == 0;
    }
    QString installed(const QString &path) const { return m_prefix.filePath(path); }
    QString read(const QString &path) const
    {
        QFile file(installed(path));
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }
    QStringList files() const
    {
        QStringList found;
        for (QDirIterator it(m_prefix.path(), QDir::Files, QDirIterator::Subdirectories); it.hasNext();)
            found << it.next();
        return found;
    }

private Q_SLOTS:
    void initTestCase()
    {
        QFile manifest(m_manifest);
        if (manifest.open(QIODevice::ReadOnly))
            m_manifestBefore = manifest.readAll();
        QVERIFY2(run(RETRYLAB_CMAKE, {"--install", RETRYLAB_BUILD_DIR, "--prefix", m_prefix.path()}), qPrintable(m_output));
    }
    void cleanupTestCase()
    {
        QFile manifest(m_manifest);
        if (m_manifestBefore.isEmpty())
            manifest.remove();
        else
            QVERIFY(manifest.open(QIODevice::WriteOnly) && manifest.write(m_manifestBefore) == m_manifestBefore.size());
    }

    /// With the worker beside it, and not the one of the build tree.
    void runs()
    {
        const QString program = installed("bin/retrylab"), worker = installed("bin/retrylab-worker");
        const QStringList experiment{"run", "kill-points", "--case", "before-commit", "--expect", "1,1"};
        QVERIFY2(run(program, experiment), qPrintable(m_output));
        QVERIFY(QFile::rename(worker, worker + "-away"));
        QVERIFY(!run(program, experiment));
        QVERIFY(QFile::rename(worker + "-away", worker));
        QVERIFY2(run(program, {"window", "--version"}), qPrintable(m_output));
    }

    void carriesItsFilesAlong_data()
    {
        QTest::addColumn<QString>("marker");
        QTest::newRow("plain") << "portable.txt";
        QTest::newRow("hidden extension") << "portable.txt.txt";
    }
    /// As on a stick, with portable.txt beside the programs. Where they may not write, their files are where they always are.
    SLOW void carriesItsFilesAlong()
    {
        QFETCH(QString, marker);
        const QTemporaryDir home;
        for (const char *name : {"HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME"})
            qputenv(name, QFile::encodeName(home.path()));
        const QDir programs(installed("bin"));
        const QStringList window{"window", "--picture", home.filePath("window.png")};
        QFile mark(programs.filePath(marker)), inTheWay(programs.filePath("data"));
        QVERIFY(mark.open(QIODevice::WriteOnly));
        QVERIFY2(run(installed("bin/retrylab"), window), qPrintable(m_output));
        QVERIFY(programs.exists("data/retrylab/retrylab.ini"));
        QVERIFY(!QDir(home.path()).exists("retrylab"));
        QVERIFY(QDir(inTheWay.fileName()).removeRecursively());
        QVERIFY(inTheWay.open(QIODevice::WriteOnly));
        QVERIFY2(run(installed("bin/retrylab"), window), qPrintable(m_output));
        QVERIFY(QDir(home.path()).exists("retrylab"));
        QVERIFY(mark.remove() && inTheWay.remove());
    }

    void desktopsKnowIt()
    {
        SKIP_WITHOUT("desktop-file-validate");
        SKIP_WITHOUT("appstreamcli");
        const QString id = RETRYLAB_ID;
        const QString entry = "share/applications/" + id + ".desktop", metainfo = "share/metainfo/" + id + ".metainfo.xml";
        QVERIFY2(run("desktop-file-validate", {installed(entry)}) && m_output.isEmpty(), qPrintable(m_output));
        // There is no website to tell of, which AppStream warns of since 1.0. Before, it knows no such warning to override.
        const QStringList validate{"validate", "--no-net", installed(metainfo)};
        QVERIFY2(run("appstreamcli", validate + QStringList{"--override=url-homepage-missing=info"}) || run("appstreamcli", validate),
                 qPrintable(m_output));
        QVERIFY(read(entry).contains("\nIcon=" + id + '\n'));
        QVERIFY(read(metainfo).contains("<id>" + id + "</id>"));
        QVERIFY(read(metainfo).contains("<launchable type=\"desktop-id\">" + id + ".desktop</launchable>"));
        QVERIFY(read(metainfo).contains("<release version=\"" RETRYLAB_VERSION "\""));
        for (const char *icon : {"scalable/apps/%1.svg", "48x48/apps/%1.png", "256x256/apps/%1.png"})
            QVERIFY2(QFile::exists(installed("share/icons/hicolor/" + QString(icon).arg(id))), icon);
    }

    /// Nobody may use or pass on what does not say so.
    void licence()
    {
        QFile licence(RETRYLAB_SOURCE_DIR "/LICENSE");
        QVERIFY(licence.open(QIODevice::ReadOnly));
        const QString text = QString::fromUtf8(licence.readAll());
        QVERIFY(text.startsWith("MIT License"));
        QCOMPARE(read("share/doc/retrylab/copyright"), text);
        QVERIFY(read("share/metainfo/" RETRYLAB_ID ".metainfo.xml").contains("<project_license>MIT</project_license>"));
    }

    /// Both come from the command table.
    void manualAndCompletion()
    {
        const QString manual = read("share/man/man1/retrylab.1").remove('\\');
        QVERIFY(!manual.contains('@'));
        QSet<QString> commands;
        for (const CommandSpec &command : commandTable()) {
            if (command.summary.isEmpty() || command.isGroup())
                continue;
            commands << command.words().constFirst();
            const QString section = manual.section("\n.SS " + command.name + '\n', 1).section("\n.S", 0, 0);
            for (const Option &option : command.options) {
                if (option.isNamed())
                    QVERIFY2(section.contains("--" + option.name), qPrintable(command.name + ' ' + option.name));
            }
        }
        QVERIFY(commands.size() > 4);

        const auto complete = [&](const QStringList &words) {
            const QString script = ". %1; COMP_WORDS=(%2); COMP_CWORD=%3; _retrylab; echo \"${COMPREPLY[*]}\"";
            run("bash", {"-c", script.arg(installed("share/bash-completion/completions/retrylab"),
                                          installed("bin/retrylab") + ' ' + words.join(' '))
                                   .arg(words.size())});
            const QStringList found = m_output.simplified().split(' ');
            return QSet<QString>(found.begin(), found.end());
        };
        QCOMPARE(complete({"''"}), commands);
        QCOMPARE(complete({"run", "su"}), QSet<QString>{"submit"});
        QCOMPARE(complete({"check", "one-c"}), QSet<QString>{"one-commit"});
        QCOMPARE(complete({"schedules", "--kil"}), QSet<QString>{"--kills"});
        QCOMPARE(complete({"run", "race", "--format", "j"}), QSet<QString>{"json"});
    }

    /// Only what was brought: the user's own file stays.
    void goesAgain()
    {
        QFile own(installed("share/lab.sqlite"));
        QVERIFY(own.open(QIODevice::WriteOnly));
        QVERIFY(files().size() > 10);
        QVERIFY2(run(RETRYLAB_CMAKE, {"-D", "MANIFEST=" + m_manifest, "-P", RETRYLAB_SOURCE_DIR "/resources/desktop/uninstall.cmake"}),
                 qPrintable(m_output));
        QCOMPARE(files(), QStringList{own.fileName()});
        QVERIFY(!QFile::exists(installed("share/doc/retrylab")));
    }
};

RETRYLAB_TEST(TestInstalled)
#include "tst_installed.moc"
