#include "pages/coding/editor/codeeditor.h"

#include "pages/coding/editor/indentation.h"
#include "pages/coding/editor/marklayout.h"
#include "pages/coding/editor/pythonhighlighter.h"
#include "widgets/codefont.h"
#include "widgets/theme.h"

#include <QGuiApplication>
#include <QInputMethod>
#include <QInputMethodEvent>
#include <QKeyEvent>
#include <QMimeData>
#include <QPainter>
#include <QScrollBar>
#include <QTextBlock>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

/// The highlighter's colour overrides that of the text being composed, so an input method's own background would make it
/// unreadable.
QList<QInputMethodEvent::Attribute> withPreeditBackground(QList<QInputMethodEvent::Attribute> attributes,
                                                          const QColor &background)
{
    for (QInputMethodEvent::Attribute &attribute : attributes) {
        if (attribute.type != QInputMethodEvent::TextFormat)
            continue;
        QTextFormat format = attribute.value.value<QTextFormat>();
        format.clearForeground();
        if (format.background().style() != Qt::NoBrush)
            format.setBackground(background);
        attribute.value = format;
    }
    return attributes;
}

} // namespace

CodeEditor::CodeEditor(QWidget *parent)
    : QPlainTextEdit(parent), m_gutter(new QWidget(this)), m_highlighter(new PythonHighlighter(this))
{
    auto *text = new QTextDocument(this);
    m_layout = new MarkLayout(text);
    text->setDocumentLayout(m_layout);
    setDocument(text);
    setFont(codeFont());
    setFrameShape(QFrame::NoFrame);
    setLineWrapMode(NoWrap);
    setPython(true);
    m_highlighter->setPalette(palette());
    m_gutter->setObjectName(QStringLiteral("lineNumbers"));
    m_gutter->installEventFilter(this);
    connect(this, &QPlainTextEdit::blockCountChanged, this, &CodeEditor::layOutMargins);
    connect(this, &QPlainTextEdit::updateRequest, m_gutter, qOverload<>(&QWidget::update));
    connect(horizontalScrollBar(), &QScrollBar::valueChanged, viewport(), qOverload<>(&QWidget::update)); // Labels stay put.
    connect(this, &QPlainTextEdit::textChanged, this, [this] {
        if (const QString now = code(); std::exchange(m_lastCode, now) != now) {
            setMarks({});
            Q_EMIT codeChanged();
        }
    });
}

QString CodeEditor::code() const
{
    return document()->toRawText().replace(QChar::ParagraphSeparator, u'\n');
}

void CodeEditor::replaceCode(const QString &text)
{
    const QString old = code();
    if (old == text)
        return;
    const auto prefix = std::mismatch(old.begin(), old.end(), text.begin(), text.end()).first - old.begin();
    const auto suffix = std::mismatch(old.rbegin(), old.rend() - prefix, text.rbegin(), text.rend() - prefix).first -
                        old.rbegin();
    QTextCursor cursor(document());
    cursor.setPosition(int(prefix));
    cursor.setPosition(int(old.size() - suffix), QTextCursor::KeepAnchor);
    cursor.beginEditBlock();
    cursor.insertText(text.mid(prefix, text.size() - prefix - suffix));
    cursor.endEditBlock();
}

bool CodeEditor::isComposing() const
{
    return !textCursor().block().layout()->preeditAreaText().isEmpty();
}

void CodeEditor::finishComposing()
{
    if (hasFocus() && isComposing())
        QGuiApplication::inputMethod()->commit();
}

void CodeEditor::setPython(bool isPython)
{
    m_highlighter->setDocument(isPython ? document() : nullptr);
    setMarks(marks()); // Updates the accessible description.
}

bool CodeEditor::isPython() const
{
    return m_highlighter->document() != nullptr;
}

void CodeEditor::setMarks(const QList<LineMark> &marks)
{
    QList<LineMark> shown = marks;
    shown.removeIf([this](const LineMark &mark) { return mark.line < 1 || mark.line > blockCount(); });
    m_layout->setMarks(shown);
    QStringList spoken;
    for (const LineMark &mark : shown)
        spoken << tr("Line %1: %2").arg(QString::number(mark.line), mark.label);
    if (isPython())
        spoken << tr("F9 sets a kill point on the current line.");
    spoken << tr("To leave the editor, press Esc and then Tab.");
    setAccessibleDescription(spoken.join(u'\n'));
    scrollToMarks();
}

