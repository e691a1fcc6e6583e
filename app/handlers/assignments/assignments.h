#pragma once

#include "handlers/checks/assignment.h"

namespace retrylab {

const Assignment &outboxAssignment();
const Assignment &paymentAssignment();
const Assignment &clientAssignment();

/// The handler is first.
QList<const Assignment *> assignments();
QStringList assignmentIds();
/// The handler, if the ID is unknown.
const Assignment &assignmentWithId(QStringView id);
const Assignment &assignmentOf(ProgramStage stage);
/// Judged by the service that the code calls, or else by the name of its file. The handler, if neither tells.
const Assignment &likelyAssignmentOf(const QString &path, const QString &code);

} // namespace retrylab
