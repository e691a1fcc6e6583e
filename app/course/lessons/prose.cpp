#include "course/lessons/prose.h"

#include "course/lessons/markdown.h"
#include "model/design/request.h"
#include "support/i18n/contexts.h"

#include <QRegularExpression>

#include <utility>

namespace retrylab {

namespace {

/// "## question ID", as CommonMark has headings: with up to three spaces before, any after, and perhaps more "#".
struct Heading
{
    qsizetype level = 0; ///< 0: it is none.
    QString text;

    explicit Heading(const QString &line)
    {
        // Two patterns without backtracking, so that a long line takes linear time.
        static const QRegularExpression form(QStringLiteral(R"(^ {0,3}(#{1,6})(?:[ \t](.*+))?$)"));
        static const QRegularExpression closing(QStringLiteral(R"((?:^|[ \t])#++$)"));
        const auto match = form.match(QString(line).replace(QChar::Nbsp, u' ')); // On some keyboards, one key too many makes it.
        level = match.capturedLength(1);
        text = match.captured(2).trimmed().remove(closing).trimmed();
    }
    /// In any case of letters, as people type it.
    bool says(QStringView word) const { return text.compare(word, Qt::CaseInsensitive) == 0; }
};

/// Whether what stands between two fences, of ``` or ~~~, has begun.
class Fence
{
public:
    void read(const QString &line)
    {
        static const QRegularExpression form(QStringLiteral(R"(^ {0,3}(`{3,}|~{3,})(.*)$)"));
        const auto match = form.match(line);
        const QString mark = match.captured(1);
        if (m_open.isEmpty())
            m_open = mark;
        else if (mark.startsWith(m_open) && match.captured(2).trimmed().isEmpty())
            m_open.clear();
    }
    bool isOpen() const { return !m_open.isEmpty(); }

private:
    QString m_open;
};

} // namespace

Result<Prose> Prose::fromText(const QString &text, const QString &file)
{
    Prose prose;
    QString *into = nullptr;
    ForQuestion *question = nullptr;
    ForMistake *mistake = nullptr;
    bool hasAfter = false;
    Fence fence;
    const QStringList lines = text.split(u'\n');
    for (qsizetype i = 0; i < lines.size(); ++i) {
        const QString line = lines[i].trimmed().isEmpty() ? QString() : lines[i];
        const auto refuse = [&](const QString &why) {
            return Error{ErrorCode::BadArgument, LessonText::tr("%1, line %2: %3").arg(file).arg(i + 1).arg(inOneLine(why)), {}};
        };
        const bool inCode = fence.isOpen();
        fence.read(line);
        const Heading heading(inCode ? QString() : line);
        if (inCode || (heading.level == 0 && !line.startsWith(u'#'))) {
            if (!into && !line.isEmpty())
                return refuse(LessonText::tr("a lesson must begin with a title: “# Title”"));
            if (into)
                *into += line + u'\n';
            continue;
        }
        if (heading.level == 1) {
            if (!prose.title.isEmpty() || heading.text.isEmpty())
                return refuse(LessonText::tr("a lesson must have exactly one title"));
            prose.title = heading.text;
            into = &prose.before;
        } else if (prose.title.isEmpty()) {
            return refuse(LessonText::tr("a lesson must begin with a title: “# Title”"));
        } else if (heading.level == 2 && heading.text.startsWith(u"question ", Qt::CaseInsensitive)) {
            const QString id = heading.text.mid(9).trimmed();
            if (prose.questions.contains(id))
                return refuse(LessonText::tr("duplicate question “%1”").arg(id));
            question = &prose.questions[id];
            mistake = nullptr;
            into = &question->text;
        } else if (heading.level == 2 && heading.says(u"after")) {
            if (std::exchange(hasAfter, true))
                return refuse(LessonText::tr("“%1” is already in use").arg(line));
            question = nullptr;
            mistake = nullptr;
            into = &prose.after;
        } else if (question && heading.level == 3 && heading.says(u"hint")) {
            question->hints.append(QString());
            mistake = nullptr;
            into = &question->hints.last();
        } else if (question && heading.level == 3 && heading.says(u"answer") && question->answer.isEmpty()) {
            mistake = nullptr;
            into = &question->answer;
        } else if (question && heading.level == 3 && heading.text.startsWith(u"mistake ", Qt::CaseInsensitive)) {
            const QString answer = heading.text.mid(8).remove(u' ');
            if (question->mistakes.contains(answer))
                return refuse(LessonText::tr("“%1” is already in use").arg(line));
            mistake = &question->mistakes[answer];
            into = &mistake->text;
        } else if (mistake && heading.level == 4 && !heading.text.isEmpty() && mistake->ask.isEmpty()) {
            mistake->ask = heading.text;
            into = &mistake->reply;
        } else {
            return refuse(LessonText::tr("unexpected heading “%1”; expected “## question ID” (with “### hint”, “### answer” or "
                                         "“### mistake VALUE” under it) or “## after”").arg(line.left(80)));
        }
    }
    if (prose.title.isEmpty())
        return Error{ErrorCode::BadArgument, LessonText::tr("%1: the file is empty").arg(file), {}};
    if (const QString problem = exceededMarkdownLimit(prose.parts()); !problem.isEmpty())
        return Error{ErrorCode::BadArgument, QStringLiteral("%1: %2").arg(file, problem), {}};
    return prose;
}

QStringList Prose::parts() const
{
    QStringList all{before, after};
    for (const ForQuestion &one : questions) {
        all << one.text << one.answer << one.hints;
        for (const ForMistake &mistake : one.mistakes)
            all << mistake.text << mistake.ask << mistake.reply;
    }
    return all;
}

} // namespace retrylab
