#include "export/codegen/savedprogram.h"

#include "export/codegen/codetemplate.h"
#include "export/codegen/servercode.h"
#include "support/i18n/contexts.h"

namespace retrylab {

namespace {

/// False if the first attempt skips this kill point, because a lookup finds the result that the attempt itself stored.
bool isReached(const Design &design, int gap)
{
    QList<StepTarget> withResult;
    bool isAnswered = false, hasBegun = false;
    for (int i = 0; i < design.steps.size(); ++i) {
        const Step step = design.steps[i];
        const bool isSkipped = isAnswered && step != Step::Reply && !(step == Step::Commit && hasBegun);
        if (i == gap)
            return !isSkipped;
        if (isSkipped)
            continue;
        hasBegun = beginsTransaction(step) || (hasBegun && step != Step::Commit);
        isAnswered = isAnswered || (isRead(step) && withResult.contains(targetOf(step)));
        // A reservation has no result yet, and a job without a key cannot be looked up.
        if (isWrite(step) && step != Step::ReserveRecord && (!storesJob(step) || usesJobKey(step)))
            withResult.append(targetOf(step));
    }
    return true;
}

} // namespace

Result<QString> savedProgram(const Experiment &experiment, CodeLanguage language)
{
    const Design &design = experiment.design;
    const FaultPlace &chosen = experiment.fault.place; // A program cannot be killed inside a step.
    const FaultPlace wanted = FaultPlace::beforeStep(chosen.step()).withRelayStep(chosen.relayStep());
    QStringList points;
    for (const Case &one : killPointCases(experiment)) {
        const FaultPlace &place = one.experiment.fault.place;
        const bool isWanted = !wanted || place == wanted;
        if (isWanted && (!place.step() || isReached(design, *place.step())))
            points << one.id;
    }
    if (points.isEmpty())
        return Error{ErrorCode::BadArgument,
                     CodeText::tr("The first attempt never reaches that kill point, because it finds the record that it has "
                                  "just stored."),
                     {}};

    const bool isPython = language == CodeLanguage::Python;
    const auto literals = [&](const QStringList &texts) {
        QStringList all;
        for (const QString &text : texts)
            all << codeLiteral(text, language);
        return all;
    };
    CodeTemplate code(design, language);
    const bool hasAge = code.needs("age");
    const QString heading = CodeText::tr("Kill point, last reply, and (jobs, records) after the kill and after the retry:");
    if (isPython && std::any_of(heading.begin(), heading.end(), [](QChar c) { return c.unicode() > 127; }))
        code.need("letters"); // Some terminals cannot print non-ASCII text.
    const QString
        needs = isPython
                    ? CodeText::tr("Requires only Python 3.8 or later.")
                    : CodeText::tr(
                          "Requires Node 22.13 or later, which includes SQLite. On older versions: npm install better-sqlite3");
    code.set("needs", needs);
    code.set("needed", codeLiteral(needs, language));
    code.set("design", CodeText::tr("Design: %1").arg(inOneLine(design.title())));
    code.set("about",
             CodeText::tr(
                 "A worker process handles a request and is killed with SIGKILL between two steps. The client then retries."));
    code.set("points", literals(points).join(QStringLiteral(",\n") + QString(isPython ? 15 : 21, u' ')));
    code.set("request",
             literals({experiment.request.scope, experiment.request.rid, experiment.request.payload}).join(QStringLiteral(", ")) +
                 (hasAge ? QStringLiteral(", 0") : QString()) + (code.needs("version") ? QStringLiteral(", \"\"") : QString()));
    code.set("start", code.needs("clock") ? QStringLiteral(", 0") : QString());
    code.set("tables", code.tables().join(u'\n'));
    code.set("messageid", experiment.receiverRecognises ? QStringLiteral("INTEGER UNIQUE") : QStringLiteral("INTEGER"));
    code.set("experiment", CodeText::tr("The experiment"));
    code.set("outside", CodeText::tr("External services: a ROLLBACK on the server cannot undo their effects."));
    code.set("gap", CodeText::tr("Kill point: if selected, the worker reports it and waits to be killed."));
    code.set("memory", CodeText::tr("The killed server's in-memory state is lost."));
    code.set("answered", CodeText::tr("The client gets its reply; only the relay is killed."));
    code.set("clock", CodeText::tr("Advance the clock instead of waiting."));
    code.set("modules", CodeText::tr("Loading modules this way works both in CommonJS and in an ES module."));
    code.set("heading", heading);
    code.set("last", killPointId(design, int(design.steps.size())));
    code.set("server", textOfCode(serverCode(design, language, points)));
    return code.filled((isPython ? pythonTexts() : javaScriptTexts()).program).join(u'\n') + u'\n';
}

} // namespace retrylab
