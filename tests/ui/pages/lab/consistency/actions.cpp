#include "ui/pages/lab/consistency/actions.h"

#include "export/lecture/scenario.h"

#include <algorithm>
#include <array>
#include <utility>

namespace retrylab::consistency {

namespace {

struct ActionKind
{
    int weight = 1;
    QString name;
    QStringList values = {}; ///< Repeat one to make it more likely.
};

QStringList upTo(int count)
{
    QStringList numbers;
    for (int i = 0; i < count; ++i)
        numbers << QString::number(i);
    return numbers;
}

/// Most names are the object names of actions, buttons and fields; PageDriver::dispatch() has the others.
const QList<ActionKind> &actionKinds()
{
    static const QList<ActionKind> kinds = [] {
        QStringList designs, scenarioIds;
        for (const Design &design : builtInDesigns())
            designs << design.id;
        for (const Scenario &scenario : scenarios())
            scenarioIds << scenario.id();
        return QList<ActionKind>{
            {130, "run"},
            {45, "step", {"1", "1", "2", "3", "5", "8"}},
            {25, "kill"},
            {55, "retry"},
            {8, "retryInSteps"},
            {45, "deleteRecords"},
            {90, "reconcile"},
            {8, "reset"},
            {4, "clockHour"},
            {4, "clockDay"},
            {2, "clockBack"},

            {45, "design", designs},
            {35, "killPoint", upTo(9)},
            {20, "relayKillPoint", upTo(4)},
            {12, "noKillPoint"},
            {12, "loseReply"},
            {20, "cutPower"},
            {8, "killProcess"},
            {22, "synchronous", {"0", "0", "1", "1", "2", "3"}},
            {12, "journal", upTo(int(allJournals().size()))},
            {25, "clients", {"1", "1", "1", "1", "2", "2", "2", "2", "3", "3", "3", "3", "4", "5", "12"}},
            {24, "clientMode", {"single", "different", "same", "same", "continuous", "continuous"}},
            {3, "killInside", upTo(12)},
            {20, "killTarget", {"anywhere", "anywhere", "anywhere", "first", "20", "50"}},
            {2, "cutAfterRequests", {"0", "4"}},
            {15, "stopTraffic"},
            {20, "cutTraffic"},
            {30, "killTrafficWorker", {"1", "2", "3"}},
            {5, "tries", {"1", "2", "3", "3", "5"}},
            {3, "emptyFirst"},
            {2, "retryDesign", {"0", "0", "0", "1", "5", "6"}},
            {8, "service", {"0", "0", "1", "2", "3"}},
            {5, "recognises"},
            {5, "relays", {"1", "2"}},
            {3, "retryAs", {"0", "0", "1", "2", "3"}},
            {3, "requestsEach", {"1", "1", "2", "3"}},
            {2, "firstTryDelay", {"0", "0", "1000"}},
            {2, "timeout", {"50", "300"}},
            {2, "backoff", {"0", "100", "2000"}},
            {1, "lockWait", {"0", "5000"}},
            {1, "jitter", {"0", "50"}},
            {2, "keepRecords", {"", "1h"}},
            {2, "retryAfter", {"", "2m", "2h"}},
            {3, "payload", {"report", "invoice"}},
            {2, "rid", {"request-7", "request-8"}},

            {45, "rewind", upTo(101)},
            {15, "rewindToMessage", upTo(6)},
            {8, "resume"},
            {30, "timeline", upTo(50)},
            {15, "jobs", upTo(4)},
            {5, "requests", upTo(4)},
            {80, "loseMessage"},
            {80, "doubleMessage"},
            {80, "holdMessage"},
            {80, "letMessageArrive"},
            {20, "stepWorker1"},
            {20, "stepWorker2"},
            {10, "killWorker1"},

            {25, "showGuarantees"}, // A session starts without them, because they triple its cost.
            {3, "compareLevels"},
            {60, "levelGrid", upTo(45)},
            {30, "cutOutcomes", upTo(3)},
            {20, "raceFailure"},

            {22, "scenario", scenarioIds},
            {8, "ownSettings"},
            {4, "present"},
            {25, "whatIf"},
            {25, "pageDown"},
            {6, "pageUp"},
            {5, "asks"},
            {100, "predict1"},
            {3, "moreSettings"},
            {20, "labTabs", {"0", "0", "0", "0", "1", "3"}},
            {15, "nextStep"},
            {2, "stepIntoFileOperations"},
            {2, "reopen"},
        };
    }();
    return kinds;
}

} // namespace

ActionSource::ActionSource(QRandomGenerator &random) : m_random(random)
{
    constexpr std::array factors{0, 1, 1, 1, 2, 5};
    for (const ActionKind &kind : actionKinds()) {
        const int factor = kind.name == "run" ? 2 : factors.at(random.bounded(int(factors.size())));
        m_limits << m_limits.value(m_limits.size() - 1) + kind.weight * factor;
    }
}

Action ActionSource::next()
{
    auto kind = actionKinds().begin() +
                (std::ranges::upper_bound(m_limits, m_random.bounded(m_limits.constLast())) - m_limits.begin());
    if (std::exchange(m_isFirst, false))
        kind = std::ranges::find(actionKinds(), QString("design"), &ActionKind::name);
    return kind->values.isEmpty() ? kind->name : kind->name + u'=' + kind->values[m_random.bounded(int(kind->values.size()))];
}

QStringList actionNames()
{
    QStringList names;
    for (const ActionKind &kind : actionKinds())
        names << kind.name;
    return names;
}

QList<Action> runWithSeveralClients(QRandomGenerator &random)
{
    const auto oneOf = [&random](const QStringList &list) { return list[random.bounded(int(list.size()))]; };
    const auto draw = [&oneOf](const QString &name) {
        const QStringList values = std::ranges::find(actionKinds(), name, &ActionKind::name)->values;
        return values.isEmpty() ? name : name + u'=' + oneOf(values);
    };
    QList<Action> actions{draw("design"),
                          "clientMode=" + oneOf({"different", "different", "different", "same", "continuous"}),
                          QString("clients=%1").arg(random.bounded(2, 11)),
                          draw(oneOf({"killPoint", "killPoint", "relayKillPoint"})),
                          oneOf({"killProcess", "cutPower"}),
                          draw("synchronous"),
                          draw("journal")};
    for (int count = random.bounded(4); count > 0; --count) {
        actions << oneOf({"tries=1", "tries=5", "service=1", "service=2", "service=3", "recognises", "relays=2", "retryAs=1",
                          "requestsEach=2", "firstTryDelay=1000", "timeout=50", "backoff=0", "lockWait=0", "jitter=50",
                          "retryAfter=2h", "keepRecords=1h", "killTarget=50", "cutAfterRequests=4"});
    }
    return actions << "run"
                   << oneOf({"retry", "deleteRecords retry", "reconcile", "timeline=3", "jobs=1", "rewind=50", "nextStep",
                             "cutOutcomes=1"})
                          .split(u' ');
}

bool isFollowUp(const Action &action)
{
    return action.startsWith("clock") ||
           QStringList{"retry", "retryInSteps", "deleteRecords", "reconcile", "kill"}.contains(action);
}

} // namespace retrylab::consistency
