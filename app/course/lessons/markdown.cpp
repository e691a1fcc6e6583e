#include "course/lessons/markdown.h"

#include "model/design/request.h"
#include "support/i18n/contexts.h"
#include "support/i18n/hangul.h"

#include <QRegularExpression>

#include <md4c.h>

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

namespace retrylab {

namespace {

/// After punctuation, CommonMark closes emphasis only before a space or more punctuation (the right-flanking rule), but Korean
/// puts a particle there: **(0, 0)**이고. Inserting this invisible non-punctuation character makes the emphasis close.
constexpr char16_t kWordJoiner = u'\u2060';

QString withJoinersBeforeParticles(QString markdown)
{
    static const QRegularExpression end(QStringLiteral(R"(([^\P{P}*])(\*+)(?=[\p{Hangul}\p{Han}]))"));
    markdown.remove(kWordJoiner);
    return markdown.replace(end, QStringLiteral("\\1%1\\2").arg(QChar(kWordJoiner)));
}

/// Renders md4c's callbacks as the HTML subset that Qt supports.
class HtmlWriter
{
public:
    explicit HtmlWriter(const std::function<QString(const QString &)> &fill) : m_fill(fill) {}

    QString write(const QString &markdown)
    {
        // md4c reads all blocks before its first callback, and takes quadratic time on lists nested this deeply.
        static const QRegularExpression deepLine(QStringLiteral(R"((?m)^(?:[ \t]*+(?:>|(?:[-+*]|\d++[.)])[ \t])){100})"));
        if (markdown.contains(deepLine)) {
            m_deepest = maxMarkdownNesting + 1;
            return {};
        }
        const MD_PARSER parser{0,
                               MD_FLAG_TABLES | MD_FLAG_NOHTML,
                               [](MD_BLOCKTYPE type, void *detail, void *self) { return of(self).block(type, detail, true); },
                               [](MD_BLOCKTYPE type, void *detail, void *self) { return of(self).block(type, detail, false); },
                               [](MD_SPANTYPE type, void *detail, void *self) { return of(self).span(type, detail, true); },
                               [](MD_SPANTYPE type, void *detail, void *self) { return of(self).span(type, detail, false); },
                               [](MD_TEXTTYPE type, const MD_CHAR *text, MD_SIZE size, void *self) {
                                   return of(self).text(type, QString::fromUtf8(text, qsizetype(size)));
                               },
                               nullptr,
                               nullptr};
        const QByteArray utf8 = withJoinersBeforeParticles(markdown).toUtf8();
        md_parse(utf8.constData(), MD_SIZE(utf8.size()), &parser, this);
        return m_html.remove(kWordJoiner);
    }

    bool isTooDeep() const { return m_deepest > maxMarkdownNesting; }

private:
    /// A callback's result. md4c stops on a negative value.
    int status() const { return isTooDeep() || m_html.size() > maxMarkdownHtml ? -1 : 0; }

    static HtmlWriter &of(void *self) { return *static_cast<HtmlWriter *>(self); }

    int tag(const char *name, bool begins, const char *attributes = "")
    {
        flush();
        m_html += QLatin1String(begins ? "<" : "</") + QLatin1String(name) + QLatin1String(begins ? attributes : "") + u'>';
        return status();
    }

    int nestingTag(const char *name, bool begins, const char *attributes = "")
    {
        m_depth += begins ? 1 : -1;
        m_deepest = std::max(m_deepest, m_depth);
        return tag(name, begins, attributes);
    }

    /// Italic, or bold if it contains Hangul.
    int emphasis(bool begins)
    {
        flush();
        if (begins) {
            m_emphasisAt << m_html.size();
            return nestingTag("i", true);
        }
        const qsizetype at = m_emphasisAt.isEmpty() ? -1 : m_emphasisAt.takeLast();
        const bool isBold = at >= 0 && containsHangul(QStringView(m_html).sliced(at));
        if (isBold)
            m_html[at + 1] = u'b';
        return nestingTag(isBold ? "b" : "i", false);
    }

    /// Qt before 6.6 ignores <ol start>, so a list that does not start at 1 gets its numbers as text.
    int list(const char *name, unsigned start, bool begins)
    {
        if (begins) {
            writeItemNumber();
            m_nextNumbers.append(start == 1 ? std::nullopt : std::optional(start));
        }
        const bool isNumberedHere = (begins ? m_nextNumbers.constLast() : m_nextNumbers.takeLast()).has_value();
        return nestingTag(name, begins, isNumberedHere ? " style=\"list-style-type:none\"" : "");
    }

    int item(bool begins)
    {
        writeItemNumber(); // In case the previous item had no text.
        auto &next = m_nextNumbers.last();
        if (!begins || !next)
            return tag("li", begins);
        m_itemNumber = QStringLiteral("%1. ").arg((*next)++);
        return tag("li", true, " style=\"text-indent:-16px\"");
    }

    /// Delayed until the item's first text, so that the number is inside its first paragraph.
    void writeItemNumber() { m_html += std::exchange(m_itemNumber, {}); }

