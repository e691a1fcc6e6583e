#include "handlers/checks/historyshrinker.h"

#include <algorithm>

namespace retrylab {

namespace {

/// Histories that are one edit simpler, or much shorter. The shortest come first.
QList<ProgramHistory> simplerHistories(const ProgramHistory &history, bool keepsFaults)
{
    QList<ProgramHistory> all;
    const qsizetype size = history.size();
    if (size > 2)
        all.append({history.constLast()});
    for (qsizetype i = 0; size > 3 && i + 1 < size; ++i)
        all.append({history[i], history.constLast()});
    for (qsizetype i = size - 1; size > 1 && i >= 0; --i)
        all.append(history.first(i) + history.sliced(i + 1));
    for (qsizetype i = 0; i < size; ++i) {
        const auto replacedBy = [&](const ProgramStep &step) {
            ProgramHistory edited = history;
            edited[i] = step;
            all.append(edited);
        };
        if (history[i].isFault() && !keepsFaults)
            replacedBy(history[i].withoutFault());
        if (ProgramStep shorter = history[i]; shorter.isFault() && shorter.hourlyRuns > 1) {
            shorter.hourlyRuns /= 2;
            replacedBy(shorter);
        }
        if (const ProgramStep first = history[i].withoutFault(),
            second{.request = history[i].rival, .entry = history[i].rivalEntry};
            history[i].isRace() && !keepsFaults) {
            for (const ProgramHistory &serial : {ProgramHistory{first, second}, ProgramHistory{second, first}})
                all.append(history.first(i) + serial + history.sliced(i + 1));
        }
        if (history[i].kind == ProgramStep::Kind::SlowRace)
            replacedBy({ProgramStep::Kind::Race, history[i].request, history[i].point, history[i].rival});
    }
    return all;
}

} // namespace

ProgramHistory shrinkHistory(ProgramHistory history, bool keepsFaults, const std::function<bool(const ProgramHistory &)> &fails)
{
    while (true) {
        const QList<ProgramHistory> candidates = simplerHistories(history, keepsFaults);
        const auto simpler = std::ranges::find_if(candidates, fails);
        if (simpler == candidates.end())
            return history;
        history = *simpler;
    }
}

} // namespace retrylab
