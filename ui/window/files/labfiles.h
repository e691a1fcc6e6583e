#pragma once

#include "widgets/actions.h"
#include "window/files/labfilelock.h"

#include <QObject>

class QMenu;
class QMimeData;
class QSettings;

namespace retrylab {

class ScratchFolder;
struct Error;

/// Lab files to work on: the one of the last time, those before it, and the user's choice of others.
class LabFiles : public QObject
{
    Q_OBJECT
public:
    explicit LabFiles(QWidget *window);

    /// lab.sqlite in the standard data location: the app's own.
    static QString standard();
    /// The lab file of the last time, or the standard one.
    static QString last();
    /// The same; but where even its folder is gone, the user says whether to make it anew or to take the standard one.
    static QString lastOrAsked(QWidget *window);
    /// The lectures and saved runs that were last opened or saved, the latest first.
    static QStringList recentLectures();
    /// The one local file among what is dragged; empty if it is anything else.
    static QString dragged(const QMimeData &data);

    void addTo(QMenu &menu);
    /// Starts with this file, or with a temporary one if another window has it open.
    void startWith(const QString &path);
    /// The file that is open now.
    void setCurrent(const QString &path);
    /// Adds a lecture or saved run to the recent files.
    void rememberLecture(const QString &path);
    /// A recent file that is gone leaves the list. A window that has no file yet gets a temporary one.
    void noteFailure(const Error &error);

    void retranslate();
    void restore(const QSettings &settings);
    void save(QSettings &settings) const;

Q_SIGNALS:
    /// mayMake: where there is no such file, an empty one is wanted.
    void chosen(const QString &path, bool mayMake);
    void lectureChosen(const QString &path);
    /// Another window also has the current file open.
    void openElsewhere();
    /// The window should start with this file. `notice` explains it if the file is temporary.
    void startFileFound(const QString &path, const QString &notice);

private:
    void choose(bool make);
    void fillRecent();
    void startWithTemporaryFile(const QString &reason);

    QWidget *m_window;
    Actions m_actions;
    QAction *m_new, *m_open, *m_forget;
    QMenu *m_recentMenu;
    QStringList m_recent; ///< The latest first.
    QString m_current; ///< Never the temporary file.
    std::shared_ptr<ScratchFolder> m_temporary;
    bool m_needsFile = true;
    LabFileLock m_lock;
};

} // namespace retrylab
