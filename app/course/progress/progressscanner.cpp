#include "course/progress/progressscanner.h"

#include "course/lessons/course.h"
#include "course/progress/savedhandler.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <optional>
#include <utility>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

constexpr QStringView kProgressKeys = u"format|lessons|lesson|answers|first|drafts|written|activity|"
                                      "question|answer|found|right|hints|at|text|attempts|viewedSolution";
constexpr qsizetype kShortestField = 10;

bool isEntryListKey(const QString &key)
{
    return key == u"answers" || key == u"first" || key == u"drafts" || key == u"written" || key == u"activity";
}

/// How many characters were evidently overwritten: from the first control character or long repetition to the last.
qsizetype overwrittenLength(QStringView text)
{
    qsizetype first = -1, last = -1, run = 0;
    for (qsizetype i = 0; i < text.size(); ++i) {
        run = i > 0 && text[i] == text[i - 1] ? run + 1 : 1;
        const bool isControl = text[i] < u' ' && !text[i].isSpace();
        if (isControl || (run >= kShortestField && !text[i].isSpace())) {
            first = first < 0 ? i - run + 1 : first;
            last = i;
        }
    }
    return first < 0 ? 0 : last - first + 1;
}

/// Follows keys rather than brackets, because a lost quote makes it impossible to tell which brackets are inside strings.
class ProgressScanner
{
public:
    explicit ProgressScanner(const QString &text) : m_text(QString::fromUtf8(text.toUtf8())) // Valid UTF-16, for matchAt().
    {
        static const QRegularExpression indent(uR"re(\n( {0,40}+)"(?:lesson|answers)")re"_s);
        m_indent = indent.match(m_text).capturedLength(1);
    }

    ScannedProgress scan()
    {
        // A value is rejected if the text after it shows that one of its quotes is not where it was.
        static const QRegularExpression token(
            uR"re([\s,]*+(?:([{}\]])|"(%1)"\s*:\s*(\[|(?:"(?:[^"\\\x00-\x1f]++|\\[^\x00-\x1f])*+"|[-+.\w]++(?!(?<=\d)\x00)))re"
            R"re((?![^"\x00]*+"\s*[,}])(?!\w+"\s*:))?))re"_s.arg(kProgressKeys));
        static const QRegularExpression nextKey(uR"re((\{\s*)?(?<!\\)"(%1)"\s*:)re"_s.arg(kProgressKeys));
        for (qsizetype at = 0; at < m_text.size();) {
            if (const auto match = matchAt(token, at, QRegularExpression::AnchorAtOffsetMatchOption); match.hasMatch()) {
                at = match.capturedEnd();
                match.capturedLength(1) > 0 ? takeBracket(match.captured(1)[0]) : takeField(match.captured(2), match.captured(3));
                continue;
            }
            const auto key = matchAt(nextKey, at + 1, {});
            const qsizetype end = key.hasMatch() ? key.capturedStart() : m_text.size();
            skip(QStringView(m_text).sliced(at, end - at).trimmed(), key.captured(2), key.capturedLength(1) > 0);
            at = end;
        }
        static const QRegularExpression properEnd(uR"(\]\s*(,\s*"format"\s*:[^,{}]*)?\}\s*$)"_s);
        if (m_lesson.entries.size() + m_lesson.id.size() > 0 || m_entry || !m_isListClosed ||
            !m_text.right(200).contains(properEnd))
            m_lesson.hasHole = true; // The file was cut off.
        if (m_entry)
            m_entry->isDamaged = m_entry->mayLackFields = true;
        endLesson();
        return m_result;
    }

