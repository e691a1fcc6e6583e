#include "window/files/labfiles.h"

#include "storage/labfile/scratchfolder.h"
#include "support/base/error.h"
#include "support/platform/datafolder.h"
#include "widgets/theme.h"

#include <QAction>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QMenu>
#include <QMessageBox>
#include <QMimeData>
#include <QPushButton>
#include <QSettings>
#include <QUrl>

#include <utility>

namespace retrylab {

namespace {

constexpr qsizetype kMostRecent = 9; // As many as have a digit to press.
constexpr QStringView kRecentLectures = u"recentLectures";

} // namespace

LabFiles::LabFiles(QWidget *window)
    : QObject(window), m_window(window), m_actions(window, &LabFiles::tr), m_recentMenu(new QMenu(window))
{
    m_new = m_actions.add(QKeySequence::New, QT_TR_NOOP("New lab file…"), QT_TR_NOOP("Create an empty lab file in a folder of your choice"),
                          [this] { choose(true); });
    m_open = m_actions.add(QKeySequence::Open, QT_TR_NOOP("Open…"), QT_TR_NOOP("Open a lab file, a lecture, saved runs or a zip file of hand-ins"),
                           [this] { choose(false); });
    m_open->setObjectName(QStringLiteral("openFile"));
    m_open->setShortcuts({QKeySequence(QKeySequence::Open), QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_O)});
    m_forget = m_actions.add({}, QT_TR_NOOP("Clear this list"), QT_TR_NOOP("Clear the list of recent files without deleting them"), [this] {
        m_recent.clear();
        QSettings().remove(kRecentLectures);
        fillRecent();
    });
    m_recentMenu->setObjectName(QStringLiteral("recentFiles"));
    m_recentMenu->setToolTipsVisible(true);
}

QString LabFiles::standard()
{
    return QDir(dataFolder()).filePath(QStringLiteral("lab.sqlite"));
}

QString LabFiles::last()
{
    const QString saved = QSettings().value(QStringLiteral("file")).toString();
    return saved.isEmpty() ? standard() : saved;
}

QString LabFiles::lastOrAsked(QWidget *window)
{
    const QString path = last();
    const QString folder = QFileInfo(path).absolutePath();
    if (QFileInfo::exists(folder) || path == standard())
        return path;
    QMessageBox ask(QMessageBox::Question, tr("Create the folder?"), tr("The folder %1 does not exist.").arg(QDir::toNativeSeparators(folder)),
                    QMessageBox::NoButton, window);
    ask.setTextFormat(Qt::PlainText);
    ask.setInformativeText(tr("The drive may be disconnected, or the path may be misspelt."));
    const QPushButton *make = ask.addButton(tr("Create folder"), QMessageBox::AcceptRole);
    ask.setDefaultButton(ask.addButton(tr("Open default lab file"), QMessageBox::RejectRole));
    ask.exec();
    return ask.clickedButton() == make ? path : standard();
}

QStringList LabFiles::recentLectures()
{
    return QSettings().value(kRecentLectures).toStringList().mid(0, kMostRecent);
}

QString LabFiles::dragged(const QMimeData &data)
{
    const QList<QUrl> urls = data.urls();
    return urls.size() == 1 ? urls.constFirst().toLocalFile() : QString();
}

void LabFiles::addTo(QMenu &menu)
{
    menu.addActions({m_new, m_open});
    menu.addMenu(m_recentMenu);
}

void LabFiles::startWith(const QString &path)
{
    m_lock.acquire(path, [this, path](bool isShared) {
        if (isShared)
            startWithTemporaryFile(tr("The lab file is open in another Retry Lab window."));
        else
            Q_EMIT startFileFound(path, {});
    });
}

void LabFiles::startWithTemporaryFile(const QString &reason)
{
    if (!std::exchange(m_needsFile, false))
        return;
    const auto use = [this, reason](const std::shared_ptr<ScratchFolder> &folder) {
        m_temporary = folder;
        if (folder->isValid() && m_current.isEmpty()) {
            const QString notice = tr("This window uses a temporary lab file, which is deleted when you quit.");
            Q_EMIT startFileFound(folder->filePath(QStringLiteral("temporary.sqlite")), QString(reason + u' ' + notice).trimmed());
        }
    };
    BackgroundTask::run(*this, [] { return std::make_shared<ScratchFolder>(); }, use);
}

