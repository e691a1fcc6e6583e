#pragma once

#include "course/lessons/prose.h"
#include "course/lessons/puzzlemove.h"
#include "model/history/commitanalysis.h"
#include "model/history/faultkind.h"

#include <QList>
#include <QMap>
#include <QString>

#include <optional>

namespace retrylab {

/// Something that a lesson has run for real. Its findings go by its name.
struct LessonRun
{
    enum class Kind {
        Processes, ///< The experiment, and then the follow-ups on the same file.
        Schedules, ///< Every order of the experiment's workers, all with the same request.
        PowerCut,  ///< What cuts of the power can leave of a few commits, with the experiment's file settings.
        Attack,    ///< A repaired server is attacked, until something breaks it.
        Traffic,   ///< Each client sends its next request when it has finished the last one.
    };
    struct FollowUp
    {
        enum class Kind {
            Ask,
            DeleteRecords,
            Wait,      ///< The lab's clock is set on.
            Reconcile, ///< With the payment service.
        };
        QString id;
        Kind kind = Kind::Ask;
        QString payload;    ///< Ask: another one than before; empty: the same.
        qint64 seconds = 0; ///< Wait.
        bool operator==(const FollowUp &) const = default;
    };
    QString id;
    Kind kind = Kind::Processes;
    Experiment experiment;
    QList<FollowUp> then;
    std::optional<Design> mends; ///< Attack: what the server was before. Its work is still to be done.

    /// What it is, in the present language.
    /// The experiment to show. For a power cut, that is one commit that is cut off after its reply.
    Experiment illustration() const;
    QString title() const;
    QStringList titleParts() const;
    /// The moments at which it can be looked at: "killed", "end" and the follow-ups; "all" and "shortest"; "cut".
    QStringList moments() const;
    bool operator==(const LessonRun &) const = default;
};

/// "main.end.jobs": what is to be known of a run at a moment.
struct FactName
{
    QString run;
    QString moment;
    QString fact;

    QString text() const { return run + u'.' + moment + u'.' + fact; }
    /// Nothing if it has not three parts.
    static std::optional<FactName> fromText(QStringView text);
    bool operator==(const FactName &) const = default;
};

/// "main.end.verdict = once": holds or not, once the run was made.
struct Condition
{
    FactName fact;
    QString value;
    bool operator==(const Condition &) const = default;
};

/// A wrong answer that many give. It tells of a picture of the world that the learner's own run contradicts.
struct Mistake
{
    QString answer;           ///< As in grading.h. For Choose a run that was picked and should not be; with '-' before it, one left out.
    QString run, moment;      ///< Where the run contradicts it.
    QList<Condition> because; ///< What the answer to it says in words: where a run bears it out, it is told.
};

/// Something to do, instead of something to say.
struct Task
{
    QList<FaultKind> means;   ///< Break: all that may be done to the run.
    LessonRun solution;   ///< Break: a run that reaches the goal, shown in the lab if there is no `play`. Mend: its design.
    int fewest = 0;       ///< Acts or moves that it takes: the shortest way known.
    int mostMoves = 0;    ///< Mend: how deep "lessons check" searches for a solution. The learner has no limit.
    QList<Step> offered;  ///< Mend: steps that can be added.
    QMap<FaultKind, int> limits; ///< Break: how often an action may be used. Others are unlimited.
    QList<PuzzleMove> play;      ///< Break: the solution, move by move.
    bool resends = false;        ///< Break: a finished request can be sent again after a clock jump or a deletion.
    bool duplicates = true;      ///< Break: the message faults include duplication.
};

/// What the learner is asked. None carries its answer: a run gives it.
struct Question
{
    enum class Kind {
        Predict,   ///< The value of a fact.
        KillPoint, ///< A kill point of a run, so that the condition holds.
        Choose,    ///< Those of several runs for which the condition holds.
        Explain,   ///< Free text, to be compared with the model answer of the prose. Not graded.
        Break,     ///< Do something to a run so that the condition holds at its end: a number, or more than that.
        Mend,      ///< Repair a run's server by a few moves of its steps.
        Review,    ///< Whether a handler survives the class of faults that has the question's ID; see reviews.h.
    };
    QString id;
    Kind kind = Kind::Predict;
    FactName fact;      ///< Predict.
    QStringList offer;  ///< Predict: the replies or verdicts to choose from; empty: all there are.
    Condition wanted;   ///< KillPoint, Choose and Break; for Choose its run is left open. Mend: only its run.
    QStringList runs;   ///< Choose.
    QList<Mistake> mistakes;
    Task task;          ///< Break and Mend.
    bool isTask() const { return kind == Kind::Break || kind == Kind::Mend; }
    /// What was predicted counts as it was first.
    bool isGraded() const { return kind != Kind::Explain && !isTask(); }
};

/// One idea: what to read, what to run, what to predict.
struct Lesson
{
    QString id;   ///< The folder's name; that of a teacher's lesson has the name of the folder above before it.
    QString folder;
    QString sum;  ///< Of what lesson.json says, however it is written: tells versions apart.
    int level = 0; ///< 0: a lesson; 1 to 3: an exercise, easy to hard.
    QList<LessonRun> runs;
    QList<Question> questions;
    QList<Condition> claims; ///< What the prose says in words, so that a run can check it. Never shown, never graded by.
    QMap<QString, Prose> prose; ///< By language.
    std::optional<CommitCut> picture; ///< Shown until the lesson has run.
    QString summaryRun;               ///< The ID of the run that is shown beside the summary. May be empty.

    /// In this language, or in the one that there is.
    const Prose &proseIn(const QString &language) const;
    const LessonRun *run(QStringView runId) const;
    /// What tells this run from the others that the question gives a choice of.
    QString choiceTitle(const Question &question, const QString &runId) const;
    int gradedQuestions() const;
    /// The one that is a task; nullptr: the lesson asks questions.
    const Question *task() const;
    bool isReview() const { return !questions.isEmpty() && questions.constFirst().kind == Question::Kind::Review; }
};

} // namespace retrylab
