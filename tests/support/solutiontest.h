#pragma once

#include "handlers/stages/handlertest.h"
#include "support/files/atomicwrite.h"
#include "support/programtest.h"
#include "support/stagesolution.h"

namespace retrylab {

/// The edits are alternately a text of the hints' solution and its replacement.
inline QString editedSolution(ProgramStage stage, const QStringList &edits)
{
    QString code = solutionOf(stage);
    for (qsizetype i = 0; i < edits.size(); i += 2) {
        if (!code.contains(edits[i]))
            qFatal("the solution lacks %s", qPrintable(edits[i]));
        code.replace(edits[i], edits[i + 1]);
    }
    return code;
}

/// Edits that move the payment's call back to where the starter has it, followed by `more`.
inline QStringList chargingUnderLock(const QStringList &more = {})
{
    const QString insert = "(scope, rid, payload, job))\n";
    return QStringList{kChargeCall, "", insert, insert + kChargeCall} + more;
}

/// Runs the check with this ID, and one history of each of its prerequisites.
inline ProgramReport testOneCheck(const QString &code, ProgramStage stage, const QString &check, bool testsEveryRule = false)
{
    const Assignment &assignment = assignmentOf(stage);
    const QTemporaryDir folder;
    const QString path = folder.filePath(assignment.fileName);
    if (!writeWhole(path, code.toUtf8()))
        qFatal("cannot write %s", qPrintable(path));
    ProgramAttackOptions options = courseOptions(assignment, path);
    options.testsEveryRule = testsEveryRule;
    return testOnly("python3 -S " + path, checksNamed(check, assignment), options);
}

} // namespace retrylab
