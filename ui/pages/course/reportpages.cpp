#include "pages/course/reportpages.h"

#include <QAbstractTextDocumentLayout>
#include <QPainter>
#include <QPdfWriter>
#include <QTextBlock>
#include <QTextCursor>
#include <QTextDocument>

#include <algorithm>
#include <cmath>

namespace retrylab {

namespace {

/// Starts a section on a new page if it would otherwise be split. A part's heading stays with its first section.
void keepSectionsTogether(QTextDocument &document)
{
    const QAbstractTextDocumentLayout &layout = *document.documentLayout();
    const QSizeF page = document.pageSize();
    QList<QTextBlock> starts;
    int previousLevel = 0;
    for (QTextBlock block = document.begin(); block.isValid(); block = block.next()) {
        const int level = block.blockFormat().headingLevel();
        if (level == 2 || (level == 3 && previousLevel != 2))
            starts << block;
        previousLevel = level > 0 ? level : previousLevel;
    }
    for (qsizetype i = 0; i < starts.size(); ++i) {
        const qreal top = layout.blockBoundingRect(starts[i]).top();
        qreal bottom = top;
        for (QTextBlock block = starts[i]; block.isValid() && block != starts.value(i + 1); block = block.next())
            bottom = std::max(bottom, layout.blockBoundingRect(block).bottom());
        const qreal room = page.height() - std::fmod(top, page.height());
        if (bottom - top > room && (bottom - top < page.height() / 2 || room < page.height() / 5)) {
            QTextBlockFormat format;
            format.setPageBreakPolicy(QTextFormat::PageBreak_AlwaysBefore);
            QTextCursor(starts[i]).mergeBlockFormat(format);
            // After an edit, Qt lays out only part of the document, and then does not draw the paragraphs between later tables.
            document.setPageSize(page);
        }
    }
}

} // namespace

void printReportPages(QTextDocument &document, QPdfWriter &writer)
{
    QPainter painter(&writer);
    painter.setFont(document.defaultFont());
    const QSizeF page(writer.width(), writer.height() - 2 * painter.fontMetrics().height());
    document.documentLayout()->setPaintDevice(&writer);
    document.setPageSize(page);
    keepSectionsTogether(document);
    QAbstractTextDocumentLayout::PaintContext context;
    context.palette.setColor(QPalette::Text, Qt::black);
    for (int index = 0; index < document.pageCount(); ++index) {
        if (index > 0)
            writer.newPage();
        context.clip = QRectF({0, index * page.height()}, page);
        painter.save();
        painter.translate(-context.clip.topLeft());
        painter.setClipRect(context.clip);
        document.documentLayout()->draw(&painter, context);
        painter.restore();
        painter.drawText(painter.viewport(), Qt::AlignRight | Qt::AlignBottom, QString::number(index + 1));
    }
}

} // namespace retrylab
