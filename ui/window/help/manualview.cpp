#include "window/help/manualview.h"

#include "widgets/screenreader.h"
#include "widgets/theme.h"
#include "window/help/manual.h"

#include <QAbstractTextDocumentLayout>
#include <QResizeEvent>
#include <QScrollBar>
#include <QTextBlock>
#include <QTextTable>

#include <algorithm>

namespace retrylab {

namespace {

void styleManualTable(QTextTable &table, const Colors &colors, qreal em)
{
    QTextTableFormat format = table.format();
    format.setBorderCollapse(true);
    format.setBorder(1);
    format.setBorderStyle(QTextFrameFormat::BorderStyle_Solid);
    format.setBorderBrush(colors.line);
    format.setCellSpacing(0);
    format.setCellPadding(em / 3);
    format.setTopMargin(em / 2);
    format.setBottomMargin(em / 2);
    format.setWidth(QTextLength(QTextLength::PercentageLength, 100));
    table.setFormat(format);
}

void styleManualBlock(const QTextBlock &block, const Colors &colors, qreal em)
{
    QTextBlockFormat format = block.blockFormat();
    if (format.headingLevel() > 0) {
        format.setTopMargin(format.headingLevel() > 1 ? em : 0);
        format.setBottomMargin(em / 2);
    } else if (format.hasProperty(QTextFormat::BlockCodeLanguage)) {
        format.setNonBreakableLines(false);
        format.setBackground(colors.window);
    }
    QTextCursor cursor(block);
    cursor.setBlockFormat(format);
    // Qt gives code the system's font size, which would ignore the app's text size setting.
    for (QTextLayout::FormatRange range : block.textFormats()) {
        if (!range.format.hasProperty(QTextFormat::FontPointSize))
            continue;
        range.format.clearProperty(QTextFormat::FontPointSize);
        cursor.setPosition(block.position() + range.start);
        cursor.setPosition(cursor.position() + range.length, QTextCursor::KeepAnchor);
        cursor.setCharFormat(range.format);
    }
}

} // namespace

ManualView::ManualView(QWidget *parent) : QTextBrowser(parent)
{
    setOpenLinks(false);
    setTextInteractionFlags(Qt::TextBrowserInteraction | Qt::TextSelectableByKeyboard);
    document()->setDocumentMargin(16);
}

void ManualView::setPage(const QString &markdown)
{
    setMarkdown(markdown);
    const Colors colors = colorsOf(palette());
    const qreal em = fontMetrics().height();
    QTextCursor edit(document());
    edit.beginEditBlock();
    for (QTextFrame *frame : document()->rootFrame()->childFrames()) {
        if (auto *table = qobject_cast<QTextTable *>(frame))
            styleManualTable(*table, colors, em);
    }
    for (QTextBlock block = document()->begin(); block.isValid(); block = block.next())
        styleManualBlock(block, colors, em);
    fitPictures();
    edit.endEditBlock();
    document()->pageCount(); // Completes the layout, so that the caller can scroll.
    moveCursor(QTextCursor::Start);
    verticalScrollBar()->setValue(0);
}

/// Scales the pictures down to the width of the text. QTextDocument would scale them without smoothing.
void ManualView::fitPictures()
{
    const int room = width() - 2 * (frameWidth() + int(document()->documentMargin())) - verticalScrollBar()->sizeHint().width();
    for (QTextBlock block = document()->begin(); block.isValid(); block = block.next()) {
        for (const QTextLayout::FormatRange &range : block.textFormats()) {
            QTextImageFormat format = range.format.toImageFormat();
            const QImage picture = format.isValid() ? manualPicture(format.name()) : QImage();
            const int shownWidth = std::clamp(room, 1, std::max(1, picture.width()));
            if (picture.isNull() || int(format.width()) == shownWidth)
                continue;
            QImage scaled = picture.scaledToWidth(qRound(shownWidth * devicePixelRatio()), Qt::SmoothTransformation);
            scaled.setDevicePixelRatio(devicePixelRatio());
            document()->addResource(QTextDocument::ImageResource, QUrl(format.name()), QPixmap::fromImage(scaled));
            format.setWidth(shownWidth);
            format.setHeight(scaled.deviceIndependentSize().height());
            QTextCursor cursor(block);
            cursor.setPosition(block.position() + range.start);
            cursor.setPosition(cursor.position() + range.length, QTextCursor::KeepAnchor);
            cursor.setCharFormat(format);
        }
    }
}

void ManualView::resizeEvent(QResizeEvent *event)
{
    if (event->size().width() != event->oldSize().width())
        fitPictures();
    QTextBrowser::resizeEvent(event);
}

void ManualView::scrollToHeading(const QString &anchor)
{
    for (QTextBlock block = document()->begin(); block.isValid(); block = block.next()) {
        if (block.blockFormat().headingLevel() > 0 && headingAnchor(block.text()) == anchor) {
            setTextCursor(QTextCursor(block));
            verticalScrollBar()->setValue(int(document()->documentLayout()->blockBoundingRect(block).top()));
            return;
        }
    }
}

void ManualView::highlight(const QRegularExpression &pattern)
{
    QTextCharFormat format;
    format.setBackground(colorsOf(palette()).warnFill);
    format.setFontUnderline(true);
    QList<ExtraSelection> matches;
    for (QTextCursor match = document()->find(pattern); !match.isNull(); match = document()->find(pattern, match))
        matches.append({match, format});
    setExtraSelections(matches);
}

/// Tab moves from link to link by selecting their text, which Qt does not report as a change of focus.
bool ManualView::focusNextPrevChild(bool next)
{
    const bool hasMoved = QTextBrowser::focusNextPrevChild(next);
    announceFocusedLink();
    return hasMoved;
}

void ManualView::focusInEvent(QFocusEvent *event)
{
    QTextBrowser::focusInEvent(event);
    QMetaObject::invokeMethod(this, &ManualView::announceFocusedLink, Qt::QueuedConnection); // After the view's own name.
}

void ManualView::announceFocusedLink()
{
    const QTextCursor selection = textCursor();
    QTextCursor end(document());
    end.setPosition(selection.selectionEnd());
    if (hasFocus() && selection.hasSelection() && end.charFormat().isAnchor())
        announce(*this, tr("%1, link").arg(selection.selectedText()));
}

} // namespace retrylab
