#include "cli/commandtable.h"
#include "model/design/design.h"
#include "model/design/verdict.h"
#include "support/classfolder.h"
#include "support/files/atomicwrite.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "support/terminal.h"
#include "window/help/manual.h"

#include <QDir>
#include <QProcess>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QTemporaryDir>

using namespace retrylab;

/// Checks the README and the manual against the product.
class TestManual : public QObject
{
    Q_OBJECT
    const QString m_readme = RETRYLAB_SOURCE_DIR "/README.md";
    const QDir m_docs{RETRYLAB_SOURCE_DIR "/resources/docs"};

    static QString read(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }

    static QStringList captures(const QString &text, const QString &pattern)
    {
        QStringList found;
        for (const auto &match : QRegularExpression(pattern, QRegularExpression::MultilineOption).globalMatch(text))
            found << match.captured(1);
        return found;
    }

    /// Each block starts with the rest of its opening fence line.
    static QStringList codeBlocks(const QString &path) { return captures(read(path), R"((?s)^```(.*?)^```$)"); }

    QStringList pagesIn(const QString &folder) const
    {
        QStringList paths;
        for (const QFileInfo &file : QDir(m_docs.filePath(folder)).entryInfoList({"*.md"}))
            paths << file.absoluteFilePath();
        return paths;
    }

    /// A block is a unified diff without headers: each line starts with "+", "-" or a space.
    static void applyDiff(const QString &path, const QString &diff)
    {
        QString before, after;
        for (const QString &line : diff.chopped(1).split(u'\n')) {
            before += line.startsWith(u'+') ? QString() : line.mid(1) + u'\n';
            after += line.startsWith(u'-') ? QString() : line.mid(1) + u'\n';
        }
        QVERIFY2(read(path).count(before) == 1, qPrintable(before));
        QVERIFY(writeWhole(path, read(path).replace(before, after).toUtf8()));
    }

    /// A block is "$ retrylab ARGUMENTS" and what that prints. A line "…" stands for omitted output.
    static void compareTranscript(const QString &transcript, const QString &language)
    {
        const QString command = transcript.section(u'\n', 0, 0);
        QVERIFY2(command.startsWith("$ retrylab "), qPrintable(command));
        const Ended ended = retrylabRun(QProcess::splitCommand(command).mid(2) << "--lang" << language);
        qsizetype at = 0;
        for (const QString &part : transcript.mid(command.size()).split("\n…\n", Qt::SkipEmptyParts)) {
            at = ended.out.simplified().indexOf(part.simplified(), at);
            QVERIFY2(at >= 0, qPrintable(part + "\nis not in:\n" + ended.out + ended.err));
        }
    }

    /// Without the output in transcripts, which is translated.
    static QStringList untranslatedBlocks(const QString &path)
    {
        QStringList blocks = codeBlocks(path);
        for (QString &block : blocks)
            block = block.startsWith("console\n") ? block.section(u'\n', 0, 1) : block;
        return blocks;
    }

    /// Names and paths of the pages that test a correct program in full, or of the other pages with commands.
    QList<std::pair<QString, QString>> pagesWithExamples(bool testPrograms) const
    {
        QList<std::pair<QString, QString>> pages;
        for (const QString &path : pagesIn(".") + pagesIn("ko") + QStringList(m_readme)) {
            const bool isKorean = path.contains("/docs/ko/");
            const bool hasCommands = read(path).contains("\n$ retrylab ") || (!isKorean && read(path).contains("\nretrylab "));
            const QString name = QFileInfo(path).fileName();
            if (hasCommands && testPrograms == (name == u"safe-handler.md" || name == u"testing-programs.md"))
                pages.emplaceBack((isKorean ? "ko/" : "") + name, path);
        }
        return pages;
    }

private Q_SLOTS:
    void cleanup() { Language::use("en"); }

    void readmeListsEveryPage()
    {
        const QString readme = read(m_readme);
        QVERIFY(std::ranges::is_permutation(m_docs.entryList({"*.md"}), manualPages()));
        for (const QString &name : manualPages()) {
            QVERIFY2(readme.contains("(resources/docs/" + name + ")"), qPrintable(name));
            QCOMPARE(manualPage(name), read(m_docs.filePath(name)));
        }
    }

