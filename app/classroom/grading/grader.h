#pragma once

#include "classroom/grading/buildstep.h"
#include "classroom/grading/submission.h"
#include "classroom/grading/suppliedprogram.h"
#include "handlers/checks/programattack.h"

#include <QStringList>

#include <functional>
#include <optional>
#include <stop_token>

namespace retrylab {

struct GradingOptions
{
    /// Both run in the submission's private folder, and {} stands for the main file. Without a command, programs are Python.
    QString command = {};
    QString build = {};
    QString mainName = {}; ///< Overrides the choice of the main file.
    Request request;
    Journal journal = Journal::Delete;
    quint32 seed = 1;
    bool requiresStrictDurability = false;
    bool givesPartialCredit = false; ///< It affects only an assignment with rules.
    bool isUnconfined = false;       ///< Only with the teacher's agreement. Otherwise nothing starts unless canConfine().
    int timeoutMs = ProgramAttackOptions().timeoutMs;
    int buildTimeoutMs = 120'000;
    const Assignment *assignment = &handlerAssignment();
    int threads = parallelThreadCount();
    std::stop_token stop = {};
    std::function<void(const CheckResult &)> checked = {}; ///< Called on the calling thread after each check.
};

/// The result of one submission. For what is shown and stored, see graderecord.h.
struct Grade
{
    /// Why the checker was not started.
    enum class Obstacle { None, NoProgram, OtherLanguage, MainFileMissing, BuildFailed, SetupFailed };

    /// Whether the score can be published.
    enum class Status {
        Graded,
        Review, ///< The score may not reflect the student's work.
        Error,  ///< A problem on this computer prevented grading.
    };

    Status status = Status::Review;
    QString mainFile = {};      ///< For MainFileMissing, the name that was asked for.
    bool wasMainChosen = false; ///< There were several candidates.
    QByteArray code = {};       ///< The contents of the main file.
    SuppliedProgram supplied = SuppliedProgram::None;
    QStringList ignoredFiles = {};     ///< Other programs and notebooks. Without a program, all files.
    bool hasOtherSolution = false;     ///< One of them also passes a stage, but has a different score.
    bool hasUntestableProgram = false; ///< One of them could not be tested.
    bool isFromEarlierAttempt = false; ///< The latest upload could not be tested.
    QList<Submission::UnreadableFile> unreadable = {};
    std::optional<Submission::AmbiguousHandIn> ambiguous = {};
    QStringList claimedStages = {}; ///< See SubmittedFile.
    Obstacle obstacle = Obstacle::None;
    BuildResult build = {};
    ProgramReport report = {};       ///< For SetupFailed, `error` is set.
    bool givesPartialCredit = false; ///< It was requested, and the assignment has rules.
    QString privateFolder = {};      ///< Already deleted. The report's texts can still contain its path.
};

/// Finds the problems that would affect every submission, such as a command that does not exist. Runs no student's code.
Result<> checkGradingOptions(const GradingOptions &options);

/// Whether gradeSubmission() would run anything.
bool hasProgramToRun(const Submission &submission, const GradingOptions &options);

/// Writes the files to a private temporary folder, builds them, runs every check including power cuts, and deletes the folder.
/// Of several candidates for the main file, the best counts.
/// After a stop request, the result is incomplete.
/// Blocks; callable from any thread.
Grade gradeSubmission(const Submission &submission, const GradingOptions &options);

} // namespace retrylab
