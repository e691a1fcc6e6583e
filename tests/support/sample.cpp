#include "support/sample.h"

#include "support/warnings.h"

#include <QMetaMethod>

#include <algorithm>
#include <optional>

namespace retrylab {

namespace {

const QMetaObject *runningSuite = nullptr;
int samplesInUse = 0;               ///< Those that exist and have selected a case.
QByteArray functionWithSampledRows; ///< The last function that used a Sample outside a data row.

bool isTestFunction(const QMetaMethod &method)
{
    const QByteArray name = method.name();
    return method.methodType() == QMetaMethod::Slot && method.access() == QMetaMethod::Private && method.parameterCount() == 0 &&
           !name.endsWith("_data") && !QByteArrayList{"initTestCase", "init", "cleanup", "cleanupTestCase"}.contains(name);
}

/// The parts in which a function's cases run.
struct Placement
{
    TestPart sample = TestPart::Quick; ///< Or all cases, if the function has no Sample.
    std::optional<TestPart> others;
};

Placement placementOf(const QMetaMethod &method)
{
    const QByteArray tags = method.tag();
    if (tags.isEmpty())
        return {};
    if (tags == "SLOW")
        return {TestPart::Rest, {}};
    if (tags == "FULL_ONLY")
        return {TestPart::Exhaustive, {}};
    if (tags == "SAMPLED")
        return {TestPart::Quick, TestPart::Rest};
    if (tags == "EXHAUSTIVE")
        return {TestPart::Quick, TestPart::Exhaustive};
    if (tags != "SLOW EXHAUSTIVE")
        qFatal("%s has the invalid tags \"%s\"", method.name().constData(), tags.constData());
    return {TestPart::Rest, TestPart::Exhaustive};
}

Placement currentPlacement()
{
    const char *function = QTest::currentTestFunction();
    const int index = runningSuite && function ? runningSuite->indexOfSlot(QByteArray(function).append("()")) : -1;
    return index >= 0 ? placementOf(runningSuite->method(index)) : Placement{};
}

} // namespace

TestPart currentTestPart()
{
    const QByteArray name = qgetenv("RETRYLAB_PART");
    if (name.isEmpty())
        return TestPart::All;
    if (name != "quick" && name != "rest" && name != "exhaustive")
        qFatal("RETRYLAB_PART: expected quick, rest or exhaustive");
    return name == "quick" ? TestPart::Quick : name == "rest" ? TestPart::Rest : TestPart::Exhaustive;
}

QStringList testFunctionsOf(const QMetaObject &suite, TestPart part)
{
    QStringList names;
    for (int i = QObject::staticMetaObject.methodCount(); i < suite.methodCount(); ++i) {
        const QMetaMethod method = suite.method(i);
        if (!isTestFunction(method))
            continue;
        const Placement placement = placementOf(method);
        if (part == TestPart::All || part == placement.sample || part == placement.others)
            names << QString::fromLatin1(method.name());
    }
    return names;
}

int runSuite(QObject &suite, int argc, char *argv[])
{
    runningSuite = suite.metaObject();
    const QStringList all = testFunctionsOf(*runningSuite, TestPart::All);
    const QStringList selected = testFunctionsOf(*runningSuite, currentTestPart());
    QStringList arguments;
    for (int i = 0; i < argc; ++i)
        arguments << QString::fromLocal8Bit(argv[i]);
    const auto namesFunction = [&all](const QString &argument) { return all.contains(argument.section(u':', 0, 0)); };
    if (selected == all || std::ranges::any_of(arguments, namesFunction))
        return execFailingOnWarnings(suite, arguments);
    if (selected.isEmpty())
        qFatal("%s has no test function in this part", runningSuite->className());
    return execFailingOnWarnings(suite, arguments + selected);
}

Sample::Sample(int stride, int first, const QStringList &names, bool isInverted)
    : m_stride(stride), m_first(first), m_names(names), m_unusedNames(names), m_isInverted(isInverted)
{
    const char *function = QTest::currentTestFunction();
    if (!function) // -datatags only lists the cases.
        return;
    if (!currentPlacement().others) // Its other cases would never run.
        qFatal("%s uses a Sample, so it must be tagged SAMPLED or EXHAUSTIVE", function);
    if (!testFunctionsOf(*runningSuite, currentTestPart()).contains(function)) // It would pass without running a case.
        qFatal("%s has no case in this part", function);
    const bool isInRow = qstrlen(QTest::currentDataTag()) > 0;
    if (samplesInUse > 0 || (isInRow && functionWithSampledRows == function))
        qFatal("%s nests two Samples, so the cases that only one of them selects would never run", function);
    if (!isInRow)
        functionWithSampledRows = function;
}

Sample::~Sample()
{
    samplesInUse -= m_cases > 0;
    if (!QTest::currentTestFunction() || QTest::currentTestFailed()) // After a failure, the loop may have ended early.
        return;
    if (!m_unusedNames.isEmpty())
        qFatal("%s has no case \"%s\"", QTest::currentTestFunction(), qPrintable(m_unusedNames.constFirst()));
    if (m_sampled == 0 || m_sampled == m_cases)
        qFatal("%s samples %d of its %d cases", QTest::currentTestFunction(), m_sampled, m_cases);
}

bool Sample::selects(const QString &name)
{
    const bool isInSample = m_stride > 0 ? m_cases % m_stride == m_first : m_names.contains(name) != m_isInverted;
    m_unusedNames.removeAll(name);
    samplesInUse += m_cases++ == 0;
    m_sampled += isInSample;
    const TestPart part = currentTestPart();
    const Placement placement = currentPlacement();
    return part == TestPart::All || part == (isInSample ? placement.sample : placement.others);
}

Sample::Row Sample::newRow(const QString &tag)
{
    return Row(selects(tag) ? &QTest::newRow(tag.toUtf8().constData()) : nullptr);
}

} // namespace retrylab
