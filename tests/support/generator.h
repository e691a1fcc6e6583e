#pragma once

#include "model/design/design.h"

#include <QRandomGenerator>
#include <QStringList>

#include <limits>
#include <optional>

namespace retrylab {

/// Seeded values for property tests. Defaults, extremes and awkward text come up often.
class Generator
{
public:
    explicit Generator(quint32 seed) : m_random(seed) {}

    int between(int low, int high) { return m_random.bounded(low, high + 1); }
    bool flag() { return between(0, 1) == 1; }
    int count() { return between(0, 3); }
    template<typename T>
    T oneOf(const QList<T> &list)
    {
        return list[between(0, int(list.size()) - 1)];
    }
    template<typename Enum>
    Enum upTo(Enum last)
    {
        return Enum(between(0, int(last)));
    }
    template<typename T>
    std::optional<T> maybe(const T &value)
    {
        return flag() ? std::optional(value) : std::nullopt;
    }

    qint64 number()
    {
        using Limits = std::numeric_limits<qint64>;
        return oneOf<qint64>({0, 1, -1, between(2, 9999), (1LL << 53) + 1, Limits::max(), Limits::min()});
    }
    /// Never empty.
    QString word()
    {
        QString result = "w";
        for (int i = count(); i >= 0; --i)
            result += oneOf<QString>({"a", "한글", "🙂", "\"", "\\", "'", "</script>", "<!--", "%1", "],{", " 7"});
        return result;
    }
    QString text() { return oneOf<QString>({QString(), "", "007", word(), word() + "\r\n\t\x1b" + QChar(0x2028) + word()}); }

    /// A design that can run.
    Design design()
    {
        Design made = oneOf(builtInDesigns());
        // A new field stops this from compiling until it is generated too.
        auto &[id, steps, recordKey, lease, relay, maxAge, asJson, anyPayload, title, vocabulary] = made;
        id = "own";
        title = word();
        vocabulary = upTo(Vocabulary::Queue);
        if (flag())
            steps.insert(between(0, int(steps.size())), oneOf(stepsToBuildFrom()));
        if (!relay.isEmpty() && flag())
            relay.swapItemsAt(1, 2);
        recordKey = flag();
        lease = steps.contains(Step::ReserveRecord) ? oneOf<int>({0, 1, Design::maxLeaseSeconds}) : 0;
        maxAge = oneOf<qint64>({maxAge, 1, Design::longestAgeSeconds});
        asJson = flag();
        anyPayload = flag();
        return problemOf(made) ? design() : made;
    }

private:
    QRandomGenerator m_random;
};

} // namespace retrylab
