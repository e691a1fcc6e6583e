#include "ui/pages/lab/consistency/phrases.h"

#include <QRegularExpression>

namespace retrylab::consistency {

QSet<Ending> endingsIn(const QString &label)
{
    using enum Ending;
    static const QRegularExpression otherHarm(R"( \+ (lost|duplicate|half done|reused ID accepted))");
    static const QList<std::pair<QRegularExpression, Ending>> words{
        {QRegularExpression(R"(repaired|^↩$)"), Repaired},
        {QRegularExpression(R"(\bonce\b(?!.*(repaired|gave up))|^✓$|^–$|not tested|pending|^no result$)"), Once},
        {QRegularExpression(R"(some gave up|\bnot done\b|^○$)"), Nothing},
        {QRegularExpression(R"(\bhalf\b|^◐$)"), Half},
        {QRegularExpression(R"(reused ID|^≠$)"), ReusedId},
        {QRegularExpression(R"(\bduplicate\b|^×\d+\+?$)"), Duplicate},
        {QRegularExpression(R"(\blost\b|^∅$)"), Lost},
        {QRegularExpression(R"(\bcorrupt\b|^‼$)"), Corrupt}};
    QSet<Ending> endings;
    for (const auto &[pattern, ending] : words) {
        if (QString(label).remove(otherHarm).contains(pattern))
            endings << ending;
    }
    return endings;
}

} // namespace retrylab::consistency
