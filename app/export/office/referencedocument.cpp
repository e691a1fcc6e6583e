#include "export/office/referencedocument.h"

#include "export/zip/zippacking.h"

#include <QCoreApplication>
#include <QFile>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

struct ReferenceText
{
    Q_DECLARE_TR_FUNCTIONS(Pandoc)
};

using OfficeParts = QMap<QString, QByteArray>;

/// Returns false if the pattern does not occur.
bool replaceFirst(QString &xml, const QString &pattern, const QString &replacement, qsizetype from = 0)
{
    const auto match = QRegularExpression(pattern, QRegularExpression::DotMatchesEverythingOption).match(xml, from);
    if (match.hasMatch())
        xml.replace(match.capturedStart(), match.capturedLength(), replacement);
    return match.hasMatch();
}

struct PlaceholderStyle
{
    QString layout;
    QString placeholder; ///< A pattern for the attributes of its p:ph element.
    QRect area;
    int points = 0;
    bool isTitle = false;
    int pointsBetweenParagraphs = 0;
};

bool restylePlaceholder(QString &xml, const PlaceholderStyle &style)
{
    const qsizetype start = xml.indexOf(QRegularExpression(u"<p:ph %1\\s*/>"_s.arg(style.placeholder)));
    const auto emu = [](int pixels) { return pixels * 9'144'000LL / 1280; };
    const QString place = uR"(<p:spPr><a:xfrm><a:off x="%1" y="%2"/><a:ext cx="%3" cy="%4"/></a:xfrm></p:spPr>)"_s
                              .arg(emu(style.area.x()))
                              .arg(emu(style.area.y()))
                              .arg(emu(style.area.width()))
                              .arg(emu(style.area.height()));
    const bool isCentred = style.layout == u"Title Slide";
    const QString text = uR"(<p:txBody><a:bodyPr lIns="0" tIns="0" rIns="0" bIns="0" anchor="%1"><a:normAutofit/></a:bodyPr>)"
                         uR"(<a:lstStyle><a:lvl1pPr %2><a:spcBef><a:spcPts val="%3"/></a:spcBef>%4<a:defRPr sz="%5" b="%6">)"
                         uR"(<a:solidFill><a:schemeClr val="tx1"/></a:solidFill></a:defRPr></a:lvl1pPr></a:lstStyle>)"_s
                             .arg(style.isTitle ? u"b" : u"t", isCentred ? uR"(marL="0" indent="0" algn="ctr")" : uR"(algn="l")")
                             .arg(100 * style.pointsBetweenParagraphs)
                             .arg(isCentred ? u"<a:buNone/>" : u"")
                             .arg(100 * style.points)
                             .arg(int(style.isTitle));
    return start >= 0 && replaceFirst(xml, uR"(<p:spPr\s*/>|<p:spPr>.*?</p:spPr>)"_s, place, start) &&
           replaceFirst(xml, uR"(<p:txBody>.*?(?=<a:p>))"_s, text, start);
}

/// Pandoc takes "Content with Caption" for text that is followed by a picture. It has that layout since version 2.15.
bool restyleSlides(OfficeParts &parts)
{
    const QString title = uR"(type="title")"_s, content = uR"(idx="1")"_s;
    const QList<PlaceholderStyle> styles{
        {u"Title Slide"_s, uR"(type="ctrTitle")"_s, {48, 140, 1184, 180}, 36, true},
        {u"Title Slide"_s, uR"(type="subTitle" idx="1")"_s, {48, 340, 1184, 300}, 17},
        {u"Title and Content"_s, title, slideTitleArea, 20, true},
        {u"Title and Content"_s, content, slideBodyArea, 20, false, 8},
        {u"Content with Caption"_s, title, slideTitleArea, 20, true},
        {u"Content with Caption"_s, uR"(type="body"[^>]*idx="2")"_s, slideCaptionArea, 13, false, 2},
        {u"Content with Caption"_s, content, slidePictureArea, 18},
    };
    qsizetype restyled = 0;
    for (QByteArray &part : parts) {
        for (const PlaceholderStyle &style : styles) {
            if (!part.contains("<p:cSld name=\"" + style.layout.toUtf8() + '"'))
                continue;
            QString xml = QString::fromUtf8(part);
            restyled += restylePlaceholder(xml, style) ? 1 : 0;
            part = xml.toUtf8();
        }
    }
    return restyled == styles.size();
}