void LabFiles::setCurrent(const QString &path)
{
    m_needsFile = false;
    m_lock.acquire(path, [this](bool isShared) {
        if (isShared)
            Q_EMIT openElsewhere();
    });
    if (m_temporary && QFileInfo(path).path() == m_temporary->path())
        return;
    m_current = path;
    m_recent.removeAll(path);
    m_recent.prepend(path);
    m_recent = m_recent.mid(0, kMostRecent);
    fillRecent();
}

void LabFiles::rememberLecture(const QString &path)
{
    QStringList others = recentLectures();
    others.removeAll(path);
    QSettings().setValue(kRecentLectures, (QStringList{path} + others).mid(0, kMostRecent));
    fillRecent();
}

void LabFiles::noteFailure(const Error &error)
{
    if (error.code == ErrorCode::FileMissing && m_recent.removeAll(error.subject) > 0)
        fillRecent();
    startWithTemporaryFile({});
}

void LabFiles::fillRecent()
{
    m_recentMenu->clear();
    for (qsizetype i = 0; i < m_recent.size(); ++i) {
        const QString path = m_recent[i];
        QString shown = path;
        if (shown.startsWith(QDir::homePath() + u'/'))
            shown.replace(0, QDir::homePath().size(), u'~');
        shown.replace(u'&', QStringLiteral("&&"));
        QAction *open = m_recentMenu->addAction(QStringLiteral("&%1  %2").arg(i + 1).arg(shown),
                                                this, [this, path] { Q_EMIT chosen(path, false); });
        open->setToolTip(path);
        open->setEnabled(path != m_current);
    }
    m_recentMenu->addSeparator();
    const QStringList lectures = recentLectures();
    for (const QString &path : lectures)
        m_recentMenu->addAction(QDir::toNativeSeparators(path).replace(u'&', QStringLiteral("&&")), this, [this, path] { Q_EMIT lectureChosen(path); });
    if (!lectures.isEmpty())
        m_recentMenu->addSeparator();
    m_recentMenu->addAction(m_forget);
    m_recentMenu->setEnabled(!m_recent.isEmpty() || !lectures.isEmpty());
}

void LabFiles::retranslate()
{
    m_actions.retranslate();
    m_open->setIcon(glyphIcon(Glyph::Open, m_window->palette()));
    m_recentMenu->setTitle(tr("Open recent"));
}

void LabFiles::restore(const QSettings &settings)
{
    m_recent = settings.value(QStringLiteral("recentFiles")).toStringList().mid(0, kMostRecent);
    m_recent.removeAll(QString());
    fillRecent();
}

void LabFiles::save(QSettings &settings) const
{
    settings.setValue(QStringLiteral("recentFiles"), m_recent);
    if (!m_current.isEmpty()) // The usual one is not named: a stick has another letter on the next PC.
        settings.setValue(QStringLiteral("file"), m_current == standard() ? QString() : m_current);
}

void LabFiles::choose(bool make)
{
    const QString filter = (make ? tr("Lab files (*.sqlite)") : tr("Lab files, lectures, runs and class downloads (*.sqlite *.retrylab *.html *.zip)")) + QStringLiteral(";;") + tr("All files (*)");
    // The standard lab file is in a hidden folder, where users save nothing.
    const QString neighbour = m_current == standard() ? recentLectures().value(0) : m_current;
    const QString folder = neighbour.isEmpty() ? QDir::homePath() : QFileInfo(neighbour).absolutePath();
    const QString path = make
        ? QFileDialog::getSaveFileName(m_window, tr("New lab file"), folder + QStringLiteral("/lab.sqlite"), filter, nullptr,
                                       QFileDialog::DontConfirmOverwrite)
        : QFileDialog::getOpenFileName(m_window, tr("Open"), folder, filter);
    if (!path.isEmpty())
        Q_EMIT chosen(path, make);
}

} // namespace retrylab
