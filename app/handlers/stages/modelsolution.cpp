#include "handlers/stages/modelsolution.h"

#include "handlers/assignments/assignments.h"
#include "handlers/stages/stagetext.h"
#include "handlers/stages/starter.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

struct SolutionText
{
    Q_DECLARE_TR_FUNCTIONS(Stages)
};

struct SolutionComment
{
    QString code; ///< The comment goes above the first statement that contains this.
    QString text;
};

QList<ProgramStage> stagesSolvedWith(ProgramStage last)
{
    const QList<ProgramStage> stages = assignmentOf(last).stages();
    return stages.first(stages.indexOf(last) + 1);
}

/// The position of the first line that contains `text`.
qsizetype startOfLineWith(const QString &code, const QString &text)
{
    Q_ASSERT(code.contains(text));
    return code.lastIndexOf(u'\n', code.indexOf(text)) + 1;
}

void insertAbove(QString &code, const QString &text, const QString &lines)
{
    code.insert(startOfLineWith(code, text), lines + u'\n');
}

/// Removes the lines from the one that contains `first` up to, but not including, the next one that contains `end`.
QString takeCodeLines(QString &code, const QString &first, const QString &end)
{
    const qsizetype start = startOfLineWith(code, first), length = startOfLineWith(code.sliced(start), end);
    QString lines = code.sliced(start, length);
    code.remove(start, length);
    return lines;
}

/// Puts the code of the stage's last hint where that hint says.
void followHint(QString &code, ProgramStage stage)
{
    const QString hint = stageText(stage).code;
    switch (stage) {
    case ProgramStage::Replay: {
        const QString insertJob = takeCodeLines(code, u"job = "_s, u"NEW {job}"_s);
        return insertAbove(code, u"NEW {job}"_s, QString(hint).replace(u"        # job = ...\n"_s, insertJob));
    }
    case ProgramStage::Conflict: return insertAbove(code, u"if old:"_s, hint);
    case ProgramStage::Crash:
        insertAbove(code, u"job = "_s, hint.section(u'\n', 0, 0));
        return insertAbove(code, u"NEW {job}"_s, hint.section(u'\n', -1));
    case ProgramStage::Race:
    case ProgramStage::Repair:
        takeCodeLines(code, u"\"BEGIN"_s, u"job = "_s);
        return insertAbove(code, u"old = "_s, hint.section(u'\n', 0, 0));
    case ProgramStage::PowerCut: takeCodeLines(code, u"synchronous=OFF"_s, u"try:"_s); return insertAbove(code, u"try:"_s, hint);
    case ProgramStage::Outbox:
        takeCodeLines(code, u"services.mail"_s, u"NEW {job}"_s);
        code.replace(u"job))\n"_s, uR"py(job))
        db.execute(
            "INSERT INTO outbox(scope, payload)"
            " VALUES(?, ?)", (scope, payload))
)py"_s);
        code.replace(u"    pass\n"_s, u"    db = sqlite3.connect(path, isolation_level=None)\n%1\n    db.close()\n"_s.arg(hint));
        return;
    case ProgramStage::Payment:
        takeCodeLines(code, u"services.charge"_s, u"COMMIT"_s);
        insertAbove(code, u"def submit"_s, hint + u"\n\n"_s);
        insertAbove(code, u"REPLAY {"_s, u"            pay(db, scope, rid, payload, old[1])"_s);
        return insertAbove(code, u"NEW {job}"_s, u"        pay(db, scope, rid, payload, job)"_s);
    case ProgramStage::Client:
        code = u"import random\nimport time\n"_s + code.first(startOfLineWith(code, u"for _ in"_s)) + hint + u'\n';
    }
}

/// Each must fit on one line of half a window.
QList<SolutionComment> solutionComments(ProgramStage stage)
{
    switch (stage) {
    case ProgramStage::Replay: return {{u"REPLAY {"_s, SolutionText::tr("A retry gets the first result.")}};
    case ProgramStage::Conflict: return {{u"!= payload"_s, SolutionText::tr("Same key, other payload: not a retry.")}};
    case ProgramStage::Crash: return {{u"\"COMMIT"_s, SolutionText::tr("Commit the job and its record together.")}};
    case ProgramStage::Race:
    case ProgramStage::Repair: return {{u"BEGIN IMMEDIATE"_s, SolutionText::tr("Take the write lock before the lookup.")}};
    case ProgramStage::PowerCut: return {{u"=EXTRA"_s, SolutionText::tr("Even the last commit survives a power cut.")}};
    case ProgramStage::Outbox:
        return {{u"INTO outbox"_s, SolutionText::tr("Commits together with the job.")},
                {u"services.mail"_s, SolutionText::tr("Every attempt sends the same key.")},
                {u"UPDATE outbox"_s, SolutionText::tr("Mark it only after the call.")}};
    case ProgramStage::Payment:
        return {{u"services.charge"_s, SolutionText::tr("Every attempt sends the same key.")},
                {u"INTO paid"_s, SolutionText::tr("Mark it only after the call.")},
                {u"payload, old[1])"_s, SolutionText::tr("Resume an unfinished payment.")}};
    case ProgramStage::Client:
        return {{u"uuid4"_s, SolutionText::tr("Every attempt sends the same key.")},
                {u"deadline = "_s, SolutionText::tr("Stop before the server forgets the key.")},
                {u"time.sleep"_s, SolutionText::tr("Exponential backoff with jitter.")}};
    }
    return {};
}

void addSolutionComment(QString &code, const SolutionComment &comment)
{
    // The statement may begin with a call on the line above.
    const QRegularExpression statement(uR"((?m)^( *)(?:.*\(\n)?.*)"_s + QRegularExpression::escape(comment.code));
    const QRegularExpressionMatch match = statement.match(code);
    Q_ASSERT(match.hasMatch());
    code.insert(match.capturedStart(), match.captured(1) + u"# "_s + comment.text + u'\n');
}

} // namespace

QString hintedCode(ProgramStage stage)
{
    QString code = starterCode(assignmentOf(stage));
    for (const ProgramStage solved : stagesSolvedWith(stage))
        followHint(code, solved);
    return code;
}

QString modelSolution(ProgramStage stage)
{
    // After the repair, this is harmless, but it would still hide the next mistake.
    QString code = hintedCode(stage).replace(u"OR IGNORE INTO requests"_s, u"INTO requests"_s);
    for (const ProgramStage solved : stagesSolvedWith(stage)) {
        for (const SolutionComment &comment : solutionComments(solved))
            addSolutionComment(code, comment);
    }
    return code;
}

bool mayShowSolution(ProgramStage stage, const QList<ProgramStage> &passed)
{
    return std::ranges::all_of(stagesSolvedWith(stage), [&passed](ProgramStage solved) { return passed.contains(solved); });
}

} // namespace retrylab