/// Sets A4 paper, and replaces or adds the styles of resources/office/handout-styles.xml.
bool restyleHandout(OfficeParts &parts)
{
    static const QRegularExpression style(uR"re(<w:style [^>]*w:styleId="(\w+)".*?</w:style>)re"_s,
                                          QRegularExpression::DotMatchesEverythingOption);
    QFile file(u":/office/handout-styles.xml"_s);
    QString styles = QString::fromUtf8(parts[u"word/styles.xml"_s]), document = QString::fromUtf8(parts[u"word/document.xml"_s]);
    bool isComplete = file.open(QIODevice::ReadOnly);
    for (const QRegularExpressionMatch &own : style.globalMatch(QString::fromUtf8(file.readAll()))) {
        replaceFirst(styles, uR"(<w:style [^>]*w:styleId="%1".*?</w:style>)"_s.arg(own.captured(1)), {});
        isComplete = isComplete && replaceFirst(styles, u"(?=</w:styles>)"_s, own.captured());
    }
    const QString page = uR"(<w:sectPr><w:pgSz w:w="11906" w:h="16838"/><w:pgMar w:top="850" w:right="850" w:bottom="850" )"
                         uR"(w:left="850" w:header="425" w:footer="425" w:gutter="0"/></w:sectPr>)"_s;
    isComplete = isComplete && replaceFirst(document, uR"(<w:sectPr\s*/>|<w:sectPr[ >].*?</w:sectPr>|(?=</w:body>))"_s, page);
    parts[u"word/styles.xml"_s] = styles.toUtf8();
    parts[u"word/document.xml"_s] = document.toUtf8();
    return isComplete;
}

void replaceInPart(QByteArray &part, const QString &pattern, const QString &replacement = {})
{
    const QRegularExpression expression(pattern, QRegularExpression::DotMatchesEverythingOption);
    part = QString::fromUtf8(part).replace(expression, replacement).toUtf8();
}

/// Pandoc copies the statistics and slide titles of its own template, and adds a temporary file's name to each alternative text.
void removePandocsMetadata(OfficeParts &parts)
{
    replaceInPart(parts[u"docProps/app.xml"_s], u"(<Properties[^>]*>).*(?=</Properties>)"_s,
                  uR"(\1<Application>Retry Lab</Application>)"_s);
    replaceInPart(parts[u"docProps/core.xml"_s], uR"(<dcterms:(created|modified)\b.*?</dcterms:\1>)"_s);
    for (auto part = parts.begin(); part != parts.end(); ++part) {
        if (part.key().endsWith(u".xml"))
            replaceInPart(*part, uR"((<\w+:cNvPr [^>]*?descr="[^"]*?)\s*run-[-\w]+\.png")"_s, uR"(\1")"_s);
    }
}

/// Makes LibreOffice keep each answer on one page and each Latin word on one line, as Word does.
void adaptToLibreOffice(OfficeParts &parts)
{
    QByteArray &document = parts[u"word/document.xml"_s];
    // In a cell, it ignores the style's setting.
    replaceInPart(document, uR"((<w:pStyle w:val="Compact"\s*/>))"_s, uR"(\1<w:keepNext/>)"_s);
    // The handout's space after a picture would wrap to a line of its own.
    replaceInPart(document, u">\u200b</w:t>"_s, u"></w:t>"_s);
    // Pandoc declares Latin text to be Korean too, which may break after any letter.
    replaceInPart(parts[u"word/styles.xml"_s], uR"(<w:lang [^>]*"ko\b[^>]*/>)"_s,
                  uR"(<w:lang w:val="en-US" w:eastAsia="ko-KR"/>)"_s);
}

} // namespace

Result<QByteArray> restyledReference(OfficeFormat format, const QByteArray &original)
{
    Result<OfficeParts> parts = unpackZip(original);
    if (!parts || !(format == OfficeFormat::PowerPoint ? restyleSlides(*parts) : restyleHandout(*parts))) {
        return Error{
            ErrorCode::BadArgument,
            ReferenceText::tr("The installed Pandoc lacks a layout that this export needs. Install version 2.15 or later "
                              "from pandoc.org, or export the notes as Markdown."),
            {}};
    }
    return packZip(*parts, false);
}

Result<QByteArray> finishedDocument(OfficeFormat format, const QByteArray &converted)
{
    Result<OfficeParts> parts = unpackZip(converted);
    if (!parts)
        return parts.error();
    removePandocsMetadata(*parts);
    if (format == OfficeFormat::Word)
        adaptToLibreOffice(*parts);
    return packZip(*parts, false);
}

} // namespace retrylab
