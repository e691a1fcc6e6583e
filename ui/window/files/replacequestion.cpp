#include "window/files/replacequestion.h"

#include "widgets/glyphs.h"

#include <QCheckBox>
#include <QDir>
#include <QFileInfo>
#include <QPushButton>

namespace retrylab {

ReplaceQuestion::ReplaceQuestion(const QStringList &replaced, const QStringList &stale, QWidget *parent) : QMessageBox(parent)
{
    constexpr qsizetype maxNames = 8;
    const QString folder = QDir::toNativeSeparators(QFileInfo((replaced + stale).constFirst()).absolutePath());
    QStringList paragraphs{tr("Export to %1?").arg(folder)}, details;
    const auto describe = [&](const QString &heading, const QStringList &paths) {
        QStringList names;
        for (const QString &path : paths)
            names << QFileInfo(path).fileName();
        if (names.isEmpty())
            return;
        paragraphs << heading + u'\n' + abridgedList(names, maxNames, u", ");
        details << heading + u'\n' + names.join(u'\n');
    };
    describe(tr("These files will be replaced:"), replaced);
    describe(tr("These figures in the folder are not part of this export:"), stale);

    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Replace files"));
    setIcon(Warning);
    setTextFormat(Qt::PlainText);
    setText(paragraphs.join(u"\n\n"));
    if (replaced.size() > maxNames || stale.size() > maxNames)
        setDetailedText(details.join(u"\n\n"));
    if (!stale.isEmpty()) // Not selected, because only their names suggest that they are ours.
        setCheckBox(new QCheckBox(tr("Delete the figures that are not part of this export"), this));
    addButton(replaced.isEmpty() ? tr("Export") : tr("Replace"), AcceptRole);
    setDefaultButton(addButton(Cancel));
}

bool ReplaceQuestion::isConfirmed() const
{
    return buttonRole(clickedButton()) == AcceptRole;
}

bool ReplaceQuestion::removesStaleFigures() const
{
    return checkBox() && checkBox()->isChecked();
}

} // namespace retrylab
