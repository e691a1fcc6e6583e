#pragma once

#include "window/recovery/opensources.h"
#include "window/recovery/quitprompt.h"
#include "window/recovery/recoverycopy.h"
#include "window/recovery/recoveryoffer.h"

#include <QObject>

#include <functional>

namespace retrylab {

class LectureFile;
class MessageBar;
class PageRouter;

/// Protects everything in a window that is not saved yet: the lecture, and answers, code and designs whose save has failed.
/// To protect another kind of document, add it to UnsavedWork, collect() and restore().
class WorkKeeper : public QObject
{
    Q_OBJECT
public:
    WorkKeeper(QWidget *window, PageRouter &router, LectureFile &lecture, MessageBar &messages);
    ~WorkKeeper() override;

    /// Begins to keep a recovery copy in one of `roots`, also at logout, and offers the copies left there.
    void start(const QStringList &roots);
    /// Asks about everything that is unsaved. If a write has to finish first, returns false and closes the window later.
    /// After true, the recovery copy is removed.
    bool mayQuit();
    RecoveryOffer &offer() { return m_offer; }

Q_SIGNALS:
    /// The window must store its state in the settings.
    void settingsWanted();
    void settingsRestored();
    /// No lecture is open.
    void lectureRestored(const retrylab::UnsavedWork &work);

private:
    UnsavedWork collect() const;
    UnsavedWork collectForCopy() const;
    void restore(const RecoveryFolder &folder, const std::function<void(bool isSafe)> &done);
    void restoreIntoWindow(const RecoveryFolder &folder);
    void reportRestored(const RecoveryFolder &folder, const QList<Error> &codeErrors);
    void commitTyping();
    void saveBeforeTermination(const std::function<void()> &done);
    void waitForSaveAtLogout();

    QWidget *m_window;
    PageRouter &m_router;
    LectureFile &m_lecture;
    MessageBar &m_messages;
    ProgressStore *m_answers = nullptr; ///< Null until the lessons page exists.
    bool m_hasAskedAboutLecture = false, m_isQuitConfirmed = false, m_isStarted = false;
    OpenSources m_sources;
    RecoveryCopy m_copy;
    RecoveryOffer m_offer;
    QuitPrompt m_prompt;
};

} // namespace retrylab
