#pragma once

#include "export/runfile/runfile.h"
#include "widgets/actions.h"
#include "window/files/lectureexporter.h"

#include <QDateTime>
#include <QObject>

class QMenu;

namespace retrylab {

class LectureExporter;
class LectureFile;

/// Opens and saves run files without blocking the window.
class RunFiles : public QObject
{
    Q_OBJECT
public:
    /// `shown` returns the runs on the current page.
    RunFiles(QWidget *window, std::function<QList<Recording>()> shown);

    void addTo(QMenu &menu);
    QAction *pageAction() const { return m_page; }
    void retranslate() { m_actions.retranslate(); }
    /// Calls `otherwise` if the file is not a run file.
    void open(const QString &path, const std::function<void()> &otherwise);
    /// Reports an error if the file is not a run file.
    void openRuns(const QString &path);
    LectureFile &lecture() { return *m_lecture; }
    /// Empty if the user cancels.
    QString askForRunFile(const QString &title, const QString &suggestion);
    QString pathFor(const QString &title, const QString &name, const QString &filter);
    /// The folder of the last file.
    const QString &folder() const { return m_folder; }
    /// Writes a run file, or a web page if the name ends in .html, and reports the result to the user.
    void write(const QList<SavedRun> &runs, const QString &path, const Written &done);
    /// Reports exportingChanged() until this export has ended.
    void trackExport(const LectureExporter &exporter);

Q_SIGNALS:
    void opened(const QList<retrylab::SavedRun> &runs, const QString &path, const QDateTime &modified);
    void runSaved(const QString &path);
    void hintWanted(const QString &hint);
    void exportingChanged(bool isExporting);
    void failed(const retrylab::Error &error);

private:
    void saveShown(bool asPage);
    void updateActions();
    void writePage(const QList<SavedRun> &runs, const QString &path, const Written &done);

    QWidget *m_window;
    std::function<QList<Recording>()> m_shown;
    Actions m_actions;
    LectureFile *m_lecture;
    QAction *m_saveLecture, *m_save, *m_page;
    QString m_folder;
    int m_exports = 0; ///< Under way.
};

} // namespace retrylab
