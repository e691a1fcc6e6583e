#pragma once

#include <QStringList>
#include <QTest>

// Tags for test functions, written before the return type. moc records them (QMetaMethod::tag()), and tests/CMakeLists.txt
// registers the ctest tests NAME.rest and NAME.exhaustive for the suites that need them. SLOW may precede EXHAUSTIVE.
#ifndef Q_MOC_RUN
#define SLOW       ///< The function runs in CI, but not in the quick tests.
#define SAMPLED    ///< The function, or its _data function, selects cases with a Sample. The other cases run in CI.
#define EXHAUSTIVE ///< Like SAMPLED, but the other cases run only with --full.
#define FULL_ONLY  ///< The function runs only with --full. Another one must cover a smaller case of the same behaviour.
#endif

namespace retrylab {

/// Every case belongs to exactly one of Quick, Rest and Exhaustive. CI runs the first two.
enum class TestPart { All, Quick, Rest, Exhaustive };

/// From RETRYLAB_PART, which is "quick", "rest", "exhaustive" or not set.
TestPart currentTestPart();
/// The names of the suite's test functions that belong to a part.
QStringList testFunctionsOf(const QMetaObject &suite, TestPart part);
/// Runs the current part of a suite, like QTest::qExec(). Functions named in the arguments take precedence.
int runSuite(QObject &suite, int argc, char *argv[]);

/// Splits the cases of a matrix into a sample and the others. The function's tags decide in which part each of them runs.
/// Destroying it aborts the suite if a listed name never came up, or if either side was empty.
class Sample
{
public:
    /// A data row that ignores its values if the case belongs to another part.
    class Row
    {
    public:
        explicit Row(QTestData *data) : m_data(data) {}
        template<typename T>
        const Row &operator<<(const T &value) const
        {
            if (m_data)
                *m_data << value;
            return *this;
        }

    private:
        QTestData *m_data;
    };

    /// Every n-th case, starting at index `first`. For a matrix, choose an n that is coprime to the number of columns.
    static Sample everyNth(int n, int first = 0) { return {n, first, {}, false}; }
    static Sample of(const QStringList &names) { return {0, 0, names, false}; }
    static Sample allBut(const QStringList &names) { return {0, 0, names, true}; }
    Q_DISABLE_COPY_MOVE(Sample)
    ~Sample();

    /// Whether the next case runs now. Call it once for each case, in a fixed order.
    bool selects(const QString &name = {});
    /// Like QTest::newRow().
    Row newRow(const QString &tag);
    /// The items that run now.
    template<typename T>
    QList<T> filter(const QList<T> &items)
    {
        QList<T> selected;
        for (const T &item : items) {
            if (selects())
                selected << item;
        }
        return selected;
    }

private:
    Sample(int stride, int first, const QStringList &names, bool isInverted);

    int m_stride, m_first;
    QStringList m_names, m_unusedNames;
    bool m_isInverted;
    int m_cases = 0, m_sampled = 0;
};

} // namespace retrylab
