#pragma once

#include "export/runfile/runfile.h"
#include "storage/labfile/scratchfolder.h"
#include "support/platform/boundprocess.h"

#include <QDateTime>

#include <functional>
#include <memory>

class QWidget;

namespace retrylab {

/// Receives the modification time of the file that was written.
using Written = std::function<void(const Result<QDateTime> &)>;

/// One export by `retrylab lecture --as KIND`. It is a separate process because a web page needs the texts in every language,
/// and drawing would block the window. That process writes to a temporary folder; this one asks about existing files and then
/// publishes the result. The object is a child of its owner until the export has ended.
class LectureExporter : public QObject
{
    Q_OBJECT
public:
    struct Job
    {
        QList<SavedRun> runs; ///< Empty for the supplied lecture.
        QString kind;
        QString path;        ///< The user has already agreed to replace this file.
        QString input = {};  ///< The lecture's own file, which is never replaced.
        QString preset = {}; ///< The size of figures, as for --preset.
    };
    /// What the user has seen and decided so far.
    struct Consent
    {
        QStringList known = {};
        QStringList toRemove = {};
    };

    /// `done` is not called if the user cancels, or once `owner` is gone.
    static LectureExporter *start(QObject &owner, QWidget *window, const Job &job, Written done);
    ~LectureExporter() override;
    /// Does nothing once the files are being written.
    void cancel();

Q_SIGNALS:
    void progressed(const QString &text);
    /// Comes first, however the export ends.
    void ended();
    void succeeded();
    void cancelled();

private:
    LectureExporter(QObject &owner, QWidget *window, Job job, Written done);
    void runCommand();
    void publish(const Consent &consent);
    void ask(const QStringList &replaced, const QStringList &stale);
    void finish(const Result<QDateTime> &result);

    QWidget *m_window;
    Job m_job;
    Written m_done;
    bool m_canCancel = true;
    BoundProcess m_process;
    std::shared_ptr<ScratchFolder> m_folder = std::make_shared<ScratchFolder>(); ///< Holds the command's input and output.
};

} // namespace retrylab
