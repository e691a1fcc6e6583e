#include "support/base/sorting.h"
#include "support/testprogram.h"

#include <QRandomGenerator>

#include <algorithm>

using namespace retrylab;

/// The standard library's algorithms are the oracle.
class TestSorting : public QObject
{
    Q_OBJECT

    /// A key with many ties, and a text that identifies the item.
    using Item = std::pair<int, QString>;

private Q_SLOTS:
    void agreesWithTheStandardLibrary()
    {
        QRandomGenerator random(1);
        const auto isOdd = [](const Item &item) { return item.first % 2 == 1; };
        for (int count = 0; count < 100; ++count) {
            QList<Item> original;
            for (int i = 0; i < count; ++i)
                original.append({random.bounded(1 + count / 3), QString::number(i)});
            QList<Item> expected = original, sorted = original;
            std::ranges::stable_sort(expected, {}, &Item::first);
            stableSortBy(sorted, &Item::first);
            QCOMPARE(sorted, expected);

            expected = sorted = original;
            std::stable_partition(expected.begin(), expected.end(), isOdd);
            moveToFront(sorted, isOdd);
            QCOMPARE(sorted, expected);
        }
    }

    void leavesASharedCopyUnchanged()
    {
        const QList<int> original{2, 3, 1};
        QList<int> sorted = original;
        stableSort(sorted, std::greater());
        QCOMPARE(sorted, QList<int>({3, 2, 1}));
        QCOMPARE(original, QList<int>({2, 3, 1}));
    }
};

RETRYLAB_TEST(TestSorting)
#include "tst_sorting.moc"
