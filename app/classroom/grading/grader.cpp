#include "classroom/grading/grader.h"

#include "classroom/grading/gradestatus.h"
#include "classroom/grading/mainfile.h"
#include "classroom/grading/rulecredit.h"
#include "classroom/grading/safenames.h"
#include "handlers/checks/programstage.h"
#include "handlers/sandbox/confinement.h"
#include "handlers/sandbox/toolchain.h"
#include "handlers/tracing/pythonfinder.h"
#include "storage/labfile/scratchfolder.h"
#include "support/files/writeerror.h"
#include "support/platform/startfailure.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QProcess>
#include <QRegularExpression>

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

constexpr QStringView kMainFilePlaceholder = u"{}";

/// Matches the first word of a command that starts the main file itself.
const QRegularExpression &mainFileAsProgram()
{
    static const QRegularExpression pattern(uR"(^(["']?)(?:\./)?\{\}\1(?=\s|$))"_s);
    return pattern;
}

/// Whether the command's program is in the student's folder, so that it cannot be looked up in advance.
bool startsSubmittedFile(const QString &command)
{
    static const QRegularExpression local(uR"(^["']?\./)"_s);
    return command.contains(local) || command.contains(mainFileAsProgram());
}

/// Where the rules can be enforced, a teacher lifts them because they are too narrow. Elsewhere, Python needs no more than
/// before.
ProgramSandbox::Trust trustFor(const GradingOptions &options)
{
    using enum ProgramSandbox::Trust;
    if (!options.isUnconfined)
        return Class;
    const bool hasOwnToolchain = !(options.command + options.build).trimmed().isEmpty();
    return canConfine() || hasOwnToolchain ? Full : UnconfinedClass;
}

/// `root` holds the copy of the submission and the checker's files.
ProgramSandbox sandboxFor(const GradingOptions &options, const QString &root, const QString &sources)
{
    QStringList toolchain = toolchainOf(QProcess::splitCommand(options.build + u' ' + options.command));
    toolchain.removeIf([&root](const QString &path) { return isWithin(root, {path}); });
    return {.trust = trustFor(options), .writable = {sources}, .readable = toolchain, .privateFolder = root + u"/private"_s};
}

/// Replaces {} after splitting the command, so that a student's file name cannot add arguments.
Result<ProgramCommand> commandInFolder(const QString &typed, const QString &folder, const QString &mainPath)
{
    QString text = typed.trimmed();
    if (const auto match = mainFileAsProgram().match(text); match.hasMatch()) {
        QFile::setPermissions(mainPath, QFile::permissions(mainPath) | QFile::ExeOwner);
        text = ProgramCommand{{mainPath}}.text() + text.sliced(match.capturedEnd());
    }
    auto command = text.isEmpty() ? ProgramCommand::fromFile(mainPath) : ProgramCommand::fromText(text, folder);
    if (!command)
        return command;
    command->directory = folder;
    for (qsizetype i = 1; i < command->argv.size() && !text.isEmpty(); ++i)
        command->argv[i].replace(u"./{}"_s, u"{}"_s).replace(u"{}"_s, mainPath);
    return command;
}

/// Names can collide once they are safe, or on a file system that ignores case. The main file is written first, so it wins.
Result<> writeSubmittedFiles(QList<SubmittedFile> files, const QString &mainFile, const QString &mainPath, const QString &folder)
{
    std::stable_partition(files.begin(), files.end(), [&mainFile](const SubmittedFile &file) { return file.path == mainFile; });
    for (const SubmittedFile &submitted : std::as_const(files)) {
        QFile file(submitted.path == mainFile ? mainPath : folder + u'/' + safeRelativePath(runnablePath(submitted.path, false)));
        auto folders = createFolder(QFileInfo(file).absolutePath());
        if (!folders && blamesMachine(folders.error().detail))
            return folders;
        const bool isOpen = file.open(QIODevice::WriteOnly | QIODevice::NewOnly | QIODevice::Unbuffered);
        if (isOpen ? !writeAll(file, submitted.data) : submitted.path == mainFile || blamesMachine(file.errorString()))
            return writeError(file.fileName(), file.errorString());
        if (isOpen && submitted.data.startsWith("#!") && !file.fileName().endsWith(u".py", Qt::CaseInsensitive))
            file.setPermissions(file.permissions() | QFile::ExeOwner); // For a command such as ./run.sh.
    }
    return Done{};
}

/// The main files to try, best first, or the reason why there is nothing to run.
struct MainFileChoice
{
    QStringList candidates = {}; ///< One empty path if the command needs no main file.
    Grade::Obstacle obstacle = Grade::Obstacle::None;
    bool isGuessed = false;
};

MainFileChoice chooseMainFiles(const Submission &submission, const GradingOptions &options)
{
    using Obstacle = Grade::Obstacle;
    if (!submission.mainFile.isEmpty())
        return {{submission.mainFile}};
    const QString command = options.command.trimmed(), commands = command + u' ' + options.build;
    const QStringList candidates = mainFileCandidates(submission.files, command.isEmpty() ? QString() : commands);
    if (!options.mainName.isEmpty()) {
        if (const QString named = findFileNamed(submission.files, options.mainName); !named.isEmpty())
            return {{named}};
        if (candidates.size() > 1)
            return {{options.mainName}, Obstacle::MainFileMissing};
    }
    if (const QString own = findFileNamed(submission.files, options.assignment->fileName);
        options.assignment != &handlerAssignment() && !own.isEmpty()) // The other files are probably other assignments.
        return {{own}};
    if (!command.isEmpty() && !commands.contains(kMainFilePlaceholder))
        return {{QString()}, submission.files.isEmpty() ? Obstacle::NoProgram : Obstacle::None};
    if (candidates.isEmpty())
        return {{}, hasSourceFile(submission) ? Obstacle::OtherLanguage : Obstacle::NoProgram};
    return {candidates, Obstacle::None, candidates.size() > 1 || !options.mainName.isEmpty()};
}

SubmittedFile submittedFileAt(const Submission &submission, const QString &path)
{
    const auto file = std::ranges::find(submission.files, path, &SubmittedFile::path);
    return file == submission.files.end() ? SubmittedFile() : *file;
}

Grade untestedGrade(const Submission &submission, const QString &mainFile, const GradingOptions &options)
{
    const Assignment &assignment = *options.assignment;
    const SubmittedFile file = submittedFileAt(submission, mainFile);
    return {.mainFile = mainFile,
            .code = file.data,
            .supplied = suppliedProgramIn(file.data, assignment),
            .unreadable = submission.unreadable,
            .ambiguous = submission.ambiguous,
            .claimedStages = file.claimedStages,
            .report = ProgramReport(assignment),
            .givesPartialCredit = options.givesPartialCredit && !assignment.rules.isEmpty()};
}

/// A build or a program that fails on a full disk or an exhausted quota looks like a student's mistake.
Result<> checkFolderIsWritable(const QString &folder)
{
    constexpr qsizetype kProbeBytes = 1 << 20;
    if (const QString cause = causeOfWriteFailure(folder + u"/probe"_s, kProbeBytes); !cause.isEmpty())
        return Error{ErrorCode::CannotCreate, folder, cause};
    return Done{};
}

Result<> buildAndTest(Grade &grade, const Submission &submission, const GradingOptions &options)
{
    const ScratchFolder scratch;
    if (!scratch.isValid())
        return scratch.error();
    grade.privateFolder = QFileInfo(scratch.path()).canonicalFilePath();
    const QString sources = grade.privateFolder + u"/submission"_s, checks = grade.privateFolder + u"/checks"_s;
    const QString mainPath = sources + u'/' + safeRelativePath(runnablePath(grade.mainFile, options.command.trimmed().isEmpty()));
    for (const QString &folder : {sources, checks}) {
        if (const auto created = createFolder(folder); !created)
            return created.error();
    }
    if (const auto written = writeSubmittedFiles(submission.files, grade.mainFile, mainPath, sources); !written)
        return written.error();
    const ProgramSandbox sandbox = sandboxFor(options, grade.privateFolder, sources);
    if (!options.build.trimmed().isEmpty()) {
        auto build = commandInFolder(options.build, sources, mainPath);
        if (!build)
            return build.error();
        build->sandbox = sandbox;
        auto built = runBuild(*build, options.buildTimeoutMs, options.stop);
        if (built && built->status == BuildResult::Status::TimedOut)
            built = runBuild(*build, options.buildTimeoutMs, options.stop);
        if (!built)
            return built.error();
        grade.build = *built;
        if (grade.build.status != BuildResult::Status::Succeeded) {
            grade.obstacle = Grade::Obstacle::BuildFailed;
            return checkFolderIsWritable(checks);
        }
    }
    auto command = commandInFolder(options.command, sources, mainPath);
    if (!command)
        return command.error();
    command->sandbox = sandbox;
    grade.report = attackProgram({.command = *command,
                                  .request = options.request,
                                  .journal = options.journal,
                                  .folder = checks,
                                  .cutsPower = true,
                                  .requiresStrictDurability = options.requiresStrictDurability,
                                  .seed = options.seed,
                                  .assignment = options.assignment,
                                  .timeoutMs = options.timeoutMs,
                                  .testsEveryRule = true,
                                  .threads = options.threads,
                                  .stop = options.stop,
                                  .checked = options.checked});
    return checkFolderIsWritable(checks);
}

Grade gradeMainFile(const Submission &submission, const QString &mainFile, const GradingOptions &options)
{
    Grade grade = untestedGrade(submission, mainFile, options);
    if (const auto tested = buildAndTest(grade, submission, options); !tested) {
        grade.obstacle = Grade::Obstacle::SetupFailed;
        grade.report.error = tested.error();
    }
    if (const auto error = grade.report.error) {
        const bool isAboutSubmission = error->code == ErrorCode::BadArgument ||
                                       (error->code == ErrorCode::CannotStart && error->subject.startsWith(grade.privateFolder));
        if (!isAboutSubmission || isMachineStartFailure(*error) || !checkGradingOptions(options)) {
            grade.status = Grade::Status::Error;
            grade.report.checks = ProgramReport(*options.assignment)
                                      .checks; // Results from before the error may already be affected.
        }
    }
    return grade;
}

/// -1 if the program could not be tested.
int rankOf(const Grade &grade)
{
    const ProgramReport &report = grade.report;
    if (report.checks.constFirst().status == CheckResult::Status::NotRun)
        return -1;
    return grade.givesPartialCredit ? creditedRules(*report.assignment, ruleStatuses(report)) : stagesPassed(report);
}

Grade gradeBestCandidate(const Submission &submission, const QStringList &candidates, const GradingOptions &options)
{
    constexpr qsizetype kMaxTested = 5;
    Grade best = gradeMainFile(submission, candidates.constFirst(), options);
    const int latestAttempt = submittedFileAt(submission, best.mainFile).attempt;
    QList<int> ranks{rankOf(best)};
    for (const QString &path : candidates.sliced(1)) {
        const bool isEarlier = submittedFileAt(submission, path).attempt < latestAttempt;
        const bool isSuperseded = rankOf(best) >= 0 && (isEarlier || filesUsedBy(best.mainFile, submission.files).contains(path));
        if (best.status == Grade::Status::Error || options.stop.stop_requested())
            break;
        if (isSuperseded || isSupportFile(path))
            continue;
        Grade other = ranks.size() < kMaxTested ? gradeMainFile(submission, path, options) : Grade();
        other.isFromEarlierAttempt = isEarlier;
        ranks << rankOf(other);
        const bool replacesExample = rankOf(other) == rankOf(best) && best.supplied == SuppliedProgram::Example;
        if (rankOf(other) > rankOf(best) || replacesExample || other.status == Grade::Status::Error)
            best = std::move(other);
    }
    best.hasOtherSolution = std::ranges::any_of(ranks, [&best](int rank) { return rank > 0 && rank != rankOf(best); });
    best.hasUntestableProgram = rankOf(best) >= 0 && ranks.contains(-1);
    return best;
}

} // namespace

Result<> checkGradingOptions(const GradingOptions &options)
{
    if (options.command.trimmed().isEmpty()) {
        if (const auto python = findPython(); !python)
            return python.error();
    }
    for (const QString &text : {options.build.trimmed(), options.command.trimmed()}) {
        if (text.isEmpty() || startsSubmittedFile(text))
            continue;
        if (const auto command = ProgramCommand::fromText(text); !command)
            return command.error();
    }
    return Done{};
}

bool hasProgramToRun(const Submission &submission, const GradingOptions &options)
{
    return chooseMainFiles(submission, options).obstacle == Grade::Obstacle::None;
}

Grade gradeSubmission(const Submission &submission, const GradingOptions &options)
{
    const MainFileChoice choice = chooseMainFiles(submission, options);
    const bool hasProgram = choice.obstacle == Grade::Obstacle::None;
    Grade grade = hasProgram ? gradeBestCandidate(submission, choice.candidates, options)
                             : untestedGrade(submission, choice.candidates.value(0), options);
    if (!hasProgram)
        grade.obstacle = choice.obstacle;
    grade.wasMainChosen = choice.isGuessed;
    const QStringList used = filesUsedBy(grade.mainFile, submission.files);
    for (const SubmittedFile &file : submission.files) {
        if (!hasProgram || isNotebook(file.path) || (choice.candidates.contains(file.path) && !used.contains(file.path)))
            grade.ignoredFiles << file.path;
    }
    if (grade.status != Grade::Status::Error)
        grade.status = needsReview(grade) ? Grade::Status::Review : Grade::Status::Graded;
    return grade;
}

} // namespace retrylab
