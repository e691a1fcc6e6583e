#include "export/lecture/pandoctext.h"

#include "export/sheet/sheet.h"
#include "narration/prediction.h"
#include "support/i18n/language.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

QString yamlString(const QString &text)
{
    return u'\'' + plainLine(text).replace(u'\'', u"''"_s) + u'\'';
}

} // namespace

QString plainLine(const QString &text)
{
    static const QRegularExpression inlineMarkup(uR"(([$^@{}#'"]|(?<=-)-|(?<=\.)\.))"_s);
    static const QRegularExpression blockMarkup(uR"(\A(?:(?=[-+>:=%(])|\w+\K(?=[.)](?: |\z))))"_s);
    QString line = markdownText(printableText(text).simplified()).replace(inlineMarkup, uR"(\\1)"_s);
    if (const auto match = blockMarkup.match(line); match.hasMatch())
        line.insert(match.capturedEnd(), u'\\');
    return line;
}

QString paragraphsOf(const QString &text)
{
    QString markdown;
    bool isInList = false;
    for (const QString &line : withBullets(text).split(u'\n', Qt::SkipEmptyParts)) {
        const bool isItem = line.startsWith(u"• ");
        if (isItem && isInList)
            markdown.chop(1);
        markdown += (isItem ? u"- "_s + plainLine(line.sliced(2)) : plainLine(line)) + u"\n\n"_s;
        isInList = isItem;
    }
    return markdown;
}

QString pipeTable(const QStringList &titles, const QList<QStringList> &rows)
{
    const auto lineOf = [](QStringList cells) {
        std::ranges::transform(cells, cells.begin(), plainLine);
        return u"| "_s + cells.join(u" | "_s) + u" |\n"_s;
    };
    // Pandoc takes the widths of the columns from a rule of more than 72 characters. Otherwise LibreOffice makes them equal.
    const qsizetype padding = std::max<qsizetype>(3, 72 / std::max<qsizetype>(1, titles.size()));
    QString markdown = lineOf(titles);
    for (qsizetype column = 0; column < titles.size(); ++column) {
        qsizetype longest = titles[column].size();
        for (const QStringList &row : rows)
            longest = std::max(longest, row.value(column).size());
        markdown += u'|' + QString(longest + padding, u'-');
    }
    markdown += u"|\n"_s;
    for (const QStringList &row : rows)
        markdown += lineOf(row);
    return markdown + u'\n';
}

QString titleBlock(const QList<SavedRun> &runs)
{
    const QString subtitle = hasTitleSlide(runs) ? slideOf(runs.constFirst()).caption : QString();
    QString markdown = u"---\ntitle: %1\n"_s.arg(yamlString(lectureTitle(runs)));
    if (!subtitle.isEmpty())
        markdown += u"subtitle: %1\n"_s.arg(yamlString(subtitle.split(u'\n', Qt::SkipEmptyParts).join(u" · "_s)));
    return markdown + u"lang: %1\n---\n\n"_s.arg(Language::current());
}

QString stepHeading(qsizetype index, const QString &title)
{
    return u"# %1. %2\n\n"_s.arg(QString::number(index + 1), plainLine(title));
}

QString questionOf(const CrashQuestion &question)
{
    const auto [text, detail] = wordsOf(question);
    return (u"**%1** "_s.arg(plainLine(text)) + plainLine(detail)).trimmed() + u"\n\n"_s;
}

QString choiceLinesOf(const CrashQuestion &question, bool isNarrow)
{
    const QStringList choices = choicesOf(question);
    const qsizetype perLine = !isNarrow ? choices.size() : choices.size() == 4 ? 2 : 3;
    QString markdown;
    for (qsizetype i = 0; i < choices.size(); ++i) {
        markdown += plainLine(u"○ "_s + choices[i]).replace(u' ', u'\u00a0');
        markdown += i + 1 == choices.size()  ? u"\n\n"_s
                    : (i + 1) % perLine == 0 ? u"\\\n"_s
                                             : u" \u00a0"_s.repeated(isNarrow ? 1 : 3) + u'\u00a0';
    }
    return markdown;
}

QString markedOptionsOf(const SlideAnswer &answer)
{
    if (answer.options.isEmpty())
        return {};
    QStringList parts{plainLine(answer.question)};
    for (qsizetype i = 0; i < answer.options.size(); ++i)
        parts << (i == answer.rightOption ? u"**%1**"_s : u"%1"_s).arg(plainLine(answer.options[i]).replace(u' ', u'\u00a0'));
    if (!answer.choice.isEmpty())
        parts << u"**%1**"_s.arg(plainLine(answer.choice).replace(u' ', u'\u00a0'));
    return parts.join(u"\u00a0\u00a0 "_s) + u"\n\n"_s;
}

} // namespace retrylab
