#include "export/sheet/commitsheet.h"
#include "export/sheet/labsheets.h"
#include "simulation/search/commitanalyser.h"
#include "support/classfolder.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "support/terminal.h"
#include "support/tools.h"

using namespace retrylab;

/// Each table compiles with pdfLaTeX in a default article, with the packages that its first line names, and fits the page.
class TestLatex : public QObject
{
    Q_OBJECT

    QTemporaryDir m_folder;

    static QString latexOf(const Sheet &sheet)
    {
        QString text;
        QTextStream out(&text);
        print(sheet, Format::Latex, out);
        return text;
    }

    static Sheet sheetOf(const QList<QVariantList> &rows)
    {
        Sheet sheet;
        sheet.columns = QList<Sheet::Column>(rows.constFirst().size(), {{}, "title"});
        sheet.rows = rows;
        return sheet;
    }

    /// Empty if TeX has no complaint. Set RETRYLAB_PICTURES to a folder to see the pages.
    QString complaintsAbout(const QString &table, const QString &name = {}) const
    {
        const QString document = "\\documentclass{article}\n" + table.section('\n', 0, 0).mid(2) + "\n\\begin{document}\n" +
                                 table + "\\end{document}\n";
        writeClassFolder(m_folder.path(), {{"table.tex", document.toUtf8()}});
        const Ended ended = runProgram(
            "pdflatex", {"-interaction=nonstopmode", "-output-directory", m_folder.path(), m_folder.filePath("table.tex")});
        if (const QString folder = qEnvironmentVariable("RETRYLAB_PICTURES"); !folder.isEmpty())
            QFile::copy(m_folder.filePath("table.pdf"), QString("%1/%2%3.pdf").arg(folder, QTest::currentDataTag(), name));
        const QStringList log = QString::fromUtf8(bytesOfFile(m_folder.filePath("table.log"))).split('\n');
        const QString complaints = log.filter(QRegularExpression("^(!|Overfull|Missing character)")).join('\n');
        return complaints.isEmpty() && ended.code != 0 ? ended.out : complaints;
    }

private Q_SLOTS:
    void initTestCase()
    {
        writeClassFolder(m_folder.path(),
                         {{"class/ann_o'neil & co.py", programTemplate("submit.py")},
                          {"class/김하늘.py", programTemplate("starter.py")},
                          {"racy.py", programTemplate("racy.py")},
                          {"outbox/ann.py", programTemplate("outbox.py")},
                          {"hand-ins/ann.html", bytesOfFile(RETRYLAB_SOURCE_DIR "/tests/data/class-earlier-lessons/ann.html")}});
    }
    void cleanup() { Language::use("en"); }

    void aTableNamesOnlyThePackagesThatItNeeds()
    {
        const auto packagesFor = [](const QList<QVariantList> &rows) { return latexOf(sheetOf(rows)).section('\n', 0, 0); };
        QCOMPARE(packagesFor({{"✗ failed"}}), "% \\usepackage{booktabs}");
        QCOMPARE(packagesFor({{QString("word ").repeated(40)}}), "% \\usepackage{booktabs, array}");
        QCOMPARE(packagesFor(QList<QVariantList>(60, {1})), "% \\usepackage{booktabs, array, longtable}");
        QCOMPARE(packagesFor({{"한 번"}}), "% \\usepackage{booktabs, kotex}");
    }

    FULL_ONLY void everyCommandsTableFits_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<QString>("language");
        for (const QString command : {"designs",
                                      "guarantees",
                                      "guarantees outbox",
                                      "run kill-points",
                                      "run submit",
                                      "run race --workers 5",
                                      "run traffic",
                                      "run retention",
                                      "run reconcile",
                                      "check outbox",
                                      "check payment-no-key --power-cut",
                                      "check one-commit --inside commit",
                                      "schedules lookup-outside-no-key",
                                      "attack effect-first",
                                      "chaos effect-first --kills 20",
                                      "powercut",
                                      "powercut --synchronous OFF",
                                      "powercut --operations",
                                      "powercut --table",
                                      "lessons list",
                                      "lessons collect @hand-ins",
                                      "lessons collect @hand-ins --what learners",
                                      "lessons collect @hand-ins --what answers",
                                      "test @racy.py",
                                      "grade @class -o @feedback --force",
                                      "grade @outbox -o @outbox-feedback --force"}) {
            for (const QString &language : Language::all())
                QTest::newRow(qPrintable(command + ", " + language)) << command << language;
        }
    }
    FULL_ONLY void everyCommandsTableFits()
    {
        SKIP_WITHOUT("pdflatex");
        QFETCH(QString, command);
        QFETCH(QString, language);
        const QStringList arguments = command.split(' ').replaceInStrings("@", m_folder.path() + '/');
        const Ended ended = retrylabRun(arguments + QStringList{"--format", "latex", "--lang", language});
        QVERIFY2(ended.out.contains("\\bottomrule"), qPrintable(ended.err));
        QCOMPARE(complaintsAbout(ended.out), "");
        QVERIFY2(!ended.out.section("\\bottomrule", 0, -2).contains("(U+"), qPrintable(ended.out));
    }

    FULL_ONLY void theWindowsOwnTablesFit()
    {
        SKIP_WITHOUT("pdflatex");
        LabTest lab;
        const auto commit = analyseCommit({});
        QVERIFY(commit);
        for (const QString &language : Language::all()) {
            Language::use(language);
            QList<Sheet> sheets{commitSheet(*commit)};
            for (const QString design : {"outbox", "payment-no-key"})
                sheets += tableSheets(lab.run(LabTest::experiment(design, "before-commit")).latest());
            for (const Sheet &sheet : std::as_const(sheets))
                QCOMPARE(complaintsAbout(latexOf(sheet), sheet.name + ", " + language), "");
        }
    }

    FULL_ONLY void anyTextAndShapeFits()
    {
        SKIP_WITHOUT("pdflatex");
        QList<QVariantList> characters;
        for (const auto &[first, last] : {std::pair(0x1, 0x17f), {0x2000, 0x22ff}, {0x3131, 0x3163}}) {
            for (int code = first; code <= last; ++code)
                characters.append(QVariantList(2, QString(40, QChar(code))));
        }
        QCOMPARE(complaintsAbout(latexOf(sheetOf(characters)), "characters"), "");
        QCOMPARE(complaintsAbout(latexOf(sheetOf({QVariantList(40, "reused ID accepted")})), "columns"), "");
        QCOMPARE(complaintsAbout(latexOf(sheetOf({{"Nguyễn 张伟 😀 똠", QString("A long answer. ").repeated(100), 1}})), "answer"),
                 "");
    }

    FULL_ONLY void commandsInACellArePrinted()
    {
        SKIP_WITHOUT("pdflatex");
        SKIP_WITHOUT("pdftotext");
        const QString typed = R"([1] \input{x} 50% & #2 --all "q" <b>)";
        QCOMPARE(complaintsAbout(latexOf(sheetOf({{typed}})), "typed"), "");
        const QString printed = runProgram("pdftotext", {m_folder.filePath("table.pdf"), "-"}).out;
        QVERIFY2(printed.contains(typed), qPrintable(printed));
    }
};

RETRYLAB_TEST(TestLatex)
#include "tst_latex.moc"