void CodeEditor::scrollToMarks()
{
    QList<LineMark> shown = marks();
    shown.removeIf([](const LineMark &mark) { return mark.kind == LineMark::Kind::Note; });
    for (auto mark = shown.crbegin(); mark != shown.crend(); ++mark) { // If they do not all fit, the first is visible.
        scrollToLine(mark->line);
        if (mark->precedesLine && mark->line > 1) // Its label belongs to the block above.
            scrollToLine(mark->line - 1);
    }
    if (!shown.isEmpty())
        horizontalScrollBar()->setValue(0);
}

QList<LineMark> CodeEditor::marks() const
{
    return m_layout->marks();
}

/// Leaves the cursor where it is.
void CodeEditor::scrollToLine(int line)
{
    QScrollBar &bar = *verticalScrollBar();
    const QTextBlock block = document()->findBlockByNumber(line - 1);
    int top = line - 1; // Becomes the first line from which the block is still fully visible.
    qreal height = blockBoundingRect(block).height() + 2 * fontMetrics().height();
    for (QTextBlock above = block.previous(); above.isValid(); above = above.previous(), --top) {
        height += blockBoundingRect(above).height();
        if (height > viewport()->height())
            break;
    }
    bar.setValue(std::clamp(bar.value(), top, line - 1));
}

/// The first Esc lets Tab leave the editor. Only the second may end a presentation.
bool CodeEditor::event(QEvent *event)
{
    if (event->type() != QEvent::ShortcutOverride || static_cast<QKeyEvent *>(event)->key() != Qt::Key_Escape || m_hasSeenEscape)
        return QPlainTextEdit::event(event);
    event->accept();
    return true;
}

void CodeEditor::keyPressEvent(QKeyEvent *event)
{
    m_hasSeenEscape = event->key() == Qt::Key_Escape;
    m_isUntouched = false;
    if (event->key() != Qt::Key_Shift)
        setTabChangesFocus(event->key() == Qt::Key_Escape);
    if (event->key() == Qt::Key_F9 && isPython())
        Q_EMIT linePicked(textCursor().blockNumber() + 1);
    else if (isReadOnly() || !handleIndentation(*event))
        QPlainTextEdit::keyPressEvent(event);
}

void CodeEditor::inputMethodEvent(QInputMethodEvent *event)
{
    // An input method can deliver the syllable that was being composed in the previous field after the focus has moved.
    const QString committed = event->commitString();
    const bool isStray = std::exchange(m_isUntouched, false) && committed.size() == 1 &&
                         committed[0].script() == QChar::Script_Hangul;
    if (isStray)
        return event->ignore();
    QInputMethodEvent readable(event->preeditString(),
                               withPreeditBackground(event->attributes(), colorsOf(palette()).transactionFill));
    readable.setCommitString(committed, event->replacementStart(), event->replacementLength());
    QPlainTextEdit::inputMethodEvent(&readable);
    event->setAccepted(readable.isAccepted());
}

void CodeEditor::insertFromMimeData(const QMimeData *source)
{
    if (isReadOnly() || !isPython() || !source->hasText())
        return QPlainTextEdit::insertFromMimeData(source);
    QTextCursor cursor = textCursor();
    insertPastedCode(cursor, source->text());
    setTextCursor(cursor);
}

bool CodeEditor::handleIndentation(const QKeyEvent &event)
{
    if (event.modifiers().testAnyFlags(Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier))
        return false;
    const int key = event.key();
    const bool isEnter = key == Qt::Key_Return || key == Qt::Key_Enter;
    if (isEnter || key == Qt::Key_Tab || key == Qt::Key_Backtab)
        finishComposing();
    QTextCursor cursor = textCursor();
    if (isEnter)
        insertIndentedLine(cursor);
    else if (key == Qt::Key_Backtab || (key == Qt::Key_Tab && event.modifiers().testFlag(Qt::ShiftModifier)))
        unindentAt(cursor);
    else if (key == Qt::Key_Tab)
        indentAt(cursor);
    else if (key != Qt::Key_Backspace || !deleteIndentBefore(cursor))
        return false;
    setTextCursor(cursor);
    return true;
}

/// Someone who is tabbing through the page can pass the editor without indenting a line.
void CodeEditor::focusInEvent(QFocusEvent *event)
{
    setTabChangesFocus(event->reason() == Qt::TabFocusReason || event->reason() == Qt::BacktabFocusReason);
    m_hasSeenEscape = false;
    m_isUntouched = event->reason() != Qt::ActiveWindowFocusReason && event->reason() != Qt::PopupFocusReason;
    QPlainTextEdit::focusInEvent(event);
    Q_EMIT focusChanged();
}

