#include "program/programreport.h"

#include <algorithm>

namespace retrylab {

const ExecutedStep &ProgramFailure::cause() const
{
    const auto fault = std::find_if(steps.crbegin(), steps.crend(), [](const ExecutedStep &one) { return one.step.isFault(); });
    return fault == steps.crend() ? steps.constLast() : *fault;
}

QString ProgramFailure::lesson() const
{
    // A kill between two writes to the database is harmless unless the journal is off.
    const auto &op = cause().result.op;
    const bool isTornCommit = cause().step.kind == ProgramStep::Kind::Kill && op && op->role == FileRole::Database &&
                              op->kind == FileOpKind::Write;
    return lessonFor(check, isTornCommit ? ProgramFault::Corrupt : violation.fault);
}

ProgramReport::ProgramReport()
{
    for (const ProgramCheck check : programChecks())
        checks.append({check});
}

QList<ProgramFailure> ProgramReport::failures() const
{
    QList<ProgramFailure> all;
    for (const CheckResult &one : checks)
        all += one.failures;
    return all;
}

int ProgramReport::count(CheckResult::Status status) const
{
    return int(std::ranges::count(checks, status, &CheckResult::status));
}

} // namespace retrylab
