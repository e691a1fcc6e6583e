#pragma once

#include <QDialog>

class QFormLayout;
class QLabel;
class QPushButton;

namespace retrylab {

class FieldColumn;

/// What to take out of the window: a preview at the left, choices at the right, and buttons to copy and to save. Not
/// modal; deletes itself when it is closed.
class ExportDialog : public QDialog
{
    Q_OBJECT
public:
    explicit ExportDialog(QWidget *preview, QWidget *parent = nullptr);

    /// Files that it refuses to replace. A path may lead into a zip file, which is then the input.
    void setInputs(const QStringList &paths) { m_inputs = paths; }

protected:
    /// Name of the file that is offered, and filters as QFileDialog has them.
    virtual QString suggestedName() const = 0;
    virtual QString filters() const = 0;
    virtual void copy() = 0;
    /// Calls write().
    virtual void saveAs(const QString &path) = 0;
    void write(const QString &path, const QByteArray &bytes);
    void tell(const QString &text);
    QFormLayout &form() { return *m_form; }
    void showEvent(QShowEvent *event) override;

private:
    void chooseFile();

    QStringList m_inputs;
    QFormLayout *m_form;
    FieldColumn *m_fields = nullptr; ///< It scrolls, so that the buttons stay on a small screen.
    QLabel *m_note;
    QPushButton *m_copy, *m_save;
};

} // namespace retrylab
