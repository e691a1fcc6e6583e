#include "export/figurefile.h"

#include "export/emojifilter.h"
#include "export/svgdevice.h"
#include "export/textprobe.h"
#include "support/base/parallel.h"
#include "support/i18n/contexts.h"
#include "support/i18n/language.h"

#include <QBuffer>
#include <QPainter>
#include <QPdfWriter>
#include <QRawFont>
#include <QRegularExpression>
#include <QUuid>

#include <cmath>

namespace retrylab {

namespace {

constexpr int kPixelsPerInch = 96;
constexpr int kPdfResolution = 1200;

/// Paints a page on a vector device.
void paintVectorPage(QPainter &painter, const Document &document, qsizetype number)
{
    const auto &page = document.pages[number];
    painter.save();
    if (TextProbe::of(document.pageSize, page)->hasColourText()) {
        EmojiFilter filter(painter, document.pageSize);
        QPainter filtered(&filter);
        page(filtered);
    } else {
        page(painter);
    }
    painter.restore();
}

Document documentOf(const Figure &figure)
{
    return {figure.title(), figure.size(), {[&figure](QPainter &painter) { figure.paint(painter); }}, figure.userTexts()};
}

/// A character that is in none of the user's texts is reported with the name of its page.
Result<> checkPages(const Document &document, const std::function<QString(qsizetype)> &nameOfPage)
{
    constexpr qsizetype maxPlaces = 20;
    if (QRawFont::fromFont(QFont()).fontTable("cmap").isEmpty()) // Without any font, Qt draws boxes and reports no missing glyph.
        return Error{ErrorCode::LettersMissing, QStringLiteral("A–Z"), {}};
    QStringList missing;
    QList<PlacedText> pages;
    for (qsizetype page = 0; page < document.pages.size(); ++page) {
        const QStringList characters = TextProbe::of(document.pageSize, document.pages[page])->missingCharacters();
        missing += characters;
        pages.append({nameOfPage(page), characters.join(u' ')});
    }
    if (missing.isEmpty())
        return Done{};
    return Error{ErrorCode::LettersMissing, abridgedList(placesOfCharacters(missing, document.userTexts, pages), maxPlaces, u"; "), {}};
}

/// A long trace continues on further pages, which all have the size of the largest.
Document pagedDocumentOf(const Figure &figure)
{
    Document document{figure.title(), {0, 0}, {}, figure.userTexts()};
    const QList<Figure> pages = figure.pages();
    for (const Figure &page : pages)
        document.pageSize = document.pageSize.expandedTo(page.size());
    for (const Figure &page : pages) {
        document.pages << [page, size = document.pageSize](QPainter &painter) {
            if (page.size() != size)
                painter.fillRect(QRectF({}, size), page.paper());
            page.paint(painter);
        };
    }
    return document;
}

bool writePng(const Figure &figure, QIODevice &out, int scale)
{
    return figureImage(figure, scale).save(&out, "PNG");
}

bool writeSvg(const Figure &figure, QIODevice &out)
{
    SvgDevice device(out, figure.size(), figure.title(), figure.caption());
    QPainter painter(&device);
    paintVectorPage(painter, documentOf(figure), 0);
    return painter.end();
}

/// What readers show of a PDF, for those that look for it here. Left to itself, newer Qt writes the present time into it.
QByteArray metadata(const QString &title)
{
    return "<?xpacket begin='' id='W5M0MpCehiHzreSzNTczkc9d'?>\n<x:xmpmeta xmlns:x=\"adobe:ns:meta/\">"
           "<rdf:RDF xmlns:rdf=\"http://www.w3.org/1999/02/22-rdf-syntax-ns#\">"
           "<rdf:Description rdf:about=\"\" xmlns:dc=\"http://purl.org/dc/elements/1.1/\"><dc:title><rdf:Alt>"
           "<rdf:li xml:lang=\"x-default\">" + title.toHtmlEscaped().toUtf8() + "</rdf:li></rdf:Alt></dc:title></rdf:Description>"
           "</rdf:RDF></x:xmpmeta>\n<?xpacket end='r'?>";
}

/// Replaces bytes inside an object. The later objects move, so the cross-reference table is corrected.
void replaceInPdf(QByteArray &pdf, qsizetype start, qsizetype length, const QByteArray &bytes)
{
    const QByteArray table = pdf.sliced(pdf.lastIndexOf("\nxref\n") + 1);
    pdf.chop(table.size());
    pdf.replace(start, length, bytes);

    QList<QByteArray> lines = table.split('\n');
    for (QByteArray &line : lines) {
        const qint64 at = line.endsWith(" 00000 n ") ? line.first(10).toLongLong() : 0;
        if (at > start + length)
            line.replace(0, 10, QByteArray::number(at + bytes.size() - length).rightJustified(10, '0'));
    }
    lines[lines.indexOf("startxref") + 1] = QByteArray::number(pdf.size());
    pdf += lines.join('\n');
}

/// Qt writes the current time, which would make every export different.
void fixDates(QByteArray &pdf)
{
    static const QRegularExpression date(QStringLiteral("(?<=Date \\(D:)[^)]*"));
    const qsizetype end = pdf.indexOf("endobj"); // The first object is the one with the dates.
    replaceInPdf(pdf, 0, end, QString::fromLatin1(pdf.first(end)).replace(date, QStringLiteral("20000101000000Z")).toLatin1());
}

/// For screen readers. QPdfWriter has no setting for it.
void setLanguage(QByteArray &pdf)
{
    if (const qsizetype catalog = pdf.indexOf("\n/Type /Catalog\n"); catalog >= 0)
        replaceInPdf(pdf, catalog, 0, "\n/Lang (" + Language::current().toLatin1() + ')');
}

bool writePdf(const Document &document, QIODevice &out)
{
    QBuffer buffer;
    buffer.open(QIODevice::WriteOnly);
    {
        QPdfWriter writer(&buffer);
        writer.setTitle(document.title);
        writer.setCreator(QStringLiteral("Retry Lab"));
        writer.setDocumentXmpMetadata(metadata(document.title));
#if QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)
        writer.setDocumentId(QUuid::createUuidV5(QUuid(), document.title)); // Else a random one.
#endif
        writer.setResolution(kPdfResolution);
        writer.setPageMargins({});
        writer.setPageSize(QPageSize(document.pageSize * 72 / kPixelsPerInch, QPageSize::Point, {}, QPageSize::ExactMatch));
        QPainter painter(&writer);
        const qreal scale = qreal(kPdfResolution) / kPixelsPerInch;
        painter.scale(scale, scale);
        for (qsizetype page = 0; page < document.pages.size(); ++page) {
            if (page > 0 && !writer.newPage())
                return false;
            paintVectorPage(painter, document, page);
        }
        if (!painter.end())
            return false;
    }
    QByteArray pdf = buffer.data();
    fixDates(pdf);
    setLanguage(pdf);
    return out.write(pdf) == pdf.size();
}

} // namespace

QImage figureImage(const Figure &figure, int scale)
{
    const QSizeF size = figure.size() * scale;
    QImage image(int(std::lround(size.width())), int(std::ceil(size.height())), QImage::Format_RGB32);
    image.fill(Qt::white);
    QPainter painter(&image);
    painter.scale(scale, scale);
    figure.paint(painter);
    painter.end();
    // What a word processor takes its size from.
    image.setDotsPerMeterX(int(std::lround(scale * kPixelsPerInch / 0.0254)));
    image.setDotsPerMeterY(image.dotsPerMeterX());
    return image;
}

QStringList figureFormats()
{
    return {QStringLiteral("png"), QStringLiteral("pdf"), QStringLiteral("svg")};
}

Result<> checkCharacters(const Figure &figure)
{
    return checkPages(documentOf(figure), [&figure](qsizetype) { return figure.place(); });
}

Result<QByteArray> figureData(const Figure &figure, QStringView format, int scale)
{
    if (const auto drawable = checkCharacters(figure); !drawable)
        return drawable.error();
    QByteArray data;
    QBuffer buffer(&data);
    buffer.open(QIODevice::WriteOnly);
    if (!(format == u"pdf"   ? writePdf(pagedDocumentOf(figure), buffer)
          : format == u"png" ? writePng(figure, buffer, scale)
                             : writeSvg(figure, buffer)))
        return Error{ErrorCode::CannotPrint, {}, {}};
    return data;
}

QList<Result<QByteArray>> pngFiles(const QList<Figure> &figures, int scale)
{
    constexpr int kQuality = 60; // zlib's level 3 takes two thirds of the default's time. PNG is lossless at any level.
    std::vector<Result<QByteArray>> files;
    QList<QImage> images;
    for (const Figure &figure : figures) { // A figure's text layouts belong to this thread.
        const Result<> drawable = checkCharacters(figure);
        files.emplace_back(drawable ? Result<QByteArray>(QByteArray()) : drawable.error());
        images << (drawable ? figureImage(figure, scale) : QImage());
    }
    forEachInParallel(figures.size(), [&](qsizetype index) {
        if (!files[index])
            return;
        QBuffer buffer(&*files[index]);
        if (!images.at(index).save(&buffer, "PNG", kQuality))
            files[index] = Error{ErrorCode::CannotPrint, {}, {}};
    });
    return {files.begin(), files.end()};
}

Result<QByteArray> pdfData(const Document &document)
{
    if (const auto drawable = checkPages(document, [](qsizetype page) { return FigureText::tr("page %1").arg(page + 1); }); !drawable)
        return drawable.error();
    QByteArray data;
    QBuffer buffer(&data);
    buffer.open(QIODevice::WriteOnly);
    if (!writePdf(document, buffer))
        return Error{ErrorCode::CannotPrint, {}, {}};
    return data;
}

} // namespace retrylab
