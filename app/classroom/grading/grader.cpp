#include "classroom/grading/grader.h"

#include "classroom/grading/mainfile.h"
#include "classroom/grading/safenames.h"
#include "handlers/tracing/pythonfinder.h"
#include "storage/labfile/scratchfolder.h"
#include "support/files/writeerror.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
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
Result<> writeSubmittedFiles(QList<SubmittedFile> files, const QString &mainFile, const QString &folder)
{
    std::stable_partition(files.begin(), files.end(), [&mainFile](const SubmittedFile &file) { return file.path == mainFile; });
    for (const SubmittedFile &submitted : std::as_const(files)) {
        QFile file(folder + u'/' + safeRelativePath(submitted.path));
        QDir().mkpath(QFileInfo(file).absolutePath());
        const bool isOpen = file.open(QIODevice::WriteOnly | QIODevice::NewOnly | QIODevice::Unbuffered);
        if (isOpen ? file.write(submitted.data) != submitted.data.size() : submitted.path == mainFile)
            return writeError(file.fileName(), file.errorString());
        if (isOpen && submitted.data.startsWith("#!") && !submitted.path.endsWith(u".py", Qt::CaseInsensitive))
            file.setPermissions(file.permissions() | QFile::ExeOwner); // For a command such as ./run.sh.
    }
    return Done{};
}

/// A grade with the main file, or with the reason why there is nothing to run.
Grade gradeBeforeRunning(const Submission &submission, const GradingOptions &options)
{
    using Obstacle = Grade::Obstacle;
    Grade grade{.student = submission.student, .mainFile = submission.mainFile, .unreadable = submission.unreadable};
    if (!grade.mainFile.isEmpty())
        return grade;
    const QString command = options.command.trimmed(), commands = command + u' ' + options.build;
    const QStringList candidates = mainFileCandidates(submission.files, command.isEmpty() ? QString() : commands);
    if (!options.mainName.isEmpty()) {
        grade.mainFile = findFileNamed(submission.files, options.mainName);
        if (grade.mainFile.isEmpty() && candidates.size() > 1) {
            grade.mainFile = options.mainName;
            grade.obstacle = Obstacle::MainFileMissing;
        }
        if (!grade.mainFile.isEmpty())
            return grade;
    }
    if (!command.isEmpty() && !commands.contains(kMainFilePlaceholder)) {
        grade.obstacle = submission.files.isEmpty() ? Obstacle::NoProgram : Obstacle::None;
        return grade;
    }
    grade.mainFile = candidates.value(0);
    grade.wasMainChosen = candidates.size() > 1 || (!candidates.isEmpty() && !options.mainName.isEmpty());
    if (!candidates.isEmpty())
        return grade;
    if (hasSourceFile(submission))
        grade.obstacle = Obstacle::OtherLanguage;
    else
        grade.obstacle = Obstacle::NoProgram;
    return grade;
}

Result<> buildAndTest(Grade &grade, const Submission &submission, const GradingOptions &options)
{
    const ScratchFolder scratch;
    if (!scratch.isValid())
        return Error{ErrorCode::CannotCreate, QDir::tempPath(), scratch.errorString()};
    grade.privateFolder = QFileInfo(scratch.path()).canonicalFilePath();
    const QString sources = grade.privateFolder + u"/submission"_s, checks = grade.privateFolder + u"/checks"_s;
    const QString mainPath = sources + u'/' + safeRelativePath(grade.mainFile);
    for (const QString &folder : {sources, checks}) {
        if (const auto created = createFolder(folder); !created)
            return created.error();
    }
    if (const auto written = writeSubmittedFiles(submission.files, grade.mainFile, sources); !written)
        return written.error();
    if (!options.build.trimmed().isEmpty()) {
        const auto build = commandInFolder(options.build, sources, mainPath);
        if (!build)
            return build.error();
        grade.build = runBuild(*build, options.buildTimeoutMs, options.stop);
        if (grade.build.status != BuildResult::Status::Succeeded) {
            grade.obstacle = Grade::Obstacle::BuildFailed;
            return Done{};
        }
    }
    const auto command = commandInFolder(options.command, sources, mainPath);
    if (!command)
        return command.error();
    grade.report = attackProgram({.command = *command,
                                  .request = options.request,
                                  .journal = options.journal,
                                  .folder = checks,
                                  .cutsPower = true,
                                  .seed = options.seed,
                                  .timeoutMs = options.timeoutMs,
                                  .stop = options.stop,
                                  .checked = options.checked});
    return Done{};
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
    return gradeBeforeRunning(submission, options).obstacle == Grade::Obstacle::None;
}

Grade gradeSubmission(const Submission &submission, const GradingOptions &options)
{
    Grade grade = gradeBeforeRunning(submission, options);
    for (const SubmittedFile &file : submission.files) {
        if (file.path == grade.mainFile)
            grade.claimedStages = file.claimedStages;
    }
    if (grade.obstacle != Grade::Obstacle::None)
        return grade;
    if (const auto tested = buildAndTest(grade, submission, options); !tested) {
        grade.obstacle = Grade::Obstacle::SetupFailed;
        grade.report.error = tested.error();
    }
    return grade;
}

} // namespace retrylab
