#include "widgets/sentencefield.h"

#include <QAbstractTextDocumentLayout>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QTextBlock>
#include <QtMath>

#include <algorithm>

namespace retrylab {

SentenceField::SentenceField(QWidget *parent) : QPlainTextEdit(parent)
{
    setTabChangesFocus(true);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    connect(document()->documentLayout(), &QAbstractTextDocumentLayout::documentSizeChanged, this, &QWidget::updateGeometry);
    // A scroll bar narrows the text, which can add a line without that signal.
    connect(verticalScrollBar(), &QScrollBar::rangeChanged, this, &QWidget::updateGeometry, Qt::QueuedConnection);
    connect(this, &QPlainTextEdit::textChanged, this, [this] {
        updateGeometry(); // The placeholder may have come or gone.
        if (!m_isSettingText)
            Q_EMIT textEdited(toPlainText());
    });
}

void SentenceField::setText(const QString &text)
{
    const QScopedValueRollback guard(m_isSettingText, true);
    setPlainText(text);
    moveCursor(QTextCursor::End);
    verticalScrollBar()->setValue(0);
}

void SentenceField::setPlaceholder(const QString &text)
{
    setPlaceholderText(text);
    viewport()->update(); // Qt does not repaint for another placeholder.
    updateGeometry();
}

void SentenceField::resizeEvent(QResizeEvent *event)
{
    QPlainTextEdit::resizeEvent(event);
    if (event->size().width() != event->oldSize().width()) // The placeholder wraps differently.
        updateGeometry();
}

QSize SentenceField::sizeFor(int textHeight) const
{
    return {fontMetrics().height() * 8, textHeight + 2 * (frameWidth() + int(document()->documentMargin()) + 1)};
}

QSize SentenceField::sizeHint() const
{
    const int line = fontMetrics().height(), most = 8 * line;
    qreal height = 0; // Measured, because the lines of a fallback font can be higher.
    for (QTextBlock block = document()->begin(); block.isValid() && height < most; block = block.next())
        height += blockBoundingRect(block).height();
    if (document()->isEmpty()) {
        const QRect room(0, 0, viewport()->width() - 2 * int(document()->documentMargin()), 0);
        height = fontMetrics().boundingRect(room, Qt::TextWordWrap, placeholderText()).height();
    }
    return sizeFor(std::clamp(qCeil(height), 2 * line, most));
}

QSize SentenceField::minimumSizeHint() const
{
    return sizeFor(fontMetrics().height());
}

} // namespace retrylab
