#include "views/code/markedcode.h"

#include "widgets/codefont.h"
#include "widgets/theme.h"

#include <QAbstractTextDocumentLayout>
#include <QEvent>
#include <QPainter>
#include <QScrollBar>
#include <QTextBlock>

#include <algorithm>

namespace retrylab {

namespace {
constexpr int kMinCodeColumns = 40; ///< Visible without scrolling.
constexpr int kHangingIndent = 4;   ///< Extra indentation of a wrapped line, in columns.
}

MarkedCode::MarkedCode(QWidget *parent) : QTextEdit(parent)
{
    setReadOnly(true);
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    setTabChangesFocus(true);
    setUndoRedoEnabled(false);
    setFont(codeFont());
    fit();
}

void MarkedCode::setCode(const QString &code)
{
    const int place = verticalScrollBar()->value(); // Keep the scroll position when a step is edited.
    setPlainText(code);
    indent();
    verticalScrollBar()->setValue(place);
}

void MarkedCode::indent()
{
    const double column = QFontMetricsF(font()).horizontalAdvance(u' ');
    for (QTextBlock line = document()->begin(); line.isValid(); line = line.next()) {
        const QString text = line.text();
        const auto first = std::find_if(text.begin(), text.end(), [](QChar c) { return c != u' '; });
        const double further = column * double(first - text.begin() + kHangingIndent);
        QTextBlockFormat format;
        format.setLeftMargin(further);
        format.setTextIndent(-further);
        QTextCursor(line).setBlockFormat(format);
    }
}

void MarkedCode::mark(const Lines &now, const Lines &crash)
{
    m_now = now;
    m_crash = crash;
    colour();
    scrollToMark();
}

void MarkedCode::scrollToMark()
{
    const Lines &shown = m_now.first >= 0 ? m_now : m_crash;
    if (shown.first < 0 || hasFocus()) // Do not scroll while the user is reading.
        return;
    for (const int line : {std::min(shown.last + 1, document()->blockCount() - 1), shown.first}) {
        setTextCursor(QTextCursor(document()->findBlockByNumber(line)));
        ensureCursorVisible();
    }
}

void MarkedCode::resizeEvent(QResizeEvent *event)
{
    QTextEdit::resizeEvent(event);
    scrollToMark();
}

QSize MarkedCode::minimumSizeHint() const
{
    const int margins = int(document()->documentMargin() * 2) + verticalScrollBar()->sizeHint().width();
    return {fontMetrics().horizontalAdvance(u'0') * kMinCodeColumns + margins, fontMetrics().lineSpacing() * 7};
}

void MarkedCode::colour()
{
    const Colors &c = colorsOf(palette());
    QList<QTextEdit::ExtraSelection> marked;
    const auto paint = [&](const Lines &lines, const QColor &fill) {
        for (int i = lines.first; i >= 0 && i <= lines.last; ++i) {
            QTextEdit::ExtraSelection line;
            line.cursor = QTextCursor(document()->findBlockByNumber(i));
            line.cursor.movePosition(QTextCursor::EndOfBlock, QTextCursor::KeepAnchor); // Covers wrapped lines too.
            line.format.setBackground(fill);
            line.format.setForeground(c.text);
            line.format.setProperty(QTextFormat::FullWidthSelection, true);
            marked << line;
        }
    };
    paint(m_crash, c.badFill);
    paint(m_now, c.transactionFill); // If both are on the same lines, the margin icon still marks the crash.
    setExtraSelections(marked);
    viewport()->update();
}

/// Leaves a margin for the icons.
void MarkedCode::fit()
{
    document()->setDocumentMargin(fontMetrics().height() * 1.2);
}

void MarkedCode::changeEvent(QEvent *event)
{
    QTextEdit::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        colour();
    else if (event->type() == QEvent::FontChange) {
        fit();
        indent();
    }
}

/// Before it had a size, it was scrolled to the caret.
void MarkedCode::showEvent(QShowEvent *event)
{
    QTextEdit::showEvent(event);
    if (textCursor().position() == 0)
        verticalScrollBar()->setValue(0);
    scrollToMark();
}

void MarkedCode::paintEvent(QPaintEvent *event)
{
    QTextEdit::paintEvent(event);
    QPainter painter(viewport());
    const auto sign = [&](const Lines &lines, Glyph glyph) {
        if (lines.first < 0)
            return;
        const QRectF line = document()->documentLayout()->blockBoundingRect(document()->findBlockByNumber(lines.first));
        const int size = fontMetrics().height();
        glyphIcon(glyph, palette()).paint(&painter, QRect(1, int(line.top()) - verticalScrollBar()->value(), size, size));
    };
    if (m_now.first != m_crash.first)
        sign(m_now, Glyph::Run);
    sign(m_crash, Glyph::Kill);
}

} // namespace retrylab