    void readmeRepeatsTheBenchmarks()
    {
        const QString table = read(m_docs.filePath("benchmarks.md"));
        QStringList expected;
        for (const char *row : {"start", "kill", "open"})
            expected << captures(table, QStringLiteral(R"(^\| `%1` \|[^|]*\| ([^|]*) \|)").arg(row));
        QCOMPARE(expected.size(), 3);
        const QString section = read(m_readme).section("\n## Performance\n", 1).section("\n## ", 0, 0).simplified();
        QCOMPARE(captures(section, R"(([\d.,]+ m?s)\b)"), expected);
    }

    void linksResolve()
    {
        int links = 0;
        for (const QString &path : pagesIn(".") + pagesIn("ko") + QStringList(m_readme)) {
            for (const QString &link : captures(read(path), R"(\]\(([^)]+)\))")) {
                const QString file = link.section(u'#', 0, 0), anchor = link.section(u'#', 1);
                const QString target = file.isEmpty() ? path : QFileInfo(path).dir().filePath(file);
                QVERIFY2(QFile::exists(target), qPrintable(path + ": " + link));
                const auto matches = [&](const QString &heading) { return headingAnchor(heading) == anchor; };
                QVERIFY2(anchor.isEmpty() || std::ranges::any_of(captures(read(target), "^#+ (.*)$"), matches),
                         qPrintable(path + ": " + link));
                ++links;
            }
        }
        QVERIFY(links > 40);
    }

    void examplesRun_data()
    {
        QTest::addColumn<QString>("path");
        Sample sample = Sample::allBut({"experiments.md", "teaching.md"});
        for (const auto &[name, path] : pagesWithExamples(false))
            sample.newRow(name) << path;
    }
    SAMPLED void examplesRun()
    {
        QFETCH(QString, path);
        const QTemporaryDir folder;
        const auto restore = qScopeGuard([previous = QDir::currentPath()] { QDir::setCurrent(previous); });
        QVERIFY(QDir::setCurrent(folder.path()));
        QVERIFY(QDir().mkdir("hand-ins"));
        QVERIFY(QFile::copy(RETRYLAB_SOURCE_DIR "/tests/data/hand-in-qt-6.8.pdf", "hand-ins/student.pdf"));
        writeClassFolder("submissions", {{"student.py", "print('NEW 1')"}});
        const QString language = path.contains("/docs/ko/") ? "ko" : "en";
        int commands = 0;
        for (const QString &block : codeBlocks(path)) {
            const QStringList info = block.section(u'\n', 0, 0).split(u' ');
            if (info[0] == u"diff") {
                applyDiff(info.value(1), block.section(u'\n', 1));
            } else if (info[0] == u"console" && !path.endsWith("http-and-postgresql.md")) { // tst_httpguide runs that page.
                compareTranscript(block.section(u'\n', 1), language);
                ++commands;
            } else if (info.size() == 2) {
                QFile sample(info[1]);
                QVERIFY(QDir().mkpath(QFileInfo(sample).path()) && sample.open(QIODevice::WriteOnly));
                sample.write(block.section(u'\n', 1).toUtf8());
            } else if (info[0] == u"sh") {
                for (const QString &arguments : captures(block, "^retrylab (.*)$")) {
                    const Ended ended = retrylabRun(QStringList{"--lang", language} +
                                                    agreeingToGrade(QProcess::splitCommand(arguments)));
                    QVERIFY2(ended.code == 0, qPrintable(arguments + "\n" + ended.out + ended.err));
                    for (const QString &output : captures(arguments, R"( (?:-o|--save-run) (\S+))"))
                        QVERIFY2(QFileInfo(output).size() > 0, qPrintable(arguments));
                    ++commands;
                }
            }
        }
        QVERIFY(commands > 0);
    }

    void checkerExamplesRun_data()
    {
        QTest::addColumn<QString>("path");
        Sample sample = Sample::of({"safe-handler.md"});
        for (const auto &[name, path] : pagesWithExamples(true))
            sample.newRow(name) << path;
    }
    SLOW EXHAUSTIVE void checkerExamplesRun() { examplesRun(); }

