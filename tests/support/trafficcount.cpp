#include "support/trafficcount.h"

#include "support/harm/harmoracle.h"

namespace retrylab {

QString countTraffic(const Recording &run, const QString &labFile)
{
    const ExpectedRun expected = expectedResult(run, labFile);
    if (!expected.skipReason.isEmpty())
        return expected.skipReason;
    int once = 0, duplicate = 0, lost = 0, other = 0;
    for (const ExpectedOperation &one : expected.operations) {
        const bool isOnce = one.verdict == u"once" && one.unsent == 0;
        once += int(isOnce);
        duplicate += int(one.harms.contains(u"duplicate"));
        lost += int(one.harms.contains(u"lost"));
        other += int(!isOnce && one.verdict != u"duplicate" && one.verdict != u"lost");
    }
    return QString("%1,%2,%3,%4,%5").arg(expected.operations.size()).arg(once).arg(duplicate).arg(lost).arg(other);
}

} // namespace retrylab
