#include "window/workkeeper.h"

#include "model/design/designfile.h"
#include "pages/course/lessonsview.h"
#include "pages/lecture/document/lecturedocument.h"
#include "session/backgroundtask.h"
#include "support/platform/termination.h"
#include "window/files/lecturefile.h"
#include "window/messagebar.h"
#include "window/pagerouter.h"

#include <QApplication>
#include <QDir>
#include <QEventLoop>
#include <QPointer>
#include <QSettings>

#include <algorithm>
#include <utility>

namespace retrylab {

WorkKeeper::WorkKeeper(QWidget *window, PageRouter &router, LectureFile &lecture, MessageBar &messages)
    : m_window(window), m_router(router), m_lecture(lecture), m_messages(messages), m_copy([this] { return collect(); }),
      m_offer(window,
              [this](const RecoveryFolder &folder, const std::function<void(bool)> &done) {
                  const auto apply = [this, folder, done] { restore(folder, done); };
                  folder.work.lecture.isEmpty() ? apply() : m_lecture.closeThen(apply);
              }),
      m_prompt(
          window, m_sources, router.designs(), [this] { return m_answers; }, [this] { return collectForCopy(); })
{
    connect(&m_copy, &RecoveryCopy::failed, &messages, &MessageBar::showUntilClosed);
    connect(&m_sources, &OpenSources::failedCodeChanged, &m_copy, &RecoveryCopy::noteChange);
    connect(&m_offer, &RecoveryOffer::failed, &messages, &MessageBar::show);
    connect(&m_prompt, &QuitPrompt::confirmed, this, [this] {
        m_isQuitConfirmed = m_hasAskedAboutLecture;
        m_window->close();
        m_isQuitConfirmed = false;
    });
    connect(&lecture.document(), &LectureDocument::changed, this, [this] {
        m_hasAskedAboutLecture = false;
        m_copy.noteChange();
    });
    connect(&router.designs(), &DesignShelf::unsavedChanged, &m_copy, &RecoveryCopy::noteChange);
    connect(&router.designs(), &DesignShelf::loadFailed, &messages, &MessageBar::showUntilClosed);
    connect(&router, &PageRouter::lessonsCreated, this, [this](LessonsView *lessons) {
        m_sources.addEditorsIn(*lessons);
        connect(lessons, &LessonsView::codingCreated, this, [this, lessons] { m_sources.addEditorsIn(*lessons); });
        m_answers = &lessons->store();
        connect(m_answers, &ProgressStore::unsavedChanged, &m_copy, &RecoveryCopy::noteChange);
        connect(m_answers, &ProgressStore::damaged, &m_messages, &MessageBar::showUntilClosed);
    });
}

WorkKeeper::~WorkKeeper()
{
    if (m_isStarted)
        setTerminationHandler({});
}

void WorkKeeper::start(const QStringList &roots)
{
    m_isStarted = true;
    m_copy.start(roots);
    setTerminationHandler([this](const std::function<void()> &done) {
        QMetaObject::invokeMethod(
            this, [this, done] { saveBeforeTermination(done); }, Qt::QueuedConnection);
    });
#ifndef QT_NO_SESSIONMANAGER
    connect(qApp, &QGuiApplication::commitDataRequest, this, &WorkKeeper::waitForSaveAtLogout, Qt::DirectConnection);
#endif
    m_offer.start(roots);
}

bool WorkKeeper::mayQuit()
{
    if (!m_isQuitConfirmed) {
        commitTyping();
        if (!m_lecture.mayClose([this] { m_window->close(); }))
            return false;
        m_hasAskedAboutLecture = true;
        Q_EMIT settingsWanted();
        if (!m_prompt.mayQuit())
            return false;
    }
    m_copy.discard();
    return true;
}

UnsavedWork WorkKeeper::collect() const
{
    UnsavedWork work;
    if (const LectureDocument &lecture = m_lecture.document(); lecture.isChanged()) {
        work.lecture = lecture.slides();
        work.lecturePath = m_lecture.path();
        work.lectureModified = m_lecture.modified();
    }
    if (m_answers)
        work.answers = m_answers->unsavedLessons();
    work.designs = m_router.designs().unsaved();
    work.code = m_sources.failedCode();
    return work;
}

/// The user has already saved or discarded the lecture.
UnsavedWork WorkKeeper::collectForCopy() const
{
    UnsavedWork work = collect();
    work.lecture.clear();
    return work;
}

/// Code goes straight to its file, from which an open editor loads it like any outside edit.
void WorkKeeper::restore(const RecoveryFolder &folder, const std::function<void(bool)> &done)
{
    const auto writeCode = [all = folder.work.code] {
        QList<Error> errors;
        for (const UnsavedCode &code : all) {
            if (const auto restored = restoreCode(code); !restored)
                errors << restored.error();
        }
        return errors;
    };
    const auto finish = [this, folder, done](const QList<Error> &codeErrors) {
        restoreIntoWindow(folder);
        reportRestored(folder, codeErrors);
        const auto report = [done, hasCode = codeErrors.isEmpty()](bool isComplete) { done(isComplete && hasCode); };
        m_router.designs().save([this, report] { m_copy.write(report); });
    };
    folder.work.code.isEmpty() ? finish({}) : BackgroundTask::run(*this, writeCode, finish);
}

void WorkKeeper::restoreIntoWindow(const RecoveryFolder &folder)
{
    const UnsavedWork &work = folder.work;
    if (!work.settings.isEmpty()) {
        QSettings settings;
        for (auto entry = work.settings.begin(); entry != work.settings.end(); ++entry)
            settings.setValue(entry.key(), *entry);
        Q_EMIT settingsRestored();
    }
    // Turning the page clears the message bar, so it comes before anything that can fail.
    if (!work.lecture.isEmpty())
        Q_EMIT lectureRestored(work);
    else if (!work.answers.isEmpty() || !work.code.isEmpty())
        m_router.showPage(PageRouter::Page::Lessons);
    else if (!work.designs.isEmpty())
        m_router.showPage(PageRouter::Page::Designs);

    if (!work.answers.isEmpty())
        m_router.lessons().restoreAnswers(work.answers);
    for (const Design &design : work.designs) {
        const auto isSame = [json = writeDesign(design)](const Design &own) { return writeDesign(own) == json; };
        if (std::ranges::none_of(m_router.designs().own(), isSame))
            m_router.designs().add(design);
    }
}

void WorkKeeper::reportRestored(const RecoveryFolder &folder, const QList<Error> &codeErrors)
{
    for (const Error &error : folder.errors + codeErrors)
        m_messages.showUntilClosed(error);
    if (!codeErrors.isEmpty())
        return;
    QString text = folder.hasOriginalChanged
                       ? tr("Your work was restored. %1 has been changed or removed since, so Save will ask for a file name.")
                             .arg(QDir::toNativeSeparators(folder.work.lecturePath))
                       : tr("Your work was restored.");
    if (!folder.work.code.isEmpty())
        text += u' ' + tr("Any code that it replaced is under Versions in the editor.");
    m_messages.hint(text);
}

/// Some fields, such as a design's title, take effect only when they lose the focus.
void WorkKeeper::commitTyping()
{
    if (const QPointer<QWidget> field = m_window->focusWidget()) {
        field->clearFocus();
        if (field)
            field->setFocus();
    }
}

/// Asks nothing, because nobody may be there to answer.
void WorkKeeper::saveBeforeTermination(const std::function<void()> &done)
{
    commitTyping();
    const bool isSavingAnswers = m_answers && m_answers->hasUnsavedEdits();
    const bool isSavingOthers = !m_sources.unsavedEdits().isEmpty() || m_router.designs().hasUnsavedEdits();
    m_copy.write([this, done, isSavingAnswers, isSavingOthers](bool) {
        Q_EMIT settingsWanted();
        // Once work is saved, the copy must not offer it. Work that fails only now must be added.
        const auto updateCopy = [this, done] { m_copy.write([done](bool) { done(); }); };
        const auto saveOthers = [this, updateCopy] {
            m_router.designs().save([this, updateCopy] { m_sources.save(updateCopy); });
        };
        if (isSavingAnswers)
            m_answers->refresh(saveOthers);
        else if (isSavingOthers)
            saveOthers();
        else
            done();
    });
}

/// The session manager may end the process as soon as this returns.
void WorkKeeper::waitForSaveAtLogout()
{
    QEventLoop loop;
    QTimer::singleShot(terminationGrace, &loop, &QEventLoop::quit);
    saveBeforeTermination([waiting = QPointer(&loop)] {
        if (waiting)
            QMetaObject::invokeMethod(waiting, &QEventLoop::quit, Qt::QueuedConnection);
    });
    loop.exec(QEventLoop::ExcludeUserInputEvents);
}

} // namespace retrylab
