#pragma once

#include "export/runfile/runfile.h"
#include "widgets/actions.h"
#include "window/files/lectureexporter.h"

#include <QDateTime>
#include <QObject>

class QMenu;

namespace retrylab {

class LectureDocument;
class LectureExporter;
class LectureFile;

/// Opens and saves run files without blocking the window.
class RunFiles : public QObject
{
    Q_OBJECT
public:
    /// `shown` returns the runs on the current page, or for a web page the lecture that it shows.
    RunFiles(QWidget *window, LectureDocument &lecture, std::function<QList<SavedRun>(bool asPage)> shown);

    void addTo(QMenu &menu);
    QAction *pageAction() const { return m_page; }
    void retranslate() { m_actions.retranslate(); }
    QAction *saveLectureAction() const { return m_saveLecture; }

    struct Contents
    {
        QList<SavedRun> runs;
        QString path;
        QDateTime modified;
    };
    using Loaded = std::function<void(const Contents &)>;
    /// Without `otherwise`, a file that is not a run file is an error.
    void load(const QString &path, const Loaded &done, const std::function<void()> &otherwise = {});
    /// The same for a file that the user chooses now.
    void choose(const QString &title, const Loaded &done);
    LectureFile &lecture() { return *m_lecture; }
    /// Empty if the user cancels.
    QString pathFor(const QString &title, const QString &name, const QString &filter);
    /// The folder of the last file.
    const QString &folder() const { return m_folder; }
    /// Writes a run file, or a web page if the name ends in .html, and reports the result to the user.
    void write(const QList<SavedRun> &runs, const QString &path, const Written &done);
    /// Reports an activity until this export has ended.
    void trackExport(const LectureExporter &exporter);

Q_SIGNALS:
    void runFileUsed(const QString &path);
    void hintWanted(const QString &hint);
    /// Names the latest work that is under way. Empty if there is none.
    void activityChanged(const QString &text);
    void progressed(const QString &text);
    /// Cancels all that work.
    void cancelWanted();
    void failed(const retrylab::Error &error);

private:
    void saveShown(bool asPage);
    void updateActions();
    void showActivity(const QString &text);
    void endActivity(const QString &text);
    QObject *startTask(const QString &text);
    void writePage(const QList<SavedRun> &runs, const QString &path, const Written &done);

    QWidget *m_window;
    std::function<QList<SavedRun>(bool)> m_shown;
    Actions m_actions;
    LectureFile *m_lecture;
    QAction *m_saveLecture, *m_save, *m_page;
    QString m_folder;
    QStringList m_activities;
};

} // namespace retrylab
