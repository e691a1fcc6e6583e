#include "window/files/lectureexporter.h"

#include "cli/options.h"
#include "cli/progressline.h"
#include "cli/replacing.h"
#include "cli/saverun.h"
#include "export/lecturefiles.h"
#include "session/backgroundtask.h"
#include "support/base/errorhistory.h"
#include "support/files/atomicwrite.h"
#include "support/i18n/language.h"
#include "window/files/replacequestion.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>
#include <utility>
#include <variant>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

const QString kExportInput = u"lecture.retrylab"_s, kExportOutput = u"export"_s;

/// The errors that the command printed, without its program name prefix.
Error errorOf(QProcess &exporter, const QString &path)
{
    static const QRegularExpression prefix(u"(?m)^retrylab: "_s);
    const QString why = QString::fromUtf8(exporter.readAllStandardError()).trimmed().remove(prefix);
    return why.isEmpty() ? Error{ErrorCode::CannotCreate, path, exporter.errorString()} : badArgument(why);
}

Error combinedError(const QList<Error> &errors)
{
    constexpr qsizetype maxLines = 5; // The message bar does not scroll.
    QStringList lines;
    for (const Error &error : errors.mid(0, maxLines))
        lines << recordError(error);
    if (errors.size() > maxLines)
        lines << LectureExporter::tr("Other files that cannot be written: %1").arg(errors.size() - maxLines);
    return errors.size() == 1 ? errors.constFirst() : badArgument(lines.join(u'\n'));
}

Result<> prepareExport(const LectureExporter::Job &job, const ScratchFolder &folder)
{
    if (QFileInfo::exists(job.path) && QFileInfo(job.path) == QFileInfo(job.input))
        return badArgument(
            LectureExporter::tr("%1 is the open lecture and was not overwritten. Choose another name.").arg(job.path));
    const bool isConfirmed = true; // In the file dialog.
    if (auto allowed = job.kind == u"page" ? checkRunsOutput(job.path, OutputKind::Lecture, isConfirmed) : Done{}; !allowed)
        return allowed;
    if (!folder.isValid())
        return folder.error();
    return job.runs.isEmpty() ? Done{} : saveRuns(job.runs, folder.filePath(kExportInput));
}

/// What the command wrote to `output`, with the paths that the files are to get.
Result<FileSet> exportedFiles(const LectureExporter::Job &job, const QString &output)
{
    QList<std::pair<QString, QString>> copies;
    if (exportsFolder(job.kind)) {
        for (const QFileInfo &figure : QDir(output).entryInfoList(QDir::Files, QDir::Name))
            copies.append({figure.filePath(), QDir(job.path).filePath(figure.fileName())});
    } else {
        copies.append({output, job.path});
    }
    if (job.kind == u"worksheet")
        copies.append({answerKeyPath(output), answerKeyPath(job.path)});
    FileSet set;
    for (const auto &[from, to] : std::as_const(copies)) {
        QFile file(from);
        if (file.open(QIODevice::ReadOnly))
            set.files.append({to, file.readAll()});
        if (file.error() != QFile::NoError)
            return Error{ErrorCode::CannotCreate, to, file.errorString()};
    }
    return set;
}

struct ExistingFiles
{
    QStringList replaced, stale;
};
using PublishOutcome = std::variant<Result<QDateTime>, ExistingFiles>;

/// Writes nothing if the destination has files that the user has not been asked about.
PublishOutcome publishExport(const LectureExporter::Job &job, const QString &output, const LectureExporter::Consent &consent)
{
    auto set = exportedFiles(job, output);
    if (!set)
        return set.error();
    ExistingFiles existing{{}, job.kind == u"figures" ? staleFigures(job.path, set->files) : QStringList()};
    QList<Error> errors = refusalsOf(*set);
    if (!errors.isEmpty()) // Then a question would be pointless.
        return combinedError(errors);
    for (const OutputFile &file : std::as_const(set->files)) {
        if (file.path != job.path && changesExistingFile(file))
            existing.replaced << file.path;
    }
    const auto isKnown = [&consent](const QString &path) { return consent.known.contains(path); };
    if (!std::ranges::all_of(existing.replaced + existing.stale, isKnown))
        return existing;
    set->obsolete = consent.toRemove;
    errors = writeFiles(*set);
    return errors.isEmpty() ? Result<QDateTime>(QFileInfo(job.path).lastModified()) : combinedError(errors);
}

} // namespace

