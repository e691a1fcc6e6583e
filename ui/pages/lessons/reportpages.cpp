#include "pages/lessons/reportpages.h"

#include <QAbstractTextDocumentLayout>
#include <QPainter>
#include <QPdfWriter>
#include <QTextBlock>
#include <QTextCursor>
#include <QTextDocument>

#include <algorithm>

namespace retrylab {

namespace {

void keepSectionsTogether(QTextDocument &document)
{
    const QAbstractTextDocumentLayout &layout = *document.documentLayout();
    const qreal pageHeight = document.pageSize().height();
    const auto isHeading = [](const QTextBlock &block) { return block.blockFormat().headingLevel() == 2; };
    for (QTextBlock heading = document.begin(); heading.isValid(); heading = heading.next()) {
        if (!isHeading(heading))
            continue;
        const qreal top = layout.blockBoundingRect(heading).top();
        qreal bottom = top;
        for (QTextBlock block = heading.next(); block.isValid() && !isHeading(block); block = block.next())
            bottom = std::max(bottom, layout.blockBoundingRect(block).bottom());
        if (int(top / pageHeight) != int(bottom / pageHeight) && bottom - top < pageHeight) {
            QTextBlockFormat format;
            format.setPageBreakPolicy(QTextFormat::PageBreak_AlwaysBefore);
            QTextCursor(heading).mergeBlockFormat(format);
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
