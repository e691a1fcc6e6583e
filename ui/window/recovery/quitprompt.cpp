#include "window/recovery/quitprompt.h"

#include "session/progressstore.h"
#include "pages/designs/designshelf.h"
#include "session/backgroundtask.h"
#include "support/base/errorhistory.h"
#include "support/files/atomicwrite.h"
#include "support/files/ownfolder.h"
#include "window/recovery/opensources.h"

#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QMessageBox>
#include <QPushButton>

#include <utility>

namespace retrylab {

namespace {

/// Always uses a new folder, so that no file is replaced.
QList<Error> writeCopyToNewFolder(const UnsavedWork &work, const QString &wanted)
{
    QString path = wanted;
    for (int number = 2; QFileInfo::exists(path); ++number)
        path = QStringLiteral("%1 (%2)").arg(wanted, QString::number(number));
    if (const auto created = createOwnFolder(path); !created)
        return {created.error()};
    syncFolderOf(path);
    QList<Error> errors = writeRecoveryFolder(work, path);
    if (errors.isEmpty())
        releaseOwnFolder(path);
    else
        removeOwnFolder(path);
    return errors;
}

} // namespace

QuitPrompt::QuitPrompt(QWidget *window, OpenSources &sources, DesignShelf &designs, std::function<ProgressStore *()> answers,
                       std::function<UnsavedWork()> collect)
    : m_window(window), m_sources(sources), m_designs(designs), m_answers(std::move(answers)), m_collect(std::move(collect))
{
}

bool QuitPrompt::mayQuit()
{
    if (m_isWaiting)
        return false;
    ProgressStore *answers = m_answers();
    const bool savesAnswers = answers && answers->hasUnsavedEdits();
    if (!savesAnswers && !m_designs.hasUnsavedEdits() && m_sources.unsavedEdits().isEmpty())
        return ask({});
    m_isWaiting = true;
    const auto decide = [this, answers] {
        m_isWaiting = false;
        const bool hasFailed = (answers && answers->saveError()) || m_designs.saveError() || !m_sources.failedCode().isEmpty();
        if (hasFailed ? ask({}) : mayQuit())
            Q_EMIT confirmed();
    };
    const auto saveAnswers = [answers, savesAnswers, decide] { savesAnswers ? answers->refresh(decide) : decide(); };
    m_designs.save([this, saveAnswers] { m_sources.save(saveAnswers); });
    return false;
}

bool QuitPrompt::ask(const QList<Error> &copyErrors)
{
    QStringList text;
    for (const SourceSync::Edits &edits : m_sources.unsavedEdits()) {
        if (edits.error)
            text << tr("Your code in %1 has not been saved.").arg(QFileInfo(edits.file.path).fileName()) + u' ' +
                        recordError(*edits.error);
    }
    if (const auto error = m_answers() ? m_answers()->saveError() : std::nullopt)
        text << tr("Your latest answers have not been saved.") + u' ' + recordError(*error);
    if (const auto &error = m_designs.saveError())
        text << recordError(*error);
    if (text.isEmpty())
        return true;
    for (const Error &error : copyErrors)
        text << tr("The copy was not saved.") + u' ' + recordError(error);
    text << tr("You can save a copy to another folder, and load it later with File › Recover unsaved work.");

    QMessageBox box(QMessageBox::Warning, tr("Work not saved"), text.join(u"\n\n"), QMessageBox::Retry | QMessageBox::Cancel,
                    m_window);
    box.setTextFormat(Qt::PlainText);
    QPushButton *copy = box.addButton(tr("Save a copy…"), QMessageBox::AcceptRole);
    const QPushButton *quit = box.addButton(tr("Quit without saving"), QMessageBox::DestructiveRole);
    box.setDefaultButton(copy);
    box.exec();
    if (box.clickedButton() == box.button(QMessageBox::Retry))
        return mayQuit();
    if (box.clickedButton() == copy && !startCopy())
        return ask({});
    return box.clickedButton() == quit;
}

/// False if the user cancels.
bool QuitPrompt::startCopy()
{
    const QString suggestion = QDir::home().filePath(QStringLiteral("retrylab-") + QDate::currentDate().toString(Qt::ISODate));
    const QString path = QFileDialog::getSaveFileName(m_window, tr("Name a new folder for the copy"), suggestion, {}, nullptr,
                                                      QFileDialog::DontConfirmOverwrite);
    if (path.isEmpty())
        return false;
    m_isWaiting = true;
    BackgroundTask::run(
        *this, [work = m_collect(), path] { return writeCopyToNewFolder(work, path); },
        [this](const QList<Error> &errors) {
            m_isWaiting = false;
            if (errors.isEmpty() || ask(errors))
                Q_EMIT confirmed();
        });
    return true;
}

} // namespace retrylab