private:
    QRegularExpressionMatch matchAt(const QRegularExpression &pattern, qsizetype at,
                                    QRegularExpression::MatchOptions options) const
    {
        return pattern.match(m_text, at, QRegularExpression::NormalMatch,
                             options | QRegularExpression::DontCheckSubjectStringMatchOption);
    }

    void takeBracket(QChar bracket)
    {
        const Previous previous = std::exchange(m_previous, Previous::Other);
        m_isListClosed = m_isListClosed || (bracket == u']' && m_lesson.id.isEmpty() && m_lists.isEmpty());
        if (bracket == u'{') {
            m_isSplit = m_entry && !m_entry->isDamaged;
            m_previous = Previous::OpeningBrace;
        } else if (bracket == u']') {
            m_list.clear();
            m_listBeforeHole.clear();
            m_previous = Previous::LessonField;
        } else if (previous == Previous::LessonField) {
            return endLesson();
        }
        if (m_entry && bracket != u'}' && !m_entry->isDamaged)
            m_entry->isDamaged = m_entry->mayLackFields = true;
        endEntry();
    }

    void takeField(const QString &key, const QString &json)
    {
        const bool opensObject = std::exchange(m_previous, Previous::Other) == Previous::OpeningBrace;
        const QJsonValue value = QJsonDocument::fromJson('[' + json.toUtf8() + ']').array().at(0);
        if (key == u"format") {
            m_result.format = value.toDouble();
            return;
        }
        m_isListClosed = false;
        if (key == u"lessons")
            return;
        if (key == u"lesson" || isEntryListKey(key)) {
            if (opensObject || (key == u"lesson" ? !m_lesson.id.isEmpty() : m_lists.contains(key)))
                endLesson();
            endEntry();
            m_list = key == u"lesson" ? QString() : key;
            if (key == u"lesson")
                m_lesson.id = value.toString();
            else
                m_lists.insert(key);
            m_lesson.hasHole |= key == u"lesson" ? m_lesson.id.isEmpty() && m_lesson.entries.isEmpty() : json != u"[";
            m_previous = json == u"[" ? Previous::Other : Previous::LessonField;
            return;
        }
        if (m_entry && m_entry->fields.contains(key)) {
            m_entry->isDamaged = true;
            endEntry();
        }
        if (!m_entry) {
            const bool lacksStart = !opensObject || m_isSplit;
            m_entry = {m_list, {}, lacksStart, lacksStart && (m_isSplit || m_skipped >= kShortestField)};
        }
        m_isEntrySorted = m_entry->fields.isEmpty() || (m_isEntrySorted && key > m_entry->fields.keys().constLast());
        m_entry->fields.insert(key, value.isUndefined() ? QJsonValue() : value);
        m_isSplit = false;
        m_skipped = 0;
    }

    /// The fields of an entry are written in alphabetical order, unless the file was edited.
    bool continuesEntry(const QString &key) const
    {
        if (!m_entry || m_entry->fields.contains(key) || key == u"lesson" || isEntryListKey(key))
            return false;
        return !m_isEntrySorted || m_entry->fields.size() < 2 || key > m_entry->fields.keys().constLast();
    }

    /// The shortest damage that could hide the start of another lesson, given what is readable after it.
    qsizetype lengthToHideLesson(QStringView unreadable, const QString &nextKey, bool staysInEntry) const
    {
        if (nextKey == u"answers" || nextKey == u"activity" || unreadable.endsWith(u'['))
            return 3 + 3 * m_indent / 2; // Only the braces.
        if (staysInEntry || nextKey == u"lesson" || isEntryListKey(nextKey))
            return 28 + 5 * m_indent;
        return 15 + 5 * m_indent / 2; // The braces and the key of a list.
    }

    void skip(QStringView unreadable, const QString &nextKey, bool opensObject)
    {
        if (unreadable.isEmpty())
            return;
        m_result.hasSkippedText = true;
        const qsizetype overwritten = overwrittenLength(unreadable);
        const bool staysInEntry = !opensObject && continuesEntry(nextKey);
        const bool mayHideLesson = overwritten >= lengthToHideLesson(unreadable, nextKey, staysInEntry);
        const bool mayHideList = !staysInEntry && (overwritten >= kShortestField + m_indent || unreadable.contains(u'['));
        m_skipped = std::count_if(unreadable.begin(), unreadable.end(), [](QChar c) { return !c.isSpace(); });
        m_previous = Previous::Other;
        m_isListClosed = true; // The closing bracket may have been skipped.
        m_lesson.hasHole |= mayHideLesson || mayHideList || (!m_entry && m_skipped >= kShortestField);
        if (m_entry) {
            m_entry->isDamaged = true;
            m_entry->mayLackFields |= m_skipped >= kShortestField;
        }
        if (mayHideLesson)
            endLesson();
        else if (!staysInEntry)
            endEntry();
        if (mayHideList && !m_list.isEmpty() && !unreadable.contains(u']') && !unreadable.endsWith(u'['))
            m_listBeforeHole = m_list;
        if (mayHideList)
            m_list.clear();
    }

    /// For an entry whose list is unreadable. The app writes "drafts" before the lesson's ID, and "written" after it.
    QString likelyList(const QJsonObject &fields) const
    {
        if (fields.contains(u"attempts") || fields.contains(u"viewedSolution"))
            return u"activity"_s;
        if (fields.contains(u"right") || fields.contains(u"answer") || fields.contains(u"found"))
            return m_lists.contains(u"answers"_s) && m_listBeforeHole != u"answers" ? u"first"_s : u"answers"_s;
        return m_lesson.id.isEmpty() ? u"drafts"_s : u"written"_s;
    }

    void endEntry()
    {
        if (!m_entry)
            return;
        m_entry->isListGuessed = m_entry->list.isEmpty();
        if (m_entry->isListGuessed)
            m_entry->list = likelyList(m_entry->fields);
        m_lesson.entries.append(*m_entry);
        m_entry.reset();
    }

    void endLesson()
    {
        endEntry();
        if (!m_lesson.id.isEmpty() || !m_lesson.entries.isEmpty() || m_lesson.hasHole)
            m_result.lessons.append(m_lesson);
        m_lesson = {};
        m_lists.clear();
        m_listBeforeHole.clear();
        m_list.clear();
    }

    enum class Previous { Other, OpeningBrace, LessonField };

    QString m_text;
    qsizetype m_indent = 0; ///< Of the keys of a lesson.
    ScannedProgress m_result;
    ScannedLesson m_lesson;
    std::optional<ScannedEntry> m_entry;
    QSet<QString> m_lists; ///< Those that the current lesson has begun.
    QString m_list, m_listBeforeHole;
    bool m_isEntrySorted = true;
    Previous m_previous = Previous::Other;
    qsizetype m_skipped = 0;     ///< Unreadable characters since the last field of an entry.
    bool m_isSplit = false;      ///< A brace has opened inside an entry.
    bool m_isListClosed = false; ///< The list of lessons seems to have ended.
};

} // namespace

