#include "pages/course/lessonreport.h"

#include "course/progress/handinfile.h"
#include "course/progress/report.h"
#include "pages/course/reportpages.h"
#include "support/files/atomicwrite.h"
#include "support/i18n/contexts.h"
#include "support/i18n/language.h"
#include "widgets/codefont.h"
#include "widgets/documentfont.h"
#include "widgets/glyphs.h"

#include <QAbstractTextDocumentLayout>
#include <QBuffer>
#include <QDir>
#include <QFileInfo>
#include <QPageSize>
#include <QPdfWriter>
#include <QTextBlock>
#include <QTextCursor>
#include <QTextDocument>
#include <QTextLayout>
#include <QUrl>

namespace retrylab {

namespace {

QString unusedReportPath(const QString &stem, ReportFormat format)
{
    const QString extension = format == ReportFormat::Pdf    ? QStringLiteral(".pdf")
                              : format == ReportFormat::Html ? QStringLiteral(".html")
                                                             : QStringLiteral(".md");
    QString path = stem + extension;
    for (int copy = 2; QFileInfo::exists(path); ++copy)
        path = stem + QStringLiteral(" (%1)").arg(copy) + extension;
    return path;
}

/// Replaces colour emoji with images, and characters that cannot be drawn with their code points. Returns the latter.
QStringList substituteCharacters(QTextDocument &document)
{
    document.setTextWidth(600); // Any width will do: printing lays the text out again.
    QList<CharacterWithoutOutline> characters;
    for (QTextBlock block = document.begin(); block.isValid(); block = block.next()) {
        document.documentLayout()->blockBoundingRect(block); // Long documents are laid out lazily.
        for (CharacterWithoutOutline character : charactersWithoutOutline(block.text(), *block.layout())) {
            character.position += block.position();
            characters.prepend(character); // Editing from the end keeps the other positions valid.
        }
    }
    QStringList missing;
    QTextCursor cursor(&document);
    cursor.beginEditBlock();
    for (const auto &[position, text, image] : std::as_const(characters)) {
        cursor.setPosition(position);
        cursor.setPosition(position + int(text.size()), QTextCursor::KeepAnchor);
        if (image.isNull()) {
            cursor.insertText(u'[' + codePointsOf(text) + u']');
            missing.prepend(text);
            continue;
        }
        QTextImageFormat format;
        format.setName(QStringLiteral("emoji-%1").arg(image.cacheKey()));
        format.setWidth(image.deviceIndependentSize().width());
        format.setHeight(image.deviceIndependentSize().height());
        format.setVerticalAlignment(QTextCharFormat::AlignMiddle);
        document.addResource(QTextDocument::ImageResource, QUrl(format.name()), image);
        cursor.insertImage(format);
    }
    cursor.endEditBlock();
    return missing;
}

QList<PlacedText> handInTexts(const QList<Lesson> &lessons, const HandIn &handIn)
{
    QList<PlacedText> texts{{LessonText::tr("your name"), handIn.name}};
    for (const SavedHandler &handler : handIn.progress.handlers)
        texts.append({LessonText::tr("your code"), handler.code});
    for (const Lesson &lesson : lessons) {
        const auto answers = handIn.progress.lessons.value(lesson.id);
        const Prose &prose = lesson.proseIn(Language::current());
        if (handIn.progress.lessons.contains(lesson.id))
            texts.append({LessonText::tr("title of “%1”").arg(prose.title), prose.title});
        for (qsizetype i = 0; i < lesson.questions.size(); ++i) {
            if (const QString &id = lesson.questions[i].id; answers.contains(id)) {
                const QStringList parts{prose.questions.value(id).text, answers[id].answer,
                                        handIn.progress.lastText(lesson.id, id)};
                texts.append({LessonText::tr("“%1”, question %2").arg(prose.title, QString::number(i + 1)), parts.join(u' ')});
            }
        }
    }
    return texts;
}

/// The page on A4 paper, with the data as an attached file. `missing` receives the characters that could not be drawn.
QByteArray pdfOf(const QString &html, const HandIn &handIn, QStringList &missing)
{
    QBuffer buffer;
    buffer.open(QIODevice::WriteOnly);
    QPdfWriter writer(&buffer);
    writer.setPageSize(QPageSize(QPageSize::A4));
    writer.setPageMargins({20, 20, 20, 15}, QPageLayout::Millimeter);
    writer.setCreator(QStringLiteral("Retry Lab"));
    writer.addFileAttachment(QString::fromLatin1(kHandInAttachment), handIn.toJson(), QStringLiteral("application/json"));
    QTextDocument document;
    document.setDefaultFont(documentFont(document.defaultFont()));
    // Black, whatever the theme.
    document.setDefaultStyleSheet(QStringLiteral("body, td, th, p { color: black } pre, code { font-family: '%1' }")
                                      .arg(documentFont(codeFont()).families().join(u"','")));
    document.setHtml(html);
    missing = substituteCharacters(document);
    printReportPages(document, writer);
    return buffer.data();
}

} // namespace

std::optional<ReportFormat> reportFormatOf(const QString &path)
{
    const QString suffix = QFileInfo(path).suffix().toLower();
    if (suffix == u"pdf")
        return ReportFormat::Pdf;
    if (suffix == u"html" || suffix == u"htm")
        return ReportFormat::Html;
    return suffix == u"md" ? std::optional(ReportFormat::Markdown) : std::nullopt;
}

QByteArray reportFile(const QList<Lesson> &lessons, const HandIn &handIn, ReportFormat format, QString *notice)
{
    if (format == ReportFormat::Markdown)
        return reportMarkdown(lessons, handIn).toUtf8();
    const QString html = reportHtml(lessons, handIn);
    if (format == ReportFormat::Html)
        return html.toUtf8();
    QStringList missing;
    QByteArray pdf = pdfOf(html, handIn, missing);
    if (notice && !missing.isEmpty()) {
        constexpr qsizetype maxPlaces = 5;
        const QStringList places = placesOfCharacters(missing, handInTexts(lessons, handIn),
                                                      {{LessonText::tr("other text"), missing.join(u' ')}});
        *notice = LessonText::tr("The PDF shows code points for characters that no installed font can draw (%1). You can still "
                                 "hand it in: the embedded answers have the exact text.")
                      .arg(abridgedList(places, maxPlaces, u"; "));
    }
    return pdf;
}

Result<QString> saveReport(const QString &path, ReportFormat format, const QByteArray &file)
{
    const QString target = reportFormatOf(path) ? path : unusedReportPath(path, format);
    if (file.size() > kHandInSizeLimit) {
        return Error{ErrorCode::BadArgument,
                     LessonText::tr("%1 was not saved because it would exceed %2 MB. Shorten your written answers.")
                         .arg(QDir::toNativeSeparators(target), QString::number(kHandInSizeLimit / 1'000'000)),
                     {}};
    }
    if (const auto readBack = readHandIn(file, target); !readBack)
        return Error{ErrorCode::CannotCreate, target, readBack.error().text()};
    if (const auto written = writeWhole(target, file); !written)
        return written.error();
    return target;
}

} // namespace retrylab
