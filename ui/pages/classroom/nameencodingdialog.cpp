#include "pages/classroom/nameencodingdialog.h"

#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QPushButton>

namespace retrylab {

NameEncodingDialog::NameEncodingDialog(const UndecodedNames &names, QWidget *parent) : QDialog(parent)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("File name encoding"));
    auto *layout = new QFormLayout(this);
    layout->setSpacing(fontMetrics().height());
    layout->addRow(new QLabel(tr("Some file names are not UTF-8. Choose the encoding that shows them correctly.")));
    for (const NameEncoding encoding : kNameEncodings) {
        auto *preview = new QLabel;
        preview->setTextFormat(Qt::PlainText);
        preview->setText(names.preview(encoding));
        auto *button = new QPushButton(nameEncodingTitle(encoding));
        button->setObjectName(nameEncodingId(encoding));
        button->setAccessibleDescription(preview->text());
        connect(button, &QPushButton::clicked, this, [this, encoding] {
            accept();
            Q_EMIT chosen(encoding);
        });
        layout->addRow(button, preview);
    }
    auto *buttons = new QDialogButtonBox;
    buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    layout->addRow(buttons);
}

} // namespace retrylab
