#pragma once

#include <QList>
#include <QRandomGenerator>

#include <numeric>

namespace retrylab {

/// Seeded kill points, drawn without replacement, so that a short run already hits each of them. The order is the same on every
/// machine.
class KillPointDeck
{
public:
    KillPointDeck(int seed, int stream, int killPoints) : m_random(quint32(seed) << 2 | quint32(stream)), m_size(killPoints) {}

    int draw()
    {
        if (m_left.isEmpty()) {
            m_left.resize(m_size);
            std::iota(m_left.begin(), m_left.end(), 0);
        }
        return m_left.takeAt(qsizetype((m_random.generate() * quint64(m_left.size())) >> 32));
    }

private:
    QRandomGenerator m_random;
    int m_size;
    QList<int> m_left;
};

} // namespace retrylab
