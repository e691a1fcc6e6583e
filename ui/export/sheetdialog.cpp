#include "export/sheetdialog.h"

#include "widgets/codefont.h"
#include "widgets/windowsize.h"

#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QFormLayout>
#include <QGuiApplication>
#include <QPlainTextEdit>
#include <QPointer>

#include <array>

namespace retrylab {

namespace {

struct SheetFileType { Format format; const char *name; const char *suffix; };
constexpr std::array kKinds{SheetFileType{Format::Csv, "CSV", "csv"}, SheetFileType{Format::Markdown, "Markdown", "md"},
                            SheetFileType{Format::Latex, "LaTeX (booktabs)", "tex"}, SheetFileType{Format::Json, "JSON", "json"}};

bool isComplete(const Sheet &sheet)
{
    return sheet.facts.value(QStringLiteral("complete"), true).toBool();
}

}

SheetDialog::SheetDialog(const QList<std::pair<QString, Sheet>> &sheets, QWidget *parent)
    : ExportDialog(new QPlainTextEdit, parent), m_sheets(sheets), m_which(new QComboBox), m_format(new QComboBox),
      m_preview(findChild<QPlainTextEdit *>()), m_bom(new QCheckBox(tr("Save for Excel")))
{
    setWindowTitle(tr("Tables as text"));
    m_preview->setObjectName(QStringLiteral("preview"));
    m_preview->setReadOnly(true);
    m_preview->setLineWrapMode(QPlainTextEdit::NoWrap);
    m_preview->setFont(codeFont());
    m_preview->setAccessibleName(tr("Preview"));
    m_which->setObjectName(QStringLiteral("table"));
    m_format->setObjectName(QStringLiteral("format"));
    for (const auto &sheet : m_sheets)
        m_which->addItem(sheet.first);
    for (const SheetFileType &kind : kKinds)
        m_format->addItem(QString::fromLatin1(kind.name));
    form().addRow(tr("Table"), m_which);
    form().addRow(tr("Format"), m_format);
    m_bom->setObjectName(QStringLiteral("bom"));
    m_bom->setToolTip(tr("Start the CSV file with a byte-order mark, so that Excel reads it as UTF-8"));
    form().addRow(m_bom);
    const auto show = [this] {
        m_bom->setEnabled(kKinds[std::size_t(m_format->currentIndex())].format == Format::Csv);
        m_preview->setPlainText(text());
        tell(isComplete(m_sheets[m_which->currentIndex()].second) ? QString() : tr("The search did not finish, so this table may omit failures."));
    };
    connect(m_which, &QComboBox::currentIndexChanged, this, show);
    connect(m_format, &QComboBox::currentIndexChanged, this, show);
    show();
    resizeWithinScreen(*this, QSize(50, 24) * fontMetrics().height());
}

QString SheetDialog::text() const
{
    QString text;
    QTextStream out(&text);
    Sheet sheet = m_sheets[m_which->currentIndex()].second;
    const Format format = kKinds[std::size_t(m_format->currentIndex())].format;
    if (format == Format::Csv && sheet.rows.isEmpty() && !isComplete(sheet)) { // A header alone would read as a pass.
        QVariantList &row = sheet.rows.emplace_back();
        for (const Sheet::Column &column : std::as_const(sheet.columns))
            row << (column.key == u"complete" ? QVariant(false) : QVariant());
    }
    print(format == Format::Csv ? forSpreadsheet(sheet) : sheet, format, out);
    return text;
}

QString SheetDialog::suggestedName() const
{
    const Sheet &sheet = m_sheets[m_which->currentIndex()].second;
    return QStringLiteral("%1.%2").arg(isComplete(sheet) ? sheet.name : sheet.name + QStringLiteral("-incomplete"),
                                       QString::fromLatin1(kKinds[std::size_t(m_format->currentIndex())].suffix));
}

QString SheetDialog::filters() const
{
    const SheetFileType &kind = kKinds[std::size_t(m_format->currentIndex())];
    return QStringLiteral("%1 (*.%2)").arg(QString::fromLatin1(kind.name), QString::fromLatin1(kind.suffix));
}

void SheetDialog::afterReloading(const std::function<void()> &action)
{
    if (!m_reload)
        return action();
    m_reload([this, guard = QPointer(this), action](const Sheet &sheet) {
        if (!guard)
            return;
        m_sheets.first().second = sheet;
        m_preview->setPlainText(text());
        action();
    });
}

void SheetDialog::saveAs(const QString &path)
{
    const QByteArray bom = m_bom->isEnabled() && m_bom->isChecked() ? "\xef\xbb\xbf" : "";
    afterReloading([this, path, bom] { write(path, bom + text().toUtf8()); });
}

void SheetDialog::copy()
{
    afterReloading([this] {
        QGuiApplication::clipboard()->setText(text());
        tell(tr("Copied."));
    });
}

} // namespace retrylab
