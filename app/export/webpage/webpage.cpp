#include "export/webpage/webpage.h"

#include "export/lecture/slide.h"
#include "export/webpage/pagedata.h"
#include "export/webpage/pagestates.h"
#include "export/webpage/staticpage.h"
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
        stories += staticPage(runs) + "</section>\n";
    }
    Language::use(current);

    const QJsonObject display{{QStringLiteral("languages"), words}, {QStringLiteral("states"), pageStates(runs)}};
    const QByteArray style = part("style.css");
    const QByteArray script = part("states.js") + part("diagram.js") + part("traffic.js") + part("page.js");
    const QByteArray page = "<!doctype html>\n<html lang=\"" + current.toLatin1() + "\">\n<head>\n<meta charset=\"utf-8\">\n" +
                            "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; base-uri 'none'; " +
                            "form-action 'none'; style-src " + cspSourceOf(style) + "; script-src " + cspSourceOf(script) +
                            "\">\n" + "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n" +
                            "<meta name=\"generator\" content=\"Retry Lab\">\n" + "<title>" +
                            slideTitle(runs.constFirst()).toHtmlEscaped().toUtf8() + "</title>\n<style>" + style +
                            "</style>\n</head>\n" + "<body>\n<main id=\"story\">\n" + stories + "</main>\n" + *kept + '\n' +
                            dataElement("display", display) + "<script>" + script + "</script>\n</body>\n</html>\n";
    if (page.size() > maxWebPageBytes)
        return tooLong();
    return page;
}

} // namespace retrylab
