#include "window/lectureexporter.h"

#include "i18n/language.h"
#include "run/backgroundtask.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>

#include <utility>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

/// The error that the command printed, without its program name prefix. There is no output if it failed to start.
Error errorOf(QProcess &exporter, const QString &path)
{
    QString why = QString::fromUtf8(exporter.readAllStandardError()).trimmed();
    if (why.isEmpty())
        return {ErrorCode::CannotCreate, path, exporter.errorString()};
    why.remove(0, why.startsWith(u"retrylab: ") ? 10 : 0);
    return {ErrorCode::BadArgument, why, {}};
}

} // namespace

LectureExporter::LectureExporter(QObject &owner, QString path, Written done)
    : QObject(&owner), m_path(std::move(path)), m_done(std::move(done))
{
    connect(&m_process, &QProcess::finished, this, [this](int code, QProcess::ExitStatus status) {
        if (code != 0 || status != QProcess::NormalExit)
            return finish(errorOf(m_process, m_path));
        BackgroundTask::run(
            *this, [path = m_path] { return Result<QDateTime>(QFileInfo(path).lastModified()); },
            [this](const Result<QDateTime> &modified) { finish(modified); });
    });
    connect(&m_process, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart)
            finish(errorOf(m_process, m_path));
    });
}

LectureExporter::~LectureExporter()
{
    m_process.disconnect(this);
    if (m_process.state() != QProcess::NotRunning) {
        m_process.kill();
        m_process.waitForFinished();
    }
}

void LectureExporter::start(QObject &owner, const QList<SavedRun> &runs, const QString &kind, const QString &path, Written done)
{
    auto *exporter = new LectureExporter(owner, path, std::move(done));
    const QStringList arguments{u"lecture"_s, u"--as"_s, kind, u"-o"_s, path, u"--lang"_s, Language::current()};
    if (runs.isEmpty())
        return exporter->runCommand(arguments);
    exporter->m_folder = std::make_shared<ScratchFolder>();
    const QString runFile = exporter->m_folder->filePath(u"lecture.retrylab"_s);
    BackgroundTask::run(
        *exporter, [folder = exporter->m_folder, runFile, runs] { return saveRuns(runs, runFile); },
        [exporter, arguments, runFile](const Result<> &saved) {
            if (saved)
                exporter->runCommand(arguments + QStringList{runFile});
            else
                exporter->finish(saved.error());
        });
}

void LectureExporter::runCommand(const QStringList &arguments)
{
    m_process.start(QDir(QCoreApplication::applicationDirPath()).filePath(u"retrylab"_s), arguments);
}

void LectureExporter::finish(const Result<QDateTime> &result)
{
    setParent(nullptr);
    m_folder.reset();
    m_done(result);
    if (result)
        Q_EMIT succeeded();
    deleteLater();
}

} // namespace retrylab
