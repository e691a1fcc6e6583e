#include "session/savedialog.h"

#include "session/backgroundtask.h"

#include <QCoreApplication>
#include <QDir>
#include <QEventLoop>
#include <QFileDialog>
#include <QFileInfo>
#include <QMessageBox>

namespace retrylab {

namespace {

struct SaveDialogText
{
    Q_DECLARE_TR_FUNCTIONS(SaveDialog)
};

/// Saving is easily mistaken for exporting, and another program would then be given a file that it cannot open.
bool needsExtension(const QFileInfo &file, const QString &filter)
{
    const QString documents = QStringLiteral("*.csv *.docx *.html *.pdf *.png *.pptx *.retrylab *.svg *.xlsx");
    const QString allowed = filter.section(u'(', -1).remove(u')');
    return file.suffix().isEmpty() || (QDir::match(documents, file.fileName()) && !QDir::match(allowed, file.fileName()));
}

bool mayWriteTo(const QString &path, QWidget *parent, const QString &title)
{
    QEventLoop loop; // The window keeps painting while a slow disk answers.
    BackgroundTask::run(
        loop, [path] { return QFileInfo::exists(path); }, [&loop](bool exists) { loop.exit(exists ? 1 : 0); });
    if (loop.exec(QEventLoop::ExcludeUserInputEvents) == 0)
        return true;
    QMessageBox question(QMessageBox::Warning, title,
                         SaveDialogText::tr("%1 already exists. Do you want to replace it?").arg(QFileInfo(path).fileName()),
                         QMessageBox::Yes | QMessageBox::No, parent);
    question.setTextFormat(Qt::PlainText);
    question.setDefaultButton(QMessageBox::No);
    return question.exec() == QMessageBox::Yes;
}

} // namespace

/// QFileDialog::setDefaultSuffix() is not safe: with a native dialog, Qt appends the extension after the dialog has confirmed
/// the name without it.
QString askForSavePath(QWidget *parent, const QString &title, const QString &suggestion, const QString &filter)
{
    for (QString path = suggestion;;) {
        path = QFileDialog::getSaveFileName(parent, title, path, filter);
        if (path.isEmpty() || !needsExtension(QFileInfo(path), filter))
            return path;
        path += (path.endsWith(u'.') ? QString() : QStringLiteral(".")) + QFileInfo(suggestion).suffix();
        if (mayWriteTo(path, parent, title))
            return path;
    }
}

} // namespace retrylab
