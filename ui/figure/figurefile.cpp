#include "figure/figurefile.h"

#include "figure/svgdevice.h"
#include "figure/textprobe.h"

#include <QBuffer>
#include <QPainter>
#include <QPdfWriter>
#include <QRegularExpression>
#include <QUuid>

#include <cmath>

namespace retrylab {

namespace {

constexpr int kPixelsPerInch = 96;
constexpr int kPdfResolution = 1200;

bool writePng(const Figure &figure, QIODevice &out, int scale)
{
    return figureImage(figure, scale).save(&out, "PNG");
}

bool writeSvg(const Figure &figure, QIODevice &out)
{
    SvgDevice device(out, figure.size(), figure.title(), figure.caption());
    QPainter painter(&device);
    figure.paint(painter);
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

/// Qt writes the present time, which is longer away from UTC. With another in its place, what follows moves, and so does
/// what the table at the end says of where each object begins.
void fixDates(QByteArray &pdf)
{
    static const QRegularExpression date(QStringLiteral("(?<=Date \\(D:)[^)]*"));
    const qsizetype end = pdf.indexOf("endobj"); // The first object is the one with the dates.
    const QByteArray table = pdf.sliced(pdf.lastIndexOf("\nxref\n") + 1);
    pdf.chop(table.size());
    const QByteArray fixed = QString::fromLatin1(pdf.first(end)).replace(date, QStringLiteral("20000101000000Z")).toLatin1();
    pdf.replace(0, end, fixed);

    QList<QByteArray> lines = table.split('\n');
    for (QByteArray &line : lines) {
        const qint64 at = line.endsWith(" 00000 n ") ? line.first(10).toLongLong() : 0;
        if (at > end)
            line.replace(0, 10, QByteArray::number(at + fixed.size() - end).rightJustified(10, '0'));
    }
    lines[lines.indexOf("startxref") + 1] = QByteArray::number(pdf.size());
    pdf += lines.join('\n');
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
            painter.save();
            document.pages[page](painter);
            painter.restore();
        }
        if (!painter.end())
            return false;
    }
    QByteArray pdf = buffer.data();
    fixDates(pdf);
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

Result<QByteArray> figureData(const Figure &figure, QStringView format, int scale)
{
    if (format == u"pdf")
        return pdfData({figure.title(), figure.size(), {[&figure](QPainter &painter) { figure.paint(painter); }}});
    if (const QString letters = figure.missingLetters(); !letters.isEmpty())
        return Error{ErrorCode::LettersMissing, letters, {}};
    QByteArray data;
    QBuffer buffer(&data);
    buffer.open(QIODevice::WriteOnly);
    if (!(format == u"png" ? writePng(figure, buffer, scale) : writeSvg(figure, buffer)))
        return Error{ErrorCode::CannotPrint, {}, {}};
    return data;
}

Result<QByteArray> pdfData(const Document &document)
{
    for (const auto &page : document.pages) {
        TextProbe probe(document.pageSize);
        QPainter painter(&probe);
        page(painter);
        painter.end();
        if (const QString letters = probe.missingLetters(); !letters.isEmpty())
            return Error{ErrorCode::LettersMissing, letters, {}};
    }
    QByteArray data;
    QBuffer buffer(&data);
    buffer.open(QIODevice::WriteOnly);
    if (!writePdf(document, buffer))
        return Error{ErrorCode::CannotPrint, {}, {}};
    return data;
}

} // namespace retrylab
