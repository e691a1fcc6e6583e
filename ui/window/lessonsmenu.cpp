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
    m_handIn = addAction(QString(), this, &LessonsMenu::handInRequested);
    m_class = addAction(QString(), this, [this] {
        const QString folder = QFileDialog::getExistingDirectory(parentWidget(), tr("A folder with what a class has handed in"));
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
            parentWidget(), tr("Forget all answers"),
            tr("Forget the answers to all lessons and exercises? The score starts at nothing again."));
        if (sure == QMessageBox::Yes)
            Q_EMIT forgetRequested();
    });
    retranslate();
}

void LessonsMenu::useLessons(const QString &directory)
{
    m_directory = directory;
    m_close->setEnabled(!directory.isEmpty());
    Q_EMIT ownLessonsChanged(directory);
}

void LessonsMenu::remember(const QString &directory)
{
    QSettings().setValue(kDirectorySetting, directory);
    useLessons(directory);
}

void LessonsMenu::choose()
{
    const QString directory = QFileDialog::getExistingDirectory(parentWidget(), tr("A folder with lessons"), m_directory);
    if (!directory.isEmpty())
        remember(directory);
}

void LessonsMenu::makeNew()
{
    const QString folder = QFileDialog::getSaveFileName(parentWidget(), tr("A folder for the new lesson"),
                                                        QDir::home().filePath(QStringLiteral("lesson")), QString(), nullptr,
                                                        QFileDialog::DontConfirmOverwrite);
    if (folder.isEmpty())
        return;
    Q_EMIT newLessonRequested(folder);
    remember(folder);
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
    setTitle(tr("&Lessons"));
    text(m_new, tr("New lesson from the template…"), tr("Make a folder with a small lesson to be changed, and a guide"));
    text(m_open, tr("Open lessons of your own…"), tr("A folder with a folder for each lesson: lesson.json, en.md, ko.md"));
    text(m_close, tr("Close them"), tr("Show only the lessons that come with Retry Lab"));
    text(m_hide, tr("Hide outcomes until predicted"), tr("Matrix and explanation stay covered, and a lesson does not run, before everything was predicted"));
    text(m_handIn, tr("Hand in…"), tr("Write a page with your predictions, what really happened and the score, as PDF, HTML or Markdown"));
    text(m_class, tr("A class's answers…"), tr("Who predicted what, and the commonest mistakes, from a folder of handed-in pages; or drop the folder here"));
    text(m_classZip, tr("Class results from a zip file…"), tr("Read the hand-ins downloaded from a learning platform, without extracting them"));
    text(m_forget, tr("Forget all answers…"), tr("Start all lessons over"));
    m_close->setEnabled(!m_directory.isEmpty());
}

} // namespace retrylab
