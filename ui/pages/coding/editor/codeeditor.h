#pragma once

#include "pages/coding/editor/linemark.h"

#include <QPlainTextEdit>
#include <QTextBlock>

#include <utility>

namespace retrylab {

class MarkLayout;
class PythonHighlighter;

/// A source code editor with line numbers, indentation and marks. Tab indents; after Esc, it moves the focus instead.
class CodeEditor : public QPlainTextEdit
{
    Q_OBJECT
public:
    explicit CodeEditor(QWidget *parent = nullptr);

    /// Unlike toPlainText(), it preserves no-break spaces. It excludes text that an input method is still composing.
    QString code() const;
    /// One undoable change, which leaves the cursor in place if it is outside the changed part.
    void replaceCode(const QString &text);
    bool isComposing() const;
    /// Makes the input method commit the text that it is composing.
    void finishComposing();
    void setPython(bool isPython);
    bool isPython() const;

    /// Scrolls the marks into view. They are dropped when the code changes, and marks outside the code are ignored.
    void setMarks(const QList<LineMark> &marks);
    QList<LineMark> marks() const;

Q_SIGNALS:
    /// Unlike textChanged(), it is not emitted for highlighting or composing.
    void codeChanged();
    void focusChanged();
    /// By a click on a line number, or by F9. Only for Python.
    void linePicked(int line);

protected:
    bool event(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void inputMethodEvent(QInputMethodEvent *event) override;
    void insertFromMimeData(const QMimeData *source) override;
    void focusInEvent(QFocusEvent *event) override;
    void focusOutEvent(QFocusEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    bool handleIndentation(const QKeyEvent &event);
    void layOutMargins();
    void scrollToMarks();
    void scrollToLine(int line);
    void paintLineNumbers();
    void paintUnusualIndentation(QPainter &painter, const QTextBlock &block, const QRectF &rect) const;
    void pickLineAt(qreal y);
    /// The visible blocks, with their rectangles in the viewport.
    QList<std::pair<QTextBlock, QRectF>> visibleBlocks() const;

    QWidget *m_gutter;
    MarkLayout *m_layout = nullptr;
    PythonHighlighter *m_highlighter;
    QString m_lastCode;
    bool m_hasSeenEscape = false; ///< It was the last key.
    bool m_isUntouched = false;   ///< Nothing has been typed since it took the focus from another widget.
};

} // namespace retrylab
