#include "handlers/checks/replyreader.h"

#include <QRegularExpression>

#include <algorithm>

namespace retrylab {

namespace {

QList<ProgramAnswer> parseAnswers(const QByteArray &output)
{
    // The output is decoded as Latin-1, so match positions are byte offsets.
    static const QRegularExpression line(QStringLiteral("^([^\\w\\n]*(?:[^\\n]*:[^\\w\\n]*)?)(NEW|REPLAY|PAYLOAD_CONFLICT)(?:[^"
                                                        "\\w\\n]+(\\d+|None|null|undefined))?[^\\w\\n]*$"),
                                         QRegularExpression::MultilineOption);
    static const QRegularExpression colour(QStringLiteral("\x1b\\[[0-9;]*m")), digitOrSpace(QStringLiteral("[0-9\\s]"));
    // A whole row or a negative number in place of the job ID, as in "REPLAY (1,)".
    static const QRegularExpression notAnId(QStringLiteral(R"([\[{]\W*\d|\(\W*\d+['"]?,|\s-\d)"));
    QString text = QString::fromLatin1(output);
    for (auto codes = colour.globalMatch(text); codes.hasNext();) {
        const auto one = codes.next();
        std::fill_n(text.begin() + one.capturedStart(), one.capturedLength(), u' ');
    }
    QList<ProgramAnswer> answers;
    for (auto all = line.globalMatch(text); all.hasNext();) {
        const auto one = all.next();
        Reply reply;
        reply.kind = replyFromWord(one.captured(2)).value_or(ReplyKind::New);
        bool isNumber = false;
        if (const qint64 number = one.captured(3).toLongLong(&isNumber); isNumber)
            reply.result = number;
        if (reply.result.has_value() == reply.acknowledges() && !one.captured().sliced(one.capturedLength(1)).contains(notAnId))
            answers.append({reply, std::max(one.capturedEnd(2), one.capturedEnd(3)), one.captured(1).remove(digitOrSpace)});
    }
    return answers;
}

} // namespace

ReplyReader::ReplyReader(const QByteArray &completeOutput, qsizetype bytesBeforeFileUse)
{
    QList<ProgramAnswer> answers = parseAnswers(completeOutput);
    if (answers.size() < 2)
        return;
    // If a plain line has the final reply, a labelled line after it is a log of that reply.
    const ProgramAnswer last = answers.constLast();
    const auto isPlainReply = [&last](const ProgramAnswer &one) { return one.form.isEmpty() && one.reply == last.reply; };
    const auto plain = std::ranges::find_if(
        answers, [&](const ProgramAnswer &one) { return isPlainReply(one) && one.end > bytesBeforeFileUse; });
    const QString form = plain == answers.end() ? last.form : QString();
    for (const ProgramAnswer &one : std::as_const(answers)) {
        if (one.form != form && !m_ignoredForms.contains(one.form))
            m_ignoredForms << one.form;
    }
    answers.removeIf([&form](const ProgramAnswer &one) { return one.form != form; });
    answers.removeLast();
    // The real reply, printed more than once, counts from its first appearance.
    while (!answers.isEmpty() && answers.constLast().reply == last.reply && answers.constLast().end > bytesBeforeFileUse)
        answers.removeLast();
    m_preamble = answers;
}

std::optional<ProgramAnswer> ReplyReader::read(const QByteArray &output) const
{
    QList<ProgramAnswer> answers = parseAnswers(output);
    answers.removeIf([this](const ProgramAnswer &one) { return m_ignoredForms.contains(one.form); });
    for (const ProgramAnswer &known : m_preamble) {
        if (!answers.isEmpty() && answers.constFirst().form == known.form && answers.constFirst().reply == known.reply)
            answers.removeFirst();
    }
    return answers.isEmpty() ? std::nullopt : std::optional(answers.constLast());
}

} // namespace retrylab
