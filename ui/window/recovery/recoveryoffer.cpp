#include "window/recovery/recoveryoffer.h"

#include "model/design/request.h"
#include "session/backgroundtask.h"
#include "support/files/ownfolder.h"
#include "window/recovery/recoverycopy.h"

#include <QAction>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QLocale>
#include <QMenu>
#include <QMessageBox>
#include <QPushButton>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace retrylab {

RecoveryOffer::RecoveryOffer(QWidget *window, Restore restore)
    : m_window(window), m_restore(std::move(restore)), m_actions(window, &RecoveryOffer::tr)
{
    m_recover = m_actions.add(
        {}, QT_TR_NOOP("Recover unsaved work…"),
        QT_TR_NOOP("Restore work from before a crash or logout, or from a copy that you saved when quitting"),
        [this] { offerNext({}, true); });
    m_recover->setObjectName(u"recoverWork"_s);
}

void RecoveryOffer::addTo(QMenu &menu)
{
    menu.addAction(m_recover);
}

void RecoveryOffer::start(const QStringList &roots)
{
    m_roots = roots;
    offerNext({});
}

RecoveryOffer::Claim RecoveryOffer::claimNext(const QStringList &roots, const QStringList &seen)
{
    QFileInfoList entries;
    for (const QString &root : roots)
        entries += QDir(root).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot | QDir::NoSymLinks);
    std::ranges::stable_sort(entries, [](const QFileInfo &a, const QFileInfo &b) { return a.lastModified() > b.lastModified(); });
    for (const QFileInfo &entry : std::as_const(entries)) {
        const auto lock = seen.contains(entry.filePath()) ? nullptr : lockRecoveryFolder(entry.filePath());
        if (!lock)
            continue;
        const RecoveryFolder folder = readRecoveryFolder(entry.filePath());
        if (!folder.isEmpty())
            return {folder, lock};
        removeReadFiles(folder); // The window ended during its first write.
    }
    return {};
}

void RecoveryOffer::offerNext(const QStringList &seen, bool offersFolder)
{
    BackgroundTask::run(
        *this, [roots = m_roots, seen] { return claimNext(roots, seen); },
        [this, seen, offersFolder](const Claim &claim) {
            if (claim.lock && m_window->isVisible())
                ask(claim, seen + QStringList{claim.folder.path}, offersFolder);
            else if (offersFolder)
                offerFolder(!seen.isEmpty());
        });
}

QString RecoveryOffer::describe(const RecoveryFolder &folder)
{
    const UnsavedWork &work = folder.work;
    QStringList parts;
    if (!work.lecture.isEmpty()) {
        const QString name = work.lecturePath.isEmpty() ? tr("New lecture")
                                                        : tr("Lecture %1").arg(inOneLine(QFileInfo(work.lecturePath).fileName()));
        parts << tr("%1 (runs: %2)").arg(name, QString::number(work.lecture.size()));
    }
    if (!work.answers.lessons.isEmpty())
        parts << tr("Answers (lessons: %1)").arg(work.answers.lessons.size());
    if (!work.answers.handlers.isEmpty())
        parts << tr("Coding stages (passed: %1)").arg(work.answers.passedStages().size());
    for (const UnsavedCode &code : work.code)
        parts << tr("Code: %1").arg(inOneLine(QFileInfo(code.path).fileName()));
    QStringList titles;
    for (const Design &design : work.designs)
        titles << design.title();
    if (!titles.isEmpty())
        parts << tr("Designs: %1").arg(inOneLine(titles.join(u", ")));
    for (QString &part : parts)
        part.prepend(u"• ");
    for (const Error &error : folder.errors.mid(0, 5))
        parts << u"⚠ "_s + inOneLine(error.text(), 600);
    return parts.join(u'\n');
}

