#include "export/webpage/webpage.h"

#include "export/lecture/slide.h"
#include "export/runfile/runjson.h"
#include "export/webpage/pagedata.h"
#include "export/webpage/pagestates.h"
#include "export/webpage/staticpage.h"
#include "support/i18n/contexts.h"
#include "support/i18n/language.h"

#include <QCryptographicHash>
#include <QFile>
#include <QJsonDocument>
#include <QLocale>

#include <algorithm>
#include <functional>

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

QString stepName(const QList<SavedRun> &runs, qsizetype index)
{
    constexpr int maxTitleLength = 80;
    return WebPageText::tr("step %1, “%2” (events: %3)")
        .arg(QString::number(index + 1), inOneLine(slideTitle(runs[index]), maxTitleLength),
             QLocale().toString(runs[index].recording.events.size()));
}

QString limitText(qsizetype bytes)
{
    return QLocale().formattedDataSize(bytes, 0, QLocale::DataSizeSIFormat);
}

Error tooLarge(const QList<SavedRun> &runs, qsizetype limit)
{
    QList<qsizetype> sizes;
    for (const SavedRun &run : runs) {
        const auto json = runs.size() > 1 ? runsToJson({run}, maxWebPageRunBytes) : std::nullopt; // One step needs no size.
        sizes << (json ? json->size() : maxWebPageRunBytes);
    }
    return {ErrorCode::BadArgument,
            WebPageText::tr("These runs exceed the %1 limit for a web page. The largest is %2. Remove or shorten it, or save the "
                            "runs as a .retrylab file.")
                .arg(limitText(limit), stepName(runs, std::ranges::max_element(sizes) - sizes.begin())),
            {}};
}

Result<> checkRunSizes(const QList<SavedRun> &runs)
{
    for (qsizetype i = 0; i < runs.size(); ++i) {
        if (!runs[i].recording.experiment.isTraffic() && !runsToJson({runs[i]}, maxPlainPageBytes)) {
            return Error{
                ErrorCode::BadArgument,
                WebPageText::tr("A run that is not traffic exceeds its %1 limit for a web page: %2. Remove or shorten it, or "
                                "save the runs as a .retrylab file.")
                    .arg(limitText(maxPlainPageBytes), stepName(runs, i)),
                {}};
        }
    }
    return Done{};
}

struct PageContent
{
    QByteArray stories; ///< The text version.
    QByteArray runs;    ///< Their element.
    QByteArray display;
};

QByteArray assemblePage(const QList<SavedRun> &runs, const PageContent &content, bool isCompressed)
{
    const QByteArray style = part("style.css"), loader = part("decompress.js");
    const QByteArray player = part("states.js") + part("trace.js") + part("traffic.js") + part("progress.js") + part("page.js");
    QByteArray sources = cspSourceOf(player), scripts = "<script>" + player + "</script>\n";
    if (isCompressed) {
        sources += ' ' + cspSourceOf(loader);
        scripts = R"(<script type="text/plain" id="player">)" + player + "</script>\n<script>" + loader + "</script>\n";
    }
    const QByteArray display = isCompressed ? compressedJson(content.display)
                                            : QByteArray(content.display).replace('<', "\\u003c");
    return "<!doctype html>\n<html lang=\"" + Language::current().toLatin1() + "\">\n<head>\n<meta charset=\"utf-8\">\n" +
           "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; base-uri 'none'; " +
           "form-action 'none'; style-src " + cspSourceOf(style) + "; script-src " + sources + "\">\n" +
           "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n" +
           "<meta name=\"generator\" content=\"Retry Lab\">\n" + "<title>" +
           slideTitle(runs.constFirst()).toHtmlEscaped().toUtf8() + "</title>\n<style>" + style + "</style>\n</head>\n" +
           "<body>\n<main id=\"story\">\n" + content.stories + "</main>\n" + content.runs + '\n' +
           R"(<script type="application/json" id="display">)" + display + "</script>\n" + scripts + "</body>\n</html>\n";
}

/// Calls `add` in each language, starting with the author's.
void inEveryLanguage(const std::function<void(const QString &)> &add)
{
    const QString current = Language::current();
    QStringList languages = Language::all();
    languages.removeOne(current);
    languages.prepend(current);
    for (const QString &language : std::as_const(languages)) {
        Language::use(language);
        add(language);
    }
    Language::use(current);
}

QByteArray textVersion(const QList<SavedRun> &runs)
{
    QByteArray html;
    inEveryLanguage([&](const QString &language) {
        html += "<section lang=\"" + language.toLatin1() + "\">\n" + staticPage(runs) + "</section>\n";
    });
    return html;
}

/// The traces and the states, which take most of the time. The browser keeps the reader's predictions under the ID, so that
/// another page at the same address does not inherit them.
QByteArray displayJson(const QList<SavedRun> &runs, const QByteArray &runsJson)
{
    QJsonObject words;
    inEveryLanguage([&](const QString &language) { words[language] = pageData(runs); });
    const QString id = QString::fromLatin1(QCryptographicHash::hash(runsJson, QCryptographicHash::Sha256).toHex());
    const QJsonObject display{
        {QStringLiteral("pageId"), id}, {QStringLiteral("languages"), words}, {QStringLiteral("states"), pageStates(runs)}};
    return QJsonDocument(display).toJson(QJsonDocument::Compact);
}

} // namespace

Result<QByteArray> webPage(const QList<SavedRun> &runs)
{
    if (const auto fits = checkRunSizes(runs); !fits)
        return fits.error();
    const auto json = runsToJson(runs, maxWebPageRunBytes);
    if (!json)
        return tooLarge(runs, maxWebPageRunBytes);
    if (!checkRunsJson(*json))
        return runFileData(runs, WebPageText::tr("The web page")).error();
    PageContent content{textVersion(runs), runsElement(*json, true), {}};
    if (content.stories.size() + content.runs.size() > maxWebPageBytes)
        return tooLarge(runs, maxWebPageBytes);
    content.display = displayJson(runs, *json);
    if (content.stories.size() + json->size() + content.display.size() <= maxPlainPageBytes) {
        QByteArray plain = assemblePage(runs, {content.stories, runsElement(*json, false), content.display}, false);
        if (plain.size() <= maxPlainPageBytes)
            return plain;
    }
    QByteArray page = assemblePage(runs, content, true);
    if (page.size() > maxWebPageBytes)
        return tooLarge(runs, maxWebPageBytes);
    return page;
}

} // namespace retrylab
