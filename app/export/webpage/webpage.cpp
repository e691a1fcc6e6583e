#include "export/webpage/webpage.h"

#include "export/lecture/slide.h"
#include "export/sheet/story.h"
#include "export/webpage/pagedata.h"
#include "export/webpage/pagestates.h"
#include "model/history/masked.h"
#include "narration/why.h"
#include "support/i18n/contexts.h"
#include "support/i18n/language.h"

#include <QCryptographicHash>
#include <QFile>
#include <QJsonDocument>
#include <QLocale>

namespace retrylab {

namespace {

QByteArray part(const char *name)
{
    QFile file(QStringLiteral(":/webpage/") + QLatin1StringView(name));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

/// The Content-Security-Policy hash source that allows exactly this text.
QByteArray cspSourceOf(const QByteArray &text)
{
    return "'sha256-" + QCryptographicHash::hash(text, QCryptographicHash::Sha256).toBase64() + '\'';
}

QByteArray element(const char *tag, const QString &text)
{
    return QByteArrayLiteral("<") + tag + '>' + text.toHtmlEscaped().toUtf8() + "</" + tag + ">\n";
}

/// The text version, for readers without scripts and for search engines.
QByteArray storyOf(const SavedRun &run)
{
    const Recording recording = masked(run.recording); // Worker numbers instead of PIDs, as in storyOf().
    const Moment end = endOf(recording);
    const Slide slide = slideOf(run);
    QByteArray html = element("h2", slide.title);
    if (!slide.caption.isEmpty())
        html += element("p", slide.caption);
    if (run.isText())
        return html;
    html += "<ol>\n";
    for (const QString &line : storyOf(recording))
        html += element("li", line);
    html += "</ol>\n" + element("p", endingOf(end));
    if (!slide.conclusion.isEmpty())
        html += element("p", slide.conclusion);
    const Why why = explain(end, recording.events);
    html += element("h3", why.title);
    for (const QString &paragraph : why.lines())
        html += element("p", paragraph);
    return html;
}

QByteArray dataElement(const char *id, const QJsonObject &json)
{
    return QByteArrayLiteral("<script type=\"application/json\" id=\"") + id + "\">" +
           QJsonDocument(json).toJson(QJsonDocument::Compact).replace('<', "\\u003c") + "</script>\n";
}

Error tooLong()
{
    return {ErrorCode::BadArgument,
            WebPageText::tr("These runs exceed the %1 limit for a web page. Save them as a .retrylab file instead.")
                .arg(QLocale().formattedDataSize(maxWebPageBytes, 0, QLocale::DataSizeSIFormat)),
            {}};
}

} // namespace

Result<QByteArray> webPage(const QList<SavedRun> &runs)
{
    const auto kept = runsElement(runs, maxWebPageBytes);
    if (!kept) // Fail early, before generating the text of every moment.
        return tooLong();
    if (const auto readable = runFileData(runs, WebPageText::tr("The web page")); !readable)
        return readable.error();
    const QString current = Language::current();
    QStringList languages = Language::all();
    languages.removeOne(current);
    languages.prepend(current); // The author's language comes first.
    QJsonObject words;
    QByteArray stories;
    for (const QString &language : std::as_const(languages)) {
        Language::use(language);
        words[language] = pageData(runs);
        stories += "<section lang=\"" + language.toLatin1() + "\">\n";
        stories += element("h1", lectureTitle(runs));
        stories += "<p role=\"note\">" +
                   element("strong",
                           WebPageText::tr("Scripts are blocked here, so this page shows only text, including the answers. To "
                                           "step through the runs, download the file and open it in a browser.")) +
                   "</p>\n";
        for (const SavedRun &run : runs)
            stories += storyOf(run);
        stories += "</section>\n";
    }
    Language::use(current);

    const QJsonObject display{{QStringLiteral("languages"), words}, {QStringLiteral("states"), pageStates(runs)}};
    const QByteArray style = part("style.css");
    const QByteArray script = part("states.js") + part("diagram.js") + part("page.js");
    const QByteArray page = "<!doctype html>\n<html lang=\"" + current.toLatin1() + "\">\n<head>\n<meta charset=\"utf-8\">\n" +
                            "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; base-uri 'none'; " +
                            "form-action 'none'; style-src " + cspSourceOf(style) + "; script-src " + cspSourceOf(script) +
                            "\">\n" + "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n" +
                            "<meta name=\"generator\" content=\"Retry Lab\">\n" +
                            element("title", slideOf(runs.constFirst()).title) + "<style>" + style + "</style>\n</head>\n" +
                            "<body>\n<main id=\"story\">\n" + stories + "</main>\n" + *kept + '\n' +
                            dataElement("display", display) + "<script>" + script + "</script>\n</body>\n</html>\n";
    if (page.size() > maxWebPageBytes)
        return tooLong();
    return page;
}

} // namespace retrylab