void CodeEditor::focusOutEvent(QFocusEvent *event)
{
    QPlainTextEdit::focusOutEvent(event);
    Q_EMIT focusChanged();
}

void CodeEditor::mousePressEvent(QMouseEvent *event)
{
    setTabChangesFocus(false);
    QPlainTextEdit::mousePressEvent(event);
}

QList<std::pair<QTextBlock, QRectF>> CodeEditor::visibleBlocks() const
{
    QList<std::pair<QTextBlock, QRectF>> blocks;
    QPointF offset = contentOffset();
    for (QTextBlock block = firstVisibleBlock(); block.isValid() && offset.y() < viewport()->height(); block = block.next()) {
        const QRectF rect = blockBoundingRect(block).translated(offset);
        blocks.append({block, rect});
        offset.ry() += rect.height();
    }
    return blocks;
}

void CodeEditor::paintEvent(QPaintEvent *event)
{
    QPainter painter(viewport());
    for (const auto &[block, rect] : visibleBlocks()) {
        m_layout->paintMarks(painter, block, rect.top(), colorsOf(palette()));
        if (isPython())
            paintUnusualIndentation(painter, block, rect);
    }
    painter.end();
    QPlainTextEdit::paintEvent(event);
}

/// Tabs and no-break spaces would look like spaces, but Python treats them differently.
void CodeEditor::paintUnusualIndentation(QPainter &painter, const QTextBlock &block, const QRectF &rect) const
{
    const QString text = block.text();
    painter.setFont(font());
    painter.setPen(colorsOf(palette()).warn);
    for (int i = 0; i < text.size() && text[i].isSpace(); ++i) {
        if (const QTextLine line = block.layout()->lineForTextPosition(i); text[i] != u' ' && line.isValid())
            painter.drawText(rect.topLeft() + QPointF(line.cursorToX(i), line.ascent()), QChar(text[i] == u'\t' ? u'→' : u'°'));
    }
}

void CodeEditor::pickLineAt(qreal y)
{
    for (const auto &[block, rect] : visibleBlocks()) {
        if (y >= rect.top() && y < rect.bottom())
            Q_EMIT linePicked(block.blockNumber() + 1);
    }
}

void CodeEditor::paintLineNumbers()
{
    const Colors &colors = colorsOf(palette());
    QPainter painter(m_gutter);
    painter.fillRect(m_gutter->rect(), palette().base());
    for (const auto &[block, rect] : visibleBlocks()) {
        painter.setPen(hasFocus() && block == textCursor().block() ? colors.text : colors.dim);
        const qreal baseline = block.layout()->lineCount() > 0 ? block.layout()->lineAt(0).ascent() : fontMetrics().ascent();
        const QString number = QString::number(block.blockNumber() + 1);
        painter.drawText(QPointF(m_gutter->width() - 7 - fontMetrics().horizontalAdvance(number), rect.top() + baseline), number);
    }
}

bool CodeEditor::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_gutter && isPython() && event->type() == QEvent::MouseButtonPress &&
        static_cast<QMouseEvent *>(event)->button() == Qt::LeftButton) {
        pickLineAt(static_cast<QMouseEvent *>(event)->position().y());
        return true;
    }
    if (watched != m_gutter || event->type() != QEvent::Paint)
        return QPlainTextEdit::eventFilter(watched, event);
    paintLineNumbers();
    return true;
}

void CodeEditor::layOutMargins()
{
    const int digit = fontMetrics().horizontalAdvance(u'9');
    const int width = digit * int(QString::number(std::max(blockCount(), 10)).size()) + 10;
    if (viewportMargins().left() != width)
        setViewportMargins(width, 0, 0, 0);
    m_gutter->setGeometry(contentsRect().left(), viewport()->y(), width, viewport()->height());
    m_layout->setViewWidth(viewport()->width());
}

void CodeEditor::resizeEvent(QResizeEvent *event)
{
    QPlainTextEdit::resizeEvent(event);
    layOutMargins();
    if (isReadOnly() && event->size().height() != event->oldSize().height()) // The marks may have come before the layout.
        scrollToMarks();
}

void CodeEditor::changeEvent(QEvent *event)
{
    QPlainTextEdit::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        m_highlighter->setPalette(palette());
    if (event->type() == QEvent::FontChange) {
        setTabStopDistance(kIndentWidth * QFontMetricsF(font()).horizontalAdvance(u' '));
        layOutMargins();
    }
}

} // namespace retrylab
