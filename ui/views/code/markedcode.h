#pragma once

#include <QTextEdit>

namespace retrylab {

/// Read-only code with a caret, and markers beside some lines. Long lines wrap with a hanging indent.
class MarkedCode : public QTextEdit
{
    Q_OBJECT
public:
    struct Lines
    {
        int first = -1; ///< -1 if the range is empty.
        int last = -1;
        bool operator==(const Lines &) const = default;
    };

    explicit MarkedCode(QWidget *parent = nullptr);

    void setCode(const QString &code);
    /// Marks the current lines, which are kept in view, and those of the crash.
    void mark(const Lines &now, const Lines &crash);
    QSize minimumSizeHint() const override;

protected:
    void changeEvent(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void showEvent(QShowEvent *event) override;

private:
    void scrollToMark();
    void colour();
    void indent();
    void fit();

    Lines m_now, m_crash;
};

} // namespace retrylab
