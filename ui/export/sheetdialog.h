#pragma once

#include "export/exportdialog.h"
#include "export/sheet/sheet.h"
#include "export/sheet/sheetreload.h"

class QCheckBox;
class QComboBox;
class QPlainTextEdit;

namespace retrylab {

/// The tables that the window showed when this was opened, as text in the formats of the command line.
class SheetDialog : public ExportDialog
{
    Q_OBJECT
public:
    /// Each with its name for people.
    explicit SheetDialog(const QList<std::pair<QString, Sheet>> &sheets, QWidget *parent = nullptr);

    /// For a single table that another program can change: it is read again before it is saved or copied.
    void setReload(const SheetReload &reload) { m_reload = reload; }
    void saveAs(const QString &path) override;

protected:
    QString suggestedName() const override;
    QString filters() const override;
    void copy() override;

private:
    QString text() const;
    void afterReloading(const std::function<void()> &action);

    QList<std::pair<QString, Sheet>> m_sheets;
    SheetReload m_reload;
    QComboBox *m_which, *m_format;
    QPlainTextEdit *m_preview;
    QCheckBox *m_bom;
};

} // namespace retrylab
