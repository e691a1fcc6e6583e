#include "simulation/search/coverage.h"

#include <QCoreApplication>

#include <algorithm>

namespace retrylab {

namespace {

struct CoverageText
{
    Q_DECLARE_TR_FUNCTIONS(Coverage)
};

using CoverageState = CoverageLine::State;

QString faultName(const AttackReport &report, AttackKind kind)
{
    switch (kind) {
    case AttackKind::Kill: return CoverageText::tr("Kills");
    case AttackKind::Race: return CoverageText::tr("Races");
    case AttackKind::RaceAndKill: return CoverageText::tr("Races with a kill");
    case AttackKind::Messages:
        return report.omitsDuplicates ? CoverageText::tr("Lost and delayed messages") : CoverageText::tr("Message faults");
    case AttackKind::PowerCut: break;
    }
    return {};
}

CoverageLine statusOfPart(const AttackReport &report, const AttackPart &part)
{
    if (!part.complete && part.runs == 0)
        return {CoverageState::NotRun, CoverageText::tr("not covered by this search yet")}; // Another may have.
    if (!part.complete) {
        const QString why = report.cancelled || report.error ? CoverageText::tr("stopped early")
                                                             : CoverageText::tr("stopped at the run limit");
        return part.broken > 0 ? CoverageLine{CoverageState::Failed, CoverageText::tr("failure found, %1").arg(why)}
                               : CoverageLine{CoverageState::Incomplete, why};
    }
    // Only kill points are counted: they can be seen in the step diagram, unlike millions of interleavings.
    const bool isKill = part.kind == AttackKind::Kill;
    if (part.broken > 0) {
        return {CoverageState::Failed, isKill ? CoverageText::tr("failure at %1 of %2 points").arg(part.broken).arg(part.attacks)
                                              : CoverageText::tr("failure found")};
    }
    if (isKill && !report.unanswered.isEmpty()) {
        return {CoverageState::Failed,
                CoverageText::tr("no result at %1 of %2 points").arg(report.unanswered.size()).arg(part.attacks)};
    }
    const auto failsOnAKill = [](const AttackPart &one) { return one.kind == AttackKind::Kill && one.broken > 0; };
    if (part.kind == AttackKind::RaceAndKill &&
        std::ranges::any_of(report.parts, failsOnAKill)) // The second client can hide the loss.
        return {CoverageState::Incomplete, CoverageText::tr("no failure with two clients, but a kill alone is unsafe")};
    return {CoverageState::Passed,
            isKill ? CoverageText::tr("passed at all %1 points").arg(part.attacks) : CoverageText::tr("passed")};
}

CoverageLine statusOfKind(const AttackReport &report, AttackKind kind, bool isRunning)
{
    if (isRunning) {
        return std::ranges::count(report.weaknesses, kind, &Weakness::kind) > 0
                   ? CoverageLine{CoverageState::Failed, CoverageText::tr("failure found, %1").arg(CoverageText::tr("running…"))}
                   : CoverageLine{CoverageState::Running, CoverageText::tr("running…")};
    }
    const auto part = std::ranges::find(report.parts, kind, &AttackPart::kind);
    return statusOfPart(report, part == report.parts.end() ? AttackPart{kind} : *part);
}

} // namespace

QList<CoverageLine> coverageChecklist(const AttackReport &report, std::optional<AttackKind> running)
{
    QList<CoverageLine> lines;
    for (const AttackKind kind : {AttackKind::Kill, AttackKind::Race, AttackKind::RaceAndKill, AttackKind::Messages}) {
        const CoverageLine status = statusOfKind(report, kind, running == kind);
        lines << CoverageLine{status.state, CoverageText::tr("%1: %2").arg(faultName(report, kind), status.text)};
    }
    return lines;
}

} // namespace retrylab