    int block(MD_BLOCKTYPE type, void *detail, bool begins)
    {
        switch (type) {
        case MD_BLOCK_QUOTE: return nestingTag("blockquote", begins);
        case MD_BLOCK_UL: return list("ul", 1, begins);
        case MD_BLOCK_OL: return list("ol", static_cast<MD_BLOCK_OL_DETAIL *>(detail)->start, begins);
        case MD_BLOCK_LI: return item(begins);
        case MD_BLOCK_HR: return begins ? tag("hr", true) : 0;
        case MD_BLOCK_H: return tag("h4", begins);
        case MD_BLOCK_CODE: return tag("pre", begins);
        case MD_BLOCK_P: return tag("p", begins, " style=\"line-height:120%\"");
        case MD_BLOCK_TABLE:
            return tag("table", begins, " cellspacing=\"0\" cellpadding=\"4\" border=\"1\" style=\"border-collapse:collapse\"");
        case MD_BLOCK_TR: return tag("tr", begins);
        case MD_BLOCK_TH:
        case MD_BLOCK_TD: {
            constexpr std::array kAlignments{"", " align=\"left\"", " align=\"center\"",
                                             " align=\"right\""}; // Indexed by MD_ALIGN.
            return tag(type == MD_BLOCK_TH ? "th" : "td", begins,
                       kAlignments.at(std::size_t(static_cast<MD_BLOCK_TD_DETAIL *>(detail)->align)));
        }
        default: // The document, table head and table body need no tag.
            flush();
            return 0;
        }
    }

    int span(MD_SPANTYPE type, void *detail, bool begins)
    {
        writeItemNumber();
        switch (type) {
        case MD_SPAN_EM: return emphasis(begins);
        case MD_SPAN_STRONG: return nestingTag("b", begins);
        case MD_SPAN_CODE: return tag("code", begins);
        case MD_SPAN_A:
            flush();
            if (begins) {
                m_linkAt = m_html.size();
            } else {
                const MD_ATTRIBUTE &to = static_cast<MD_SPAN_A_DETAIL *>(detail)->href;
                const QString address = QString::fromUtf8(to.text, qsizetype(to.size)).toHtmlEscaped();
                if (m_html.mid(m_linkAt) != address)
                    m_html += QStringLiteral(" (%1)").arg(address);
            }
            return status();
        default: // An image is reduced to its alt text.
            flush();
            return 0;
        }
    }

    int text(MD_TEXTTYPE type, const QString &text)
    {
        writeItemNumber();
        switch (type) {
        case MD_TEXT_BR:
            flush();
            m_html += QStringLiteral("<br>");
            break;
        case MD_TEXT_SOFTBR: m_text += u' '; break;
        case MD_TEXT_NULLCHAR: m_text += QChar(QChar::ReplacementCharacter); break;
        case MD_TEXT_ENTITY:
            flush();
            m_html += text;
            break;
        case MD_TEXT_CODE:
            flush();
            m_html += text.toHtmlEscaped();
            break;
        default: m_text += text;
        }
        return 0;
    }

    /// Fills placeholders after parsing, so that their values are never interpreted as Markdown.
    void flush()
    {
        static const QRegularExpression placeholder(QStringLiteral(R"(\{([^{}\s]{1,200})\})"));
        const QString text = std::exchange(m_text, {}).remove(kWordJoiner);
        qsizetype from = 0;
        for (auto it = placeholder.globalMatch(text); m_fill && it.hasNext();) {
            const auto match = it.next();
            m_html += text.mid(from, match.capturedStart() - from).toHtmlEscaped();
            m_html += QStringLiteral("<b>%1</b>").arg(m_fill(match.captured(1)).toHtmlEscaped());
            from = match.capturedEnd();
        }
        m_html += text.mid(from).toHtmlEscaped();
    }

    const std::function<QString(const QString &)> &m_fill;
    QString m_html;
    QString m_text;                ///< Plain text buffered until the next flush().
    qsizetype m_linkAt = 0;        ///< Where the text of the last link begins.
    QList<qsizetype> m_emphasisAt; ///< Where each open emphasis has its tag.
    int m_depth = 0, m_deepest = 0;
    QList<std::optional<unsigned>> m_nextNumbers; ///< For each open list; none if Qt draws its markers.
    QString m_itemNumber;
};

} // namespace

QString exceededMarkdownLimit(const QStringList &parts)
{
    const std::function<QString(const QString &)> noFill;
    qsizetype length = 0;
    for (const QString &part : parts) {
        HtmlWriter writer(noFill);
        length += writer.write(part).size();
        if (writer.isTooDeep())
            return LessonText::tr("quotes, lists or emphasis are nested more than %1 levels deep in the section that begins “%2”")
                .arg(QString::number(maxMarkdownNesting), inOneLine(part.trimmed(), 40));
        if (length > maxMarkdownHtml)
            return LessonText::tr("the formatted text exceeds the limit of %L1 characters; shorten its tables and links")
                .arg(maxMarkdownHtml);
    }
    return {};
}

QStringList placeholdersOf(const QString &markdown)
{
    QStringList names;
    toHtml(markdown, [&names](const QString &name) {
        names << name;
        return QString();
    });
    return names;
}

QString toHtml(const QString &markdown, const std::function<QString(const QString &)> &fill)
{
    return HtmlWriter(fill).write(markdown);
}

QString toPlainText(const QString &markdown)
{
    static const QRegularExpression separator(QStringLiteral("</(p|li|h4|pre|td|th|blockquote)>|<br>|<hr>")),
        tag(QStringLiteral("<[^>]*>"));
    QString text = toHtml(markdown).replace(separator, QStringLiteral(" ")).remove(tag).simplified();
    for (const auto &[escaped, character] :
         {std::pair(u"&lt;", u'<'), std::pair(u"&gt;", u'>'), std::pair(u"&quot;", u'"'), std::pair(u"&amp;", u'&')})
        text.replace(QString::fromUtf16(escaped), QString(character));
    return text;
}

} // namespace retrylab
