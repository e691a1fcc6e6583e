#include "widgets/sentencefield.h"

#include <QAbstractTextDocumentLayout>
#include <QKeyEvent>
#include <QScopedValueRollback>
#include <QTextBlock>
#include <QtMath>

#include <algorithm>

namespace retrylab {

SentenceField::SentenceField(QWidget *parent) : QPlainTextEdit(parent)
{
    setTabChangesFocus(true);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    connect(document()->documentLayout(), &QAbstractTextDocumentLayout::documentSizeChanged, this, &QWidget::updateGeometry);
    connect(this, &QPlainTextEdit::textChanged, this, [this] {
        if (!m_isSettingText)
            Q_EMIT textEdited(toPlainText());
    });
}

void SentenceField::setText(const QString &text)
{
    const QScopedValueRollback guard(m_isSettingText, true);
    setPlainText(text);
    moveCursor(QTextCursor::End);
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
    return sizeFor(std::clamp(qCeil(height), 2 * line, most));
}

QSize SentenceField::minimumSizeHint() const
{
    return sizeFor(fontMetrics().height());
}

void SentenceField::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        event->ignore();
    else
        QPlainTextEdit::keyPressEvent(event);
}

} // namespace retrylab