    void koreanPagesHaveTheSameStructureAndExamples()
    {
        const QStringList englishOnly{"commands.md",   "formats.md",      "architecture.md",
                                      "subsystems.md", "contributing.md", "benchmarks.md"};
        Language::use("ko");
        for (const QString &name : manualPages()) {
            const QString english = m_docs.filePath(name),
                          shown = englishOnly.contains(name) ? english : m_docs.filePath("ko/" + name);
            QCOMPARE(manualPage(name), read(shown));
            QVERIFY2(untranslatedBlocks(shown) == untranslatedBlocks(english), qPrintable(name));
            QVERIFY2(captures(read(shown), R"(^(#+|\|))") == captures(read(english), R"(^(#+|\|))"), qPrintable(name));
        }
    }

    void commandReferenceListsEveryCommand()
    {
        QStringList commands;
        for (const CommandSpec &command : commandTable()) {
            if (!command.summary.isEmpty() && !command.isGroup())
                commands << command.words().constFirst();
        }
        QStringList documented = captures(manualPage("commands.md").section("\n## ", 0, 0), "^\\| `([a-z]+)");
        commands.removeDuplicates();
        documented.removeDuplicates();
        QVERIFY2(std::ranges::is_permutation(documented, commands), qPrintable(commands.join(u' ')));
    }

    void everyDesignAndStepIsDocumented()
    {
        for (const Design &design : builtInDesigns()) {
            for (const QString &language : Language::all()) {
                Language::use(language);
                const QString cell = "| " + design.title() + " (`" + design.id + "`) |";
                QVERIFY2(manualPage("designs.md").contains(cell), qPrintable(cell));
            }
            for (const Step step : design.steps + design.relay)
                QVERIFY2(manualPage("formats.md").contains("`" + stepId(step) + "`"), qPrintable(stepId(step)));
        }
    }

    void glossaryAndLessonsTeachTheStandardTerms_data()
    {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QString>("terms");
        QTest::newRow("en") << "en"
                            << "idempotent,idempotency key,atomicity,autocommit,at-most-once,at-least-once,exactly-once,"
                               "race condition,check-then-act,interleaving,durability,page cache,fsync,dual write,"
                               "transactional outbox,deduplication,ack,redelivery,inbox,lease,fencing,timeout,"
                               "exponential backoff,jitter";
        QTest::newRow("ko")
            << "ko"
            << "멱등,멱등성 키,원자성,자동 커밋,최대 한 번,최소 한 번,정확히 한 번,경쟁 조건,확인 후 행동,"
               "실행 순서,지속성,페이지 캐시,fsync,이중 쓰기,아웃박스,중복 제거,확인 응답,재전달,인박스,임대,펜싱,"
               "타임아웃,지수 백오프,지터";
    }

    void glossaryAndLessonsTeachTheStandardTerms()
    {
        QFETCH(QString, language);
        QFETCH(QString, terms);
        Language::use(language);
        const QStringList entries = captures(manualPage("glossary.md"), R"(^\| ([^|(]+?) ?(?:\(.*?)?\| \S)");
        QString lessons;
        for (const QFileInfo &folder : QDir(":/lessons").entryInfoList())
            lessons += read(folder.filePath() + "/" + language + ".md").simplified();
        const QStringList introduced = captures(lessons, R"(\*\*(.+?)\*\*)");
        for (const QString &term : terms.split(u',')) {
            QVERIFY2(entries.count(term) == 1, qPrintable(term));
            QVERIFY2(!introduced.filter(term, Qt::CaseInsensitive).isEmpty(), qPrintable(term));
        }
        for (int kind = 0; kind <= int(ReplyKind::Failed); ++kind)
            QVERIFY(entries.contains(replyWord(ReplyKind(kind))));
        for (int verdict = 0; verdict <= int(Verdict::Corrupt); ++verdict)
            QVERIFY(entries.contains(verdictSign(Verdict(verdict)) + " " + verdictWord(Verdict(verdict))));
    }
};

RETRYLAB_TEST(TestManual)
#include "tst_manual.moc"