LectureExporter::LectureExporter(QObject &owner, QWidget *window, Job job, Written done)
    : QObject(&owner), m_window(window), m_job(std::move(job)), m_done(std::move(done))
{
}

LectureExporter::~LectureExporter()
{
    m_process.disconnect(this);
    m_process.killAndWait(); // Before its folder is removed.
}

LectureExporter *LectureExporter::start(QObject &owner, QWidget *window, const Job &job, Written done)
{
    auto *exporter = new LectureExporter(owner, window, job, std::move(done));
    BackgroundTask::run(
        *exporter, [folder = exporter->m_folder, job] { return prepareExport(job, *folder); },
        [exporter](const Result<> &prepared) {
            if (!exporter->m_canCancel) // It has been cancelled.
                return;
            if (prepared)
                exporter->runCommand();
            else
                exporter->finish(prepared.error());
        });
    return exporter;
}

void LectureExporter::cancel()
{
    if (!std::exchange(m_canCancel, false))
        return;
    m_process.disconnect(this);
    setParent(nullptr);
    Q_EMIT ended();
    Q_EMIT cancelled();
    deleteLater();
}

void LectureExporter::runCommand()
{
    QStringList arguments{u"lecture"_s, u"--as"_s, m_job.kind, u"-o"_s, m_folder->filePath(kExportOutput)};
    arguments << u"--lang"_s << Language::current();
    if (!m_job.preset.isEmpty())
        arguments << u"--preset"_s << m_job.preset;
    if (!m_job.runs.isEmpty())
        arguments << m_folder->filePath(kExportInput);
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"TMPDIR"_s, m_folder->path()); // A command that is killed cannot remove its own temporary files.
    environment.insert(QString::fromLatin1(kProgressForWindow), u"1"_s);
    m_process.setProcessEnvironment(environment);
    const QString program = QDir(QCoreApplication::applicationDirPath()).filePath(u"retrylab"_s);
    if (const auto launched = m_process.launchAsync(program, arguments); !launched)
        return finish(launched.error());
    connect(&m_process, &QProcess::readyReadStandardOutput, this, [this] {
        while (m_process.canReadLine())
            Q_EMIT progressed(QString::fromUtf8(m_process.readLine()).trimmed());
    });
    connect(&m_process, &QProcess::finished, this, [this](int code, QProcess::ExitStatus status) {
        if (code != 0 || status != QProcess::NormalExit)
            return finish(errorOf(m_process, m_job.path));
        publish({});
    });
    connect(&m_process, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart)
            finish(m_process.startError());
    });
}

void LectureExporter::publish(const Consent &consent)
{
    m_canCancel = false;
    BackgroundTask::run(
        *this, [job = m_job, folder = m_folder, consent] { return publishExport(job, folder->filePath(kExportOutput), consent); },
        [this](const PublishOutcome &outcome) {
            if (const auto *existing = std::get_if<ExistingFiles>(&outcome))
                ask(existing->replaced, existing->stale);
            else
                finish(std::get<Result<QDateTime>>(outcome));
        });
}

void LectureExporter::ask(const QStringList &replaced, const QStringList &stale)
{
    auto *question = new ReplaceQuestion(replaced, stale, m_window);
    connect(question, &QDialog::finished, this, [this, question, replaced, stale] {
        if (question->isConfirmed())
            return publish({replaced + stale, question->removesStaleFigures() ? stale : QStringList()});
        m_canCancel = true;
        cancel();
    });
    question->open();
}

void LectureExporter::finish(const Result<QDateTime> &result)
{
    m_canCancel = false;
    setParent(nullptr);
    m_folder.reset();
    Q_EMIT ended();
    m_done(result);
    if (result)
        Q_EMIT succeeded();
    deleteLater();
}

} // namespace retrylab
