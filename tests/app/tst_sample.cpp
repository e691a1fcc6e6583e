#include "support/terminal.h"
#include "support/testprogram.h"
#include "support/tools.h"

#include <QCoreApplication>
#include <QScopeGuard>

using namespace retrylab;

/// The quick tests and the rest must add up to all tests, or CI would silently check less.
class TestSample : public QObject
{
    Q_OBJECT

    template<typename Function>
    static auto inPart(const char *part, const Function &function)
    {
        const auto restore = qScopeGuard([previous = qgetenv("RETRYLAB_PART")] { qputenv("RETRYLAB_PART", previous); });
        qputenv("RETRYLAB_PART", part);
        return function();
    }
    /// What this suite prints when it runs in another process.
    static Ended runSelf(const char *part, const QStringList &arguments)
    {
        return inPart(part,
                      [&] { return runProgram(QCoreApplication::applicationFilePath(), QStringList{"tst_sample"} + arguments); });
    }

private Q_SLOTS:
    SAMPLED void partsAreComplementary()
    {
        const auto everyThird = [] { return Sample::everyNth(3, 1).filter(QList<int>{0, 1, 2, 3, 4}); };
        QCOMPARE(inPart("quick", everyThird), (QList<int>{1, 4}));
        QCOMPARE(inPart("rest", everyThird), (QList<int>{0, 2, 3}));
        QCOMPARE(inPart("", everyThird), (QList<int>{0, 1, 2, 3, 4}));
        const auto named = [] {
            Sample only = Sample::of({"a"}), except = Sample::allBut({"a"});
            return QList<bool>{only.selects("a"), only.selects("b"), except.selects("a"), except.selects("b")};
        };
        QCOMPARE(inPart("quick", named), (QList<bool>{true, false, false, true}));
        QCOMPARE(inPart("rest", named), (QList<bool>{false, true, true, false}));
        QCOMPARE(inPart("", named), QList<bool>(4, true));
    }

    void rowsKeepTheirValues_data()
    {
        QTest::addColumn<QString>("tag");
        Sample sample = Sample::of({"second"});
        for (const char *tag : {"first", "second", "third"})
            sample.newRow(tag) << tag;
    }
    SAMPLED void rowsKeepTheirValues() { QTEST(QString(QTest::currentDataTag()), "tag"); }

    FULL_ONLY void fullOnlyIsNotQuick() { QVERIFY(currentTestPart() != TestPart::Quick); }

    void tagsSelectFunctions()
    {
        const QStringList sampled{"partsAreComplementary", "rowsKeepTheirValues"}, fullOnly{"fullOnlyIsNotQuick"};
        const QStringList untagged{"tagsSelectFunctions", "restRunsWhatQuickLeavesOut", "onlyAPassedDeadlineLeavesOutASuite",
                                   "casesCanBeListed"};
        QCOMPARE(testFunctionsOf(staticMetaObject, TestPart::All), sampled + fullOnly + untagged);
        QCOMPARE(testFunctionsOf(staticMetaObject, TestPart::Quick), sampled + untagged);
        QCOMPARE(testFunctionsOf(staticMetaObject, TestPart::Rest), sampled + fullOnly);
    }

    void restRunsWhatQuickLeavesOut()
    {
        const Ended quick = runSelf("quick", {"rowsKeepTheirValues"}), rest = runSelf("rest", {});
        QCOMPARE(quick.code, 0);
        QCOMPARE(rest.code, 0);
        QVERIFY2(quick.out.contains("(second)") && quick.out.count("rowsKeepTheirValues(") == 1, qPrintable(quick.out));
        for (const char *name : {"(first)", "(third)", "fullOnlyIsNotQuick"})
            QVERIFY2(rest.out.contains(name), qPrintable(rest.out));
        QVERIFY2(!rest.out.contains("(second)") && !rest.out.contains("tagsSelectFunctions"), qPrintable(rest.out));
    }

    void onlyAPassedDeadlineLeavesOutASuite()
    {
        const auto exitCodeWith = [](const QString &deadline) {
            const auto restore = withVariables({{"RETRYLAB_DEADLINE", deadline}});
            return runProgram("sh", {RETRYLAB_SOURCE_DIR "/tests/support/deadline.sh", "sh", "-c", "exit 3"}).code;
        };
        QCOMPARE(exitCodeWith(""), 3);
        QCOMPARE(exitCodeWith("99999999999"), 3);
        QCOMPARE(exitCodeWith("1"), 77);
    }

    void casesCanBeListed()
    {
        const Ended listed = runSelf("", {"-datatags"});
        QCOMPARE(listed.code, 0);
        QCOMPARE(listed.out.count("rowsKeepTheirValues "), 3);
    }
};

RETRYLAB_TEST(TestSample)
#include "tst_sample.moc"
