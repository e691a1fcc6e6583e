#include "export/sheet/sheet.h"
#include "support/labtest.h"
#include "support/terminal.h"

#include <QProcess>
#include <QTemporaryDir>

using namespace retrylab;

/// How it is printed, for people and for programs.
class TestCliOutput : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    /// What TeX takes for commands is escaped. A verdict's sign, which its fonts lack, goes: the word stays.
    void latex()
    {
        Sheet sheet;
        sheet.columns = {
            {"id", "id", Sheet::For::All}, {"text", "50 % & more_", Sheet::For::People}, {"raw", {}, Sheet::For::Machines}};
        sheet.rows = {{qint64(1), "✓ once", 7}, {qint64(2), "a\\b {c} $1 #2 ~^ ×2", 8}};
        sheet.rows << QVariantList{qint64(3), QString::fromUtf8("[1] * --all `x` <b> | “q” 😀 ∅\x01"), 9};
        sheet.notes = {"a note\nof two lines"};
        QString text;
        QTextStream out(&text);
        print(sheet, Format::Latex, out);
        QCOMPARE(text, "% \\usepackage{booktabs}\n\\noindent\\begin{tabular}{@{}rl@{}}\n  \\toprule\n  id & 50 \\% \\& more\\_ "
                       "\\\\\n  \\midrule\n"
                       "  1 & once \\\\\n"
                       "  2 & a\\textbackslash{}b \\{c\\} \\$1 \\#2 \\textasciitilde{}\\textasciicircum{} $\\times$2 \\\\\n"
                       "  3 & {[}1] {*} -{}-all \\textasciigrave{}x\\textasciigrave{} $<$b$>$ $|$ “q” "
                       "\\ifdefined\\Uchar 😀\\else(U+1F600)\\fi{} $\\emptyset$ \\\\\n"
                       "  \\bottomrule\n\\end{tabular}\n"
                       "\\par\\smallskip{\\footnotesize\\raggedright a note of two lines\\par}\n");
        sheet.rows = {{qint64(1), "한 번", 7}};
        text.clear();
        print(sheet, Format::Latex, out);
        QVERIFY(text.startsWith("% \\usepackage{booktabs, kotex}\n")); // For Hangul.
    }

    /// Whatever clients send, in a table it is the text that it was.
    void textStaysText()
    {
        Sheet sheet;
        sheet.columns = {{"payload", "payload", Sheet::For::All}};
        const auto printed = [&](const Sheet &one, Format format) {
            QString text;
            QTextStream out(&text);
            print(one, format, out);
            return text.section(u'\n', format == Format::Markdown ? 2 : 1).trimmed();
        };
        for (const auto &[payload, markdown] : {std::pair("<b>bold</b>", "\\<b>bold\\</b>"),
                                                {"`x` *y* _z_", "\\`x\\` \\*y\\* \\_z\\_"},
                                                {"request_7", "request_7"},
                                                {"[a](b)", "\\[a\\](b)"},
                                                {"a|b\\", "a\\|b\\\\"},
                                                {"&lt; R&D", "\\&lt; R&D"},
                                                {"😀", "😀"}}) {
            sheet.rows = {{QString::fromUtf8(payload)}};
            QCOMPARE(printed(sheet, Format::Markdown), "| " + QString::fromUtf8(markdown) + " |");
            QCOMPARE(printed(sheet, Format::Csv), QString::fromUtf8(payload));
            QCOMPARE(printed(forSpreadsheet(sheet), Format::Csv), QString::fromUtf8(payload));
        }
        sheet.rows = {{"=1+1"}, {"@SUM(A1)"}, {qint64(-5)}, {QVariant()}, {"1-1"}};
        QCOMPARE(printed(sheet, Format::Csv), "=1+1\n@SUM(A1)\n-5\n\n1-1");
        QCOMPARE(printed(forSpreadsheet(sheet), Format::Csv), "'=1+1\n'@SUM(A1)\n-5\n\n1-1");
    }

    /// A search that takes long says how far it is, where somebody sits at a terminal; and takes its words away again.
    void progressIsToldToATerminal()
    {
        const QString program = QCoreApplication::applicationDirPath() + "/retrylab";
        for (const char *name : {"schedules", "attack"}) {
            const QString command = QStringLiteral("%1 %2 effect-only --format csv 2>&1 >/dev/null")
                                        .arg(program, QString::fromLatin1(name));
            QProcess terminal;
            terminal.start("script", {"-qec", command, "/dev/null"});
            QVERIFY(terminal.waitForFinished(waitLimitMs()));
            const QString said = QString::fromUtf8(terminal.readAllStandardOutput());
            QVERIFY2(said.contains(QRegularExpression("\r.*runs: [1-9][0-9]* done, at least [0-9]+ to go")), qPrintable(said));
            QVERIFY(said.endsWith(" \r"));
            QCOMPARE(retrylabRun({name, "effect-only"}).err, QString());
        }
    }

    void longWorkShowsProgress_data()
    {
        QTest::addColumn<QString>("progress");
        Sample sample = Sample::allBut({"powercut --table --states 1", "figure powercut-table -o -"});
        sample.newRow("check effect-only") << "runs: 3 of 3";
        sample.newRow("powercut --transactions 1") << "cuts: ";
        sample.newRow("powercut --table --states 1") << "settings measured: 1 of 16";
        sample.newRow("figure powercut-table -o -") << "settings measured: 1 of 16";
    }
    SAMPLED void longWorkShowsProgress()
    {
        QFETCH(QString, progress);
        QProcess terminal;
        terminal.start("script",
                       {"-qec",
                        QCoreApplication::applicationDirPath() + "/retrylab " + QTest::currentDataTag() + " 2>&1 >/dev/null",
                        "/dev/null"});
        QVERIFY(terminal.waitForFinished(waitLimitMs()));
        const QString said = QString::fromUtf8(terminal.readAllStandardOutput());
        QVERIFY2(said.contains('\r' + progress) && said.endsWith(" \r"), qPrintable(said));
    }

    /// The command waits for its design until the seconds have appeared.
    SLOW void anyCommandCountsItsSecondsAndErasesThemBeforeItPrints()
    {
        QProcess terminal;
        terminal.start("script", {"-qec", QCoreApplication::applicationDirPath() + "/retrylab guarantees -", "/dev/null"});
        QByteArray said;
        QTRY_VERIFY((said += terminal.readAll()).contains("\rrunning for 1 s"));
        terminal.write("nonsense\n");
        terminal.closeWriteChannel();
        QVERIFY(terminal.waitForFinished(waitLimitMs()));
        said += terminal.readAll();
        QVERIFY2(said.contains("\r" + QByteArray(15, ' ') + "\rretrylab: "), said);
    }

    /// Where the output cannot be written, that is an error, whatever was printed.
    void fullOutput_data()
    {
        QTest::addColumn<QString>("arguments");
        Sample sample = Sample::allBut(
            {"powercut table", "powercut json", "powercut csv", "powercut markdown", "powercut latex"});
        for (const char *command : {"run kill-points", "run submit", "check effect-only", "designs", "lessons list", "powercut",
                                    "powercut --operations"}) {
            for (const char *format : {"table", "json", "csv", "markdown", "latex"})
                sample.newRow(QString::asprintf("%s %s", command, format))
                    << QStringLiteral("%1 --format %2").arg(command, format);
        }
        for (const char *text : {"--help", "--version", "run --help", "check --help", "designs --help", "powercut --help",
                                 "window --help", "code one-commit -o -", "figure retention -o -"})
            sample.newRow(text) << QString(text);
    }
    SAMPLED void fullOutput()
    {
        QFETCH(QString, arguments);
        QVERIFY(QFile::exists("/dev/full"));
        QProcess process;
        process.setStandardOutputFile("/dev/full");
        process.start(QCoreApplication::applicationDirPath() + QStringLiteral("/retrylab"), arguments.split(u' '));
        QVERIFY(process.waitForFinished(waitLimitMs()));
        QCOMPARE(process.exitStatus(), QProcess::NormalExit);
        QCOMPARE(process.exitCode(), 3);
        const QString said = QString::fromUtf8(process.readAllStandardError());
        QVERIFY2(said.count("could not be written") == 1, qPrintable(said));
    }

    /// Who reads no further, as head does, has no complaint to read.
    void readerGoes()
    {
        QProcess shell;
        shell.start(
            "sh", {"-c", QStringLiteral("%1/retrylab designs --format json | true").arg(QCoreApplication::applicationDirPath())});
        QVERIFY(shell.waitForFinished(waitLimitMs()));
        QCOMPARE(QString::fromUtf8(shell.readAllStandardError()), QString());
    }

    /// The language decides how numbers look, not the system: the same command gives the same file everywhere.
    SLOW void numbersFollowTheLanguage()
    {
        const QTemporaryDir folder;
        const auto given = [&](const QString &language, const QString &locale, const QString &zone) {
            const QHash<QString, QString> system{{"LC_ALL", locale}, {"TZ", zone}};
            QByteArray all = retrylabRun({"powercut", "--operations", "--lang", language}, system).out.toUtf8();
            for (const char *name : {"a.svg", "a.pdf"}) {
                QFile file(folder.filePath(name));
                retrylabRun(
                    {"figure", "check", "one-commit", "--kill", "before-commit", "--lang", language, "-o", file.fileName()},
                    system);
                all += file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
            }
            return all;
        };
        for (const char *language : {"en", "ko"}) {
            const QByteArray expected = given(language, "C.UTF-8", "UTC");
            QVERIFY(expected.contains("4,096") && expected.contains("<svg") && expected.contains("%PDF"));
            QVERIFY(given(language, "de_DE.UTF-8", "Asia/Seoul") == expected);
        }
    }

    void formatsTellTheSame()
    {
        const QString csv = retrylabRun(words("run kill-points --format csv")).out;
        const QStringList lines = csv.split(u'\n', Qt::SkipEmptyParts);
        QCOMPARE(lines.size(), 4);
        QVERIFY(lines[0].startsWith(QStringLiteral("case,design,")));
        QVERIFY(lines[3].startsWith(QStringLiteral("effect-only,effect-only,1,0,half,2,1,")));
        const QString markdown = retrylabRun(words("run kill-points --format markdown --lang en")).out;
        QVERIFY(markdown.contains(QStringLiteral("| effect only, then one COMMIT | (1, 0) | (2, 1) |")));
        const QString table = retrylabRun(words("run kill-points --lang en")).out;
        QVERIFY(table.contains(QRegularExpression(QStringLiteral("effect only, then one COMMIT +\\(1, 0\\) +\\(2, 1\\)"))));
        QVERIFY(table.contains(QStringLiteral("was killed, not the machine")));
        const QString korean = retrylabRun(words("run kill-points --lang ko")).out;
        QVERIFY(korean.contains(QRegularExpression(QStringLiteral("\\(1, 0\\) +\\(2, 1\\)"))));
        QVERIFY(korean != table);
    }
};

RETRYLAB_TEST(TestCliOutput)
#include "tst_clioutput.moc"
