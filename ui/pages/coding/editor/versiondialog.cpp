#include "pages/coding/editor/versiondialog.h"

#include "pages/coding/editor/codeeditor.h"
#include "support/files/textfile.h"
#include "widgets/windowsize.h"

#include <QDialogButtonBox>
#include <QDir>
#include <QGridLayout>
#include <QListWidget>
#include <QLocale>
#include <QPushButton>

namespace retrylab {

VersionDialog::VersionDialog(const QList<SourceVersion> &versions, const QString &starter, bool isPython, QWidget *parent)
    : QDialog(parent)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Earlier versions"));
    auto *list = new QListWidget;
    auto *preview = new CodeEditor;
    auto *buttons = new QDialogButtonBox;
    QPushButton *restore = buttons->addButton(tr("Restore"), QDialogButtonBox::AcceptRole);
    buttons->addButton(tr("Close"), QDialogButtonBox::RejectRole);
    restore->setObjectName(QStringLiteral("restoreVersion"));
    restore->setToolTip(tr("Replace your code with this version. Your current code is kept as a version."));
    restore->setEnabled(false);
    list->setAccessibleName(windowTitle());
    preview->setAccessibleName(tr("Code of the selected version"));
    preview->setReadOnly(true);
    preview->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    preview->setPython(isPython);
    preview->setPlaceholderText(tr("A version is kept each time you test the code, and whenever it is replaced."));

    QList<SourceVersion> all = versions;
    for (const SourceVersion &version : versions)
        list->addItem(version.description() + u'\n' + QLocale().toString(version.time, QLocale::ShortFormat));
    if (!starter.isEmpty()) {
        all.append({.bytes = starter.toUtf8()});
        list->addItem(tr("Starter"));
    }
    connect(list, &QListWidget::currentRowChanged, this, [all, preview, restore](int row) {
        const SourceVersion version = all.value(row);
        const auto text = textOf(version.bytes);
        preview->setPlainText(text ? *text : text.error().text() + u'\n' + QDir::toNativeSeparators(version.path));
        restore->setEnabled(row >= 0 && bool(text));
    });
    connect(buttons, &QDialogButtonBox::accepted, this, [this, preview] {
        Q_EMIT restoreRequested(preview->code());
        accept();
    });
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    list->setCurrentRow(0);

    auto *layout = new QGridLayout(this);
    layout->addWidget(list, 0, 0);
    layout->addWidget(preview, 0, 1);
    layout->addWidget(buttons, 1, 0, 1, 2);
    layout->setColumnStretch(0, 1);
    layout->setColumnStretch(1, 3);
    resizeWithinScreen(*this, {940, 560});
}

} // namespace retrylab
