#include "support/terminal.h"
#include "support/testprogram.h"
#include "support/tools.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QScopeGuard>

using namespace retrylab;

/// The parts must add up to all tests, or CI would silently check less.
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
    static QString passedCases(const char *part, const QStringList &arguments)
    {
        const Ended ended = runSelf(part, arguments);
        QStringList cases;
        for (const auto &match : QRegularExpression(R"(PASS +: TestSample::(?!\w+TestCase)(\S+))").globalMatch(ended.out))
            cases << match.captured(1);
        return ended.code == 0 ? cases.join(u' ') : ended.out + ended.err;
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

    SLOW void slowIsNotQuick() { QVERIFY(currentTestPart() != TestPart::Quick); }

    FULL_ONLY void fullOnly() { QVERIFY(currentTestPart() != TestPart::Quick && currentTestPart() != TestPart::Rest); }

    void matrix_data() { rowsKeepTheirValues_data(); }
    EXHAUSTIVE void matrix() { rowsKeepTheirValues(); }

    void slowMatrix_data() { rowsKeepTheirValues_data(); }
    SLOW EXHAUSTIVE void slowMatrix() { rowsKeepTheirValues(); }

    void everyCaseRunsInOnePart()
    {
        QCOMPARE(testFunctionsOf(staticMetaObject, TestPart::Quick),
                 (QStringList{"partsAreComplementary", "rowsKeepTheirValues", "matrix", "everyCaseRunsInOnePart",
                              "casesCanBeListed"}));
        QCOMPARE(passedCases("quick", {"rowsKeepTheirValues", "matrix"}), "rowsKeepTheirValues(second) matrix(second)");
        QCOMPARE(
            passedCases("rest", {}),
            "partsAreComplementary() rowsKeepTheirValues(first) rowsKeepTheirValues(third) slowIsNotQuick() slowMatrix(second)");
        QCOMPARE(passedCases("exhaustive", {}), "fullOnly() matrix(first) matrix(third) slowMatrix(first) slowMatrix(third)");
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
