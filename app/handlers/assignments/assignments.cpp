#include "handlers/assignments/assignments.h"

#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>

namespace retrylab {

namespace {

/// A supplied handler with a check-then-act race.
const Assignment &repairAssignment()
{
    using enum ProgramCheck;
    static const Assignment assignment{
        .id = QStringLiteral("repair"),
        .fileName = QStringLiteral("racy.py"),
        .starter = QStringLiteral("racy.py"),
        .schema = handlerAssignment().schema,
        .stageList = {{ProgramStage::Repair,
                       {NewRequest, Replay, OtherId, OtherScope, OtherPayload, Kill, Race, RaceOtherPayload, RaceOtherKey},
                       Race}},
        .histories = handlerAssignment().histories};
    return assignment;
}

template<typename Matches>
const Assignment &findAssignment(Matches matches, const Assignment &fallback = handlerAssignment())
{
    const QList<const Assignment *> all = assignments();
    const auto found = std::ranges::find_if(all, [&matches](const Assignment *one) { return matches(*one); });
    return found == all.end() ? fallback : **found;
}

} // namespace

QList<const Assignment *> assignments()
{
    return {&handlerAssignment(), &repairAssignment(), &outboxAssignment(), &paymentAssignment(), &clientAssignment()};
}

QStringList assignmentIds()
{
    QStringList ids;
    for (const Assignment *one : assignments())
        ids << one->id;
    return ids;
}

const Assignment &assignmentWithId(QStringView id)
{
    return findAssignment([&id](const Assignment &one) { return one.id == id; });
}

const Assignment &assignmentOf(ProgramStage stage)
{
    return findAssignment([stage](const Assignment &one) { return one.stages().contains(stage); });
}

const Assignment &likelyAssignmentOf(const QString &path, const QString &code)
{
    const auto hasName = [name = QFileInfo(path).fileName()](const Assignment &one) { return one.fileName == name; };
    const auto callsService = [&code](const Assignment &one) {
        return one.service && code.contains(QRegularExpression(
                                  QStringLiteral(R"(\bservices(?:\.|\s+import\b[^\n]*\b)%1\b)").arg(one.service->function)));
    };
    return findAssignment(callsService, findAssignment(hasName));
}

} // namespace retrylab
