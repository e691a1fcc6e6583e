#pragma once

#include "labfile/scratchfolder.h"
#include "runfile/runfile.h"

#include <QDateTime>
#include <QProcess>

#include <functional>

namespace retrylab {

/// Receives the modification time of the file that was written.
using Written = std::function<void(const Result<QDateTime> &)>;

/// One export by `retrylab lecture --as KIND`. It is a separate process because a web page needs the texts in every language,
/// and drawing would block the window. The object is a child of its owner until the export has ended.
class LectureExporter : public QObject
{
    Q_OBJECT
public:
    /// Without runs, it exports the supplied lecture. `done` is not called once `owner` is gone.
    static void start(QObject &owner, const QList<SavedRun> &runs, const QString &kind, const QString &path, Written done);
    ~LectureExporter() override;

Q_SIGNALS:
    void succeeded();

private:
    LectureExporter(QObject &owner, QString path, Written done);
    void runCommand(const QStringList &arguments);
    void finish(const Result<QDateTime> &result);

    QString m_path;
    Written m_done;
    QProcess m_process;
    std::shared_ptr<ScratchFolder> m_folder; ///< Holds the runs for the command.
};

} // namespace retrylab