ScannedProgress scanProgress(const QString &text)
{
    // The app writes the handlers just before the lessons. Quotes inside its code are escaped.
    static const QRegularExpression handlerKey(uR"re((?<!\\)"(handler(?:-\w+)?)"\s*:)re"_s),
        lessonsKey(uR"re((?<!\\)"lessons"\s*:)re"_s);
    QString rest = QString::fromUtf8(text.toUtf8()); // A regular expression matches nothing in invalid UTF-16.
    const qsizetype begin = rest.indexOf(handlerKey), end = begin < 0 ? -1 : rest.indexOf(lessonsKey, begin);
    if (end < 0)
        return ProgressScanner(rest).scan();
    const QString fields = rest.sliced(begin, end - begin);
    ScannedProgress scanned = ProgressScanner(rest.remove(begin, end - begin)).scan();
    for (auto keys = handlerKey.globalMatch(fields); keys.hasNext();) {
        const QRegularExpressionMatch key = keys.next();
        const QString field = fields.left(keys.hasNext() ? keys.peekNext().capturedStart() : -1).sliced(key.capturedStart());
        scanned.handlerJson.insert(key.captured(1), u'{' + field.left(field.lastIndexOf(u'}') + 1) + u'}');
    }
    return scanned;
}

bool isProgressKey(const QString &key)
{
    static const QList<QStringView> keys = kProgressKeys.split(u'|') +
                                           QList<QStringView>{u"code", u"stages", u"tested", u"warnings", u"stage", u"warning"};
    const auto isItsField = [&key](const QString &assignment) { return handlerFieldName(assignment) == key; };
    return keys.contains(key) || std::ranges::any_of(builtInCourse().assignments(), isItsField);
}

} // namespace retrylab
