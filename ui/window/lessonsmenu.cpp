#include "window/lessonsmenu.h"

#include <QDir>
#include <QEvent>
#include <QFileDialog>
#include <QMessageBox>
#include <QSettings>

namespace retrylab {

namespace {
const QString kHideSetting = QStringLiteral("hideOutcomes"), kDirectorySetting = QStringLiteral("lessons");
}

LessonsMenu::LessonsMenu(QWidget *parent) : QMenu(parent)
{
    setObjectName(QStringLiteral("lessonsMenu"));
    setToolTipsVisible(true);
    const QSettings settings;
    m_directory = settings.value(kDirectorySetting).toString();
    m_new = addAction(QString(), this, &LessonsMenu::makeNew);
    m_new->setObjectName(QStringLiteral("newLesson"));
    m_open = addAction(QString(), this, &LessonsMenu::choose);
    m_close = addAction(QString(), this, [this] { remember({}); });
    addSeparator();
    m_hide = addAction(QString());
    m_hide->setObjectName(QStringLiteral("hideOutcomes"));
    m_hide->setCheckable(true);
    m_hide->setChecked(settings.value(kHideSetting).toBool());
    connect(m_hide, &QAction::toggled, this, [this](bool hides) {
        QSettings().setValue(kHideSetting, hides);
        Q_EMIT hideChanged(hides);
    });
    addSeparator();
    m_ownProgram = addAction(QString(), this, &LessonsMenu::ownProgramRequested);
    m_ownProgram->setObjectName(QStringLiteral("testOwnProgram"));
    m_handIn = addAction(QString(), this, &LessonsMenu::handInRequested);
    m_handIn->setObjectName(QStringLiteral("handInWork"));
    m_class = addAction(QString(), this, [this] {
        const QString folder = QFileDialog::getExistingDirectory(parentWidget(), tr("Choose the folder of hand-ins"));
        if (!folder.isEmpty())
            Q_EMIT classRequested(folder);
    });
    m_classZip = addAction(QString(), this, [this] {
        const QString zip = QFileDialog::getOpenFileName(parentWidget(), tr("Choose a zip file of hand-ins"), QString(),
                                                         tr("Zip files (*.zip);;All files (*)"));
        if (!zip.isEmpty())
            Q_EMIT classRequested(zip);
    });
    m_classZip->setObjectName(QStringLiteral("classFromZip"));
    m_forget = addAction(QString(), this, [this] {
        const auto sure = QMessageBox::question(
            parentWidget(), tr("Clear all answers"),
            tr("Clear your answers to all lessons and exercises? Your score and the stages passed will be reset. Your Python file is kept."),
            QMessageBox::Yes | QMessageBox::No, QMessageBox::No);
        if (sure == QMessageBox::Yes)
            Q_EMIT forgetRequested();
    });
    retranslate();
}

void LessonsMenu::useLessons(const QString &directory)
{
    m_directory = directory;
    m_close->setVisible(!directory.isEmpty());
    Q_EMIT ownLessonsChanged(directory);
}

void LessonsMenu::remember(const QString &directory)
{
    QSettings().setValue(kDirectorySetting, directory);
    useLessons(directory);
}

void LessonsMenu::choose()
{
    const QString directory = QFileDialog::getExistingDirectory(parentWidget(), tr("Choose a lessons folder"), m_directory);
    if (!directory.isEmpty())
        remember(directory);
}

void LessonsMenu::makeNew()
{
    const QString folder = QFileDialog::getSaveFileName(parentWidget(), tr("Choose a folder for the new lesson"),
                                                        QDir::home().filePath(QStringLiteral("lesson")), QString(), nullptr,
                                                        QFileDialog::DontConfirmOverwrite);
    if (!folder.isEmpty())
        Q_EMIT newLessonRequested(folder);
}

void LessonsMenu::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QMenu::changeEvent(event);
}

void LessonsMenu::retranslate()
{
    const auto text = [](QAction *action, const QString &name, const QString &tip) {
        action->setText(name);
        action->setToolTip(tip);
    };
    setTitle(tr("&Course"));
    text(m_new, tr("New lesson from template…"), tr("Create a folder with a short sample lesson to edit and a guide"));
    text(m_open, tr("Open my lessons…"), tr("Open a folder with one subfolder per lesson, each containing "
                                                     "lesson.json, en.md and ko.md"));
    text(m_close, tr("Close my lessons"), tr("Show only the built-in lessons"));
    text(m_hide, tr("Hide outcomes until predicted"), tr("Ask for a prediction before each run and lesson, and hide the outcome at each kill point until it has one"));
    text(m_ownProgram, tr("Test my program…"), tr("Test your own program, written in any language"));
    text(m_handIn, tr("Hand in…"), tr("Save your code and your answers as PDF, HTML or Markdown"));
    text(m_class, tr("Class results…"), tr("Show each learner’s predictions and the most common mistakes from a folder of "
                                               "hand-ins. You can also drop the folder onto the window."));
    text(m_classZip, tr("Class results from a zip file…"), tr("Read and grade the hand-ins or programs downloaded from a learning platform, without extracting them"));
    text(m_forget, tr("Clear all answers…"), tr("Reset your progress in all lessons"));
    m_close->setVisible(!m_directory.isEmpty());
}

} // namespace retrylab
