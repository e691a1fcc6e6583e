#include "handlers/assignments/effectrules.h"

#include <algorithm>

namespace retrylab {

namespace {

/// Whether each effect can be assigned to a request with a key of its own (bipartite matching by backtracking).
bool canAssignEffects(QList<Effect> effects, const QList<Request> &requests)
{
    if (effects.isEmpty())
        return true;
    const Effect effect = effects.takeLast();
    return std::ranges::any_of(requests, [&](const Request &request) {
        QList<Request> rest = requests;
        rest.removeIf([&request](const Request &other) { return other.hasSameKey(request); });
        return effect.belongsTo(request) && canAssignEffects(effects, rest);
    });
}

Violation duplicateOf(const QList<Effect> &earlier, const Effect &repeated)
{
    const auto likeness = [&repeated](const Effect &one) {
        return std::tuple(one.scope == repeated.scope, one.payload == repeated.payload, one.id);
    };
    return Violation::ofEffects(ProgramFault::DuplicateEffect, {*std::ranges::max_element(earlier, {}, likeness), repeated});
}

} // namespace

std::optional<Violation> atMostOneEffectPerKey(const Specification &requests, const QList<Effect> &effects)
{
    for (qsizetype i = 0; i < effects.size(); ++i) {
        const auto isOwner = [&effect = effects[i]](const Request &one) { return effect.belongsTo(one); };
        const QList<Request> &sent = requests.everSent();
        if (std::ranges::none_of(sent, isOwner))
            return Violation::ofEffects(ProgramFault::WrongEffect, {effects[i]});
        // Counting first keeps the backtracking short.
        const QList<Effect> upToThis = effects.first(i + 1);
        const auto copies = std::ranges::count_if(
            upToThis, [&](const Effect &one) { return one.scope == effects[i].scope && one.payload == effects[i].payload; });
        if (copies > std::ranges::count_if(sent, isOwner) || !canAssignEffects(upToThis, sent))
            return duplicateOf(effects.first(i), effects[i]);
    }
    return std::nullopt;
}

QList<Request> requestsWithSimilarKeys(const QString &payload)
{
    const QString scope = QStringLiteral("77"), longId(80, u'x');
    return {{QStringLiteral("7"), scope, payload},     {scope, QStringLiteral("7"), payload},
            {scope, QStringLiteral("order"), payload}, {scope, QStringLiteral("Order"), payload},
            {scope, longId + u'1', payload},           {scope, longId + u'2', payload}};
}

Request unusualRequest(const QString &rid)
{
    return {QStringLiteral("Team: a|b,c"), rid, QStringLiteral(" It's \"100%\"; a|b,c:d\n보고서 ")};
}

} // namespace retrylab
