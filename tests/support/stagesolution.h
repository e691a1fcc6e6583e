#pragma once

#include "handlers/assignments/assignments.h"
#include "handlers/stages/stagetext.h"
#include "handlers/stages/starter.h"

namespace retrylab {

/// The starter after following the last hint of each of the first `stages` stages.
inline QString codeAfterHints(int stages)
{
    const auto hint = [](ProgramStage stage) { return stageText(stage).code.split(u'\n'); };
    QStringList lines = starterCode().split(u'\n');
    const auto lineWith = [&lines](const char *text) { return lines.indexOf(lines.filter(QLatin1String(text)).value(0)); };
    const auto insert = [&lines](qsizetype at, const QStringList &added) { lines = lines.first(at) + added + lines.sliced(at); };
    if (stages >= 1) {
        const qsizetype at = lineWith("job = db.execute");
        const QStringList job = lines.sliced(at, 3);
        lines.remove(at, job.size());
        insert(at, hint(ProgramStage::Replay));
        const qsizetype placeholder = lineWith("# job = ...");
        lines.removeAt(placeholder);
        insert(placeholder, job);
    }
    if (stages >= 2)
        insert(lineWith("if old:"), hint(ProgramStage::Conflict));
    if (stages >= 3) {
        lines.insert(lineWith("job = db.execute"), hint(ProgramStage::Crash).constFirst());
        lines.insert(lineWith("return f\"NEW"), hint(ProgramStage::Crash).constLast());
    }
    if (stages >= 4) {
        lines.removeAt(lineWith("\"BEGIN\""));
        lines.insert(lineWith("old = "), hint(ProgramStage::Race).constFirst());
    }
    if (stages >= 5)
        lines[lineWith("synchronous=OFF")] = hint(ProgramStage::PowerCut).constFirst();
    return lines.join(u'\n');
}

/// The payment starter after following its hints.
inline QString paymentAfterHints()
{
    return starterCode(paymentAssignment())
        .remove("        services.charge(scope, payload)\n")
        .replace("def submit", stageText(ProgramStage::Payment).code + "\n\n\ndef submit")
        .replace("            return f\"REPLAY", "            pay(db, scope, rid, payload, old[1])\n            return f\"REPLAY")
        .replace("        return f\"NEW", "        pay(db, scope, rid, payload, job)\n        return f\"NEW");
}

inline const QString kChargeCall = R"py(        try:
            services.charge(
                scope, payload, key=repr((scope, rid)))
        except services.KeyConflict:
            return "PAYLOAD_CONFLICT"
)py";

/// The starter of an assignment with a single stage, after following its hints. The payment instead makes kChargeCall first,
/// which is also correct, and leaves every retry to the key.
inline QString solutionOf(ProgramStage stage)
{
    QString code = starterCode(assignmentOf(stage));
    const QString hint = stageText(stage).code + u'\n', begin = "        db.execute(\"BEGIN IMMEDIATE\")\n";
    if (stage == ProgramStage::Repair)
        return code.remove(hint).replace("    old = ", hint + "    old = ");
    if (stage == ProgramStage::Payment)
        return code.remove("        services.charge(scope, payload)\n").replace(begin, kChargeCall + begin);
    if (stage == ProgramStage::Client)
        return "import random\nimport time\n" + code.left(code.indexOf("    for _ in")) + hint;
    return code
        .replace("        db.execute(\"COMMIT\")\n        services.mail(scope, payload)\n",
                 "        db.execute(\"INSERT INTO outbox(scope, payload) VALUES(?, ?)\", (scope, payload))\n"
                 "        db.execute(\"COMMIT\")  # With the email.\n")
        .replace("    pass\n", "    db = sqlite3.connect(path, isolation_level=None)\n" + hint);
}

} // namespace retrylab