void RecoveryOffer::ask(const Claim &claim, const QStringList &seen, bool offersFolder)
{
    const bool isUsable = !claim.folder.work.isEmpty();
    const QString time = QLocale().toString(claim.folder.savedAt, QLocale::ShortFormat);
    const QString heading = isUsable ? tr("Retry Lab ended before this work was saved (last change: %1).")
                                     : tr("A recovery copy of unsaved work cannot be read (last change: %1).");
    const QString later = tr("“Not now” keeps the copy for the next start and for File › Recover unsaved work.");
    auto *box = new QMessageBox(isUsable ? QMessageBox::Question : QMessageBox::Warning, tr("Recover unsaved work"),
                                QStringList{heading.arg(time), describe(claim.folder), later}.join(u"\n\n"),
                                QMessageBox::NoButton, m_window);
    box->setObjectName(u"recoveryOffer"_s);
    box->setTextFormat(Qt::PlainText);
    QPushButton *restore = isUsable ? box->addButton(tr("Restore"), QMessageBox::AcceptRole) : nullptr;
    QPushButton *discard = box->addButton(tr("Discard"), QMessageBox::DestructiveRole);
    QPushButton *notNow = box->addButton(tr("Not now"), QMessageBox::RejectRole);
    box->setDefaultButton(restore ? restore : notNow);
    box->setEscapeButton(notNow);
    const auto act = [this, box, restore, discard, claim, seen, offersFolder] {
        box->deleteLater();
        const bool isStillWanted = offersFolder && box->clickedButton() != restore;
        const auto finish = [this, claim, seen, isStillWanted](const std::function<void()> &removal) {
            const auto work = [claim, removal] {
                removal();
                claim.lock->unlock();
                return true;
            };
            BackgroundTask::run(*this, work, [this, seen, isStillWanted](bool) { offerNext(seen, isStillWanted); });
        };
        if (restore && box->clickedButton() == restore) {
            // The old copy stays until the window's own copy has replaced it, so a crash at any point loses nothing.
            m_restore(claim.folder, [finish, folder = claim.folder](bool isSafe) {
                finish([folder, isSafe] { isSafe ? removeReadFiles(folder) : void(); });
            });
        } else {
            finish([path = claim.folder.path, removes = box->clickedButton() == discard] {
                if (removes)
                    removeOwnFolder(path);
            });
        }
    };
    connect(box, &QMessageBox::finished, this, act, Qt::QueuedConnection); // Restoring may ask a question of its own.
    box->open();
}

void RecoveryOffer::offerFolder(bool hasOfferedCopies)
{
    auto *box = new QMessageBox(QMessageBox::Information, tr("Recover unsaved work"),
                                hasOfferedCopies ? tr("There is no other unsaved work to recover.")
                                                 : tr("There is no unsaved work to recover."),
                                QMessageBox::Close, m_window);
    box->setObjectName(u"noRecovery"_s);
    box->setInformativeText(tr("If you saved a copy to another folder when quitting, you can restore it."));
    const QPushButton *choose = box->addButton(tr("Restore a saved copy…"), QMessageBox::AcceptRole);
    connect(box, &QMessageBox::finished, box, &QObject::deleteLater);
    connect(choose, &QPushButton::clicked, this, &RecoveryOffer::openChosenFolder, Qt::QueuedConnection);
    box->open();
}

void RecoveryOffer::openChosenFolder()
{
    const QString path = QFileDialog::getExistingDirectory(m_window, tr("Choose the folder of the saved copy"), QDir::homePath());
    if (path.isEmpty())
        return;
    BackgroundTask::run(
        *this, [path] { return readRecoveryFolder(path); },
        [this](const RecoveryFolder &folder) {
            if (!folder.work.isEmpty())
                return m_restore(folder, [](bool) {});
            for (const Error &error : folder.errors)
                Q_EMIT failed(error);
            if (folder.isEmpty())
                Q_EMIT failed({ErrorCode::BadArgument, tr("%1 contains no saved copy of your work.").arg(folder.path), {}});
        });
}

} // namespace retrylab
