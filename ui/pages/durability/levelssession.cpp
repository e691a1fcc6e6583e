#include "pages/durability/levelssession.h"

#include <QDir>
#include <QStorageInfo>

namespace retrylab {

void LevelsSession::start(const LevelTableOptions &asked)
{
    if (m_measuring)
        return;
    m_measuring = true;
    m_task.restart([this, asked](const BackgroundTask::Context &context) {
        LevelTableOptions options = asked;
        const QString folder = options.folder.isEmpty() ? QDir::tempPath() : options.folder;
        const QString fileSystem = QString::fromUtf8(QStorageInfo(folder).fileSystemType());
        context.post([this, fileSystem] { Q_EMIT diskFound(fileSystem); });
        options.stop = context.stopToken();
        options.progress = [&](int, int, const LevelCell &cell) { context.post([this, cell] { Q_EMIT cellMeasured(cell); }); };
        const auto cells = measureLevels(options);
        if (!cells)
            context.post([this, error = cells.error()] { Q_EMIT failed(error); });
        context.post([this] {
            m_measuring = false;
            Q_EMIT ended();
        });
    });
}

} // namespace retrylab
