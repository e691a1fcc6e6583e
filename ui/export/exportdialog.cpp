#include "export/exportdialog.h"

#include "session/backgroundtask.h"
#include "session/savedialog.h"
#include "support/base/errorhistory.h"
#include "support/files/atomicwrite.h"
#include "widgets/fieldcolumn.h"

#include <QDir>
#include <QFileInfo>
#include <QFormLayout>
#include <QLabel>
#include <QPushButton>
#include <QSettings>
#include <QStandardPaths>
#include <QVBoxLayout>

#include <algorithm>

namespace retrylab {

namespace {
const auto kFolder = QStringLiteral("exportFolder");

bool isOneOfInputs(const QString &path, const QStringList &inputs)
{
    const QFileInfo target(path);
    return target.isFile() && std::ranges::any_of(inputs, [&target](const QString &input) {
        QFileInfo file(input);
        while (!file.exists() && file.path() != file.filePath())
            file.setFile(file.path());
        return file == target;
    });
}
}

ExportDialog::ExportDialog(QWidget *preview, QWidget *parent)
    : QDialog(parent), m_form(new QFormLayout), m_note(new QLabel), m_copy(new QPushButton(tr("Copy"))),
      m_save(new QPushButton(tr("Save…")))
{
    setAttribute(Qt::WA_DeleteOnClose);
    m_copy->setObjectName(QStringLiteral("copy"));
    m_save->setObjectName(QStringLiteral("save"));
    m_copy->setAutoDefault(false);
    m_save->setDefault(true);
    m_note->setObjectName(QStringLiteral("note"));
    m_note->setTextFormat(Qt::PlainText);
    m_note->setWordWrap(true);
    m_form->setContentsMargins({});
    m_form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    auto *fields = new QWidget;
    fields->setLayout(m_form);
    m_fields = new FieldColumn(fields);
    auto *buttons = new QHBoxLayout;
    buttons->addWidget(m_copy);
    buttons->addWidget(m_save);
    auto *side = new QVBoxLayout;
    side->addWidget(m_fields, 1);
    side->addWidget(m_note);
    side->addLayout(buttons);
    auto *layout = new QHBoxLayout(this);
    layout->addWidget(preview, 1);
    layout->addLayout(side);
    connect(m_copy, &QPushButton::clicked, this, &ExportDialog::copy);
    connect(m_save, &QPushButton::clicked, this, &ExportDialog::chooseFile);
}

void ExportDialog::showEvent(QShowEvent *event)
{
    for (int row = 0; row < m_form->rowCount(); ++row) {
        QWidget *field = m_form->itemAt(row, QFormLayout::FieldRole)->widget();
        if (field->focusPolicy() == Qt::WheelFocus)
            m_fields->guard(field);
    }
    QDialog::showEvent(event);
}

void ExportDialog::chooseFile()
{
    QSettings settings;
    const QString usual = QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation);
    const QDir folder(settings.value(kFolder, usual).toString());
    const QString path = askForSavePath(this, windowTitle(), folder.filePath(suggestedName()), filters());
    if (path.isEmpty())
        return;
    settings.setValue(kFolder, QFileInfo(path).absolutePath());
    saveAs(path);
}

void ExportDialog::write(const QString &path, const QByteArray &bytes)
{
    const auto save = [path, bytes, inputs = m_inputs]() -> Result<> {
        if (!isOneOfInputs(path, inputs))
            return writeWhole(path, bytes);
        const QString refusal = tr("%1 is an input of this export and was not overwritten. Choose another name.");
        return Error{ErrorCode::BadArgument, refusal.arg(QDir::toNativeSeparators(path)), {}};
    };
    BackgroundTask::run(*this, save, [this, path](const Result<> &result) {
        tell(result ? tr("Saved: %1").arg(QDir::toNativeSeparators(path)) : recordError(result.error()));
    });
}

void ExportDialog::tell(const QString &text)
{
    m_note->setText(text);
}

} // namespace retrylab
