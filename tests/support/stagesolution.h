#pragma once

#include "handlers/assignments/assignments.h"
#include "handlers/stages/modelsolution.h"
#include "handlers/stages/stagetext.h"
#include "handlers/stages/starter.h"

namespace retrylab {

/// The starter after following the last hint of each of the first `stages` stages.
inline QString codeAfterHints(int stages)
{
    return stages == 0 ? starterCode() : hintedCode(handlerAssignment().stages().at(stages - 1));
}

inline const QString kChargeCall = R"py(        try:
            services.charge(
                scope, payload, key=repr((scope, rid)))
        except services.KeyConflict:
            return "PAYLOAD_CONFLICT"
)py";

/// A correct program for an assignment with a single stage, in a form that is easy to edit. It is the code of the hints, except
/// that the payment makes kChargeCall first, which leaves every retry to the key.
inline QString solutionOf(ProgramStage stage)
{
    const QString begin = "        db.execute(\"BEGIN IMMEDIATE\")\n";
    if (stage == ProgramStage::Payment)
        return starterCode(paymentAssignment())
            .remove("        services.charge(scope, payload)\n")
            .replace(begin, kChargeCall + begin);
    return hintedCode(stage).replace(R"py(
            "INSERT INTO outbox(scope, payload)"
            " VALUES(?, ?)", (scope, payload))
        db.execute("COMMIT"))py",
                                     R"py("INSERT INTO outbox(scope, payload) VALUES(?, ?)", (scope, payload))
        db.execute("COMMIT")  # With the email.)py");
}

} // namespace retrylab
