#include "pages/classroom/classlists.h"

#include "course/lessons/markdown.h"
#include "support/i18n/language.h"
#include "widgets/signpainting.h"
#include "widgets/theme.h"

#include <QPainter>

namespace retrylab {

namespace {

/// A tick, a cross, or a dash if there was no prediction.
void paintMark(QPainter &painter, const Colors &colors, std::optional<bool> right, const QPointF &at, qreal r)
{
    painter.setPen(roundPen(!right ? colors.dim : *right ? colors.good : colors.bad, r * 0.35));
    if (!right)
        painter.drawLine(at - QPointF(r * 0.6, 0), at + QPointF(r * 0.6, 0));
    else if (*right)
        paintTick(painter, at, r);
    else
        paintCross(painter, at, r * 0.6);
}

} // namespace

// ---- the questions ----

void ClassQuestionList::show(const QList<ClassAnswers> &answers, const QList<Lesson> &lessons)
{
    m_answers = answers;
    m_lessons = lessons;
    retranslate();
}

QList<ShareList::Row> ClassQuestionList::rows() const
{
    QList<Row> rows;
    for (const ClassAnswers &one : m_answers) {
        const ClassAnswers::Given *mistake = one.commonestMistake();
        Row row;
        row.title = lessonTitle(one, m_lessons) + QStringLiteral(": ") + questionText(one, m_lessons);
        row.amount = tr("%1 of %2 correct").arg(one.right).arg(one.learners);
        row.note = mistake ? tr("Most common mistake: %1 (chosen by %2)")
                                 .arg(givenText(one, mistake->answer, m_lessons))
                                 .arg(mistake->learners)
                           : QString();
        row.share = double(one.right) / std::max(1, one.learners);
        row.spoken = QStringLiteral("%1 %2. %3").arg(row.title, row.amount, row.note);
        row.toolTip = row.title;
        rows << row;
    }
    return rows;
}

void ClassQuestionList::paintSign(QPainter &painter, const Colors &colors, int row, const QPointF &at, qreal r) const
{
    const ClassAnswers &one = m_answers[row];
    paintMark(painter, colors, 2 * one.right > one.learners, at, r);
}

QColor ClassQuestionList::inkOf(int row, const Colors &colors) const
{
    const ClassAnswers &one = m_answers[row];
    return 2 * one.right > one.learners ? colors.good : colors.warn;
}

// ---- the answers to one ----

void ClassAnswerList::show(const ClassAnswers &answers, const QList<Lesson> &lessons)
{
    m_answers = answers;
    m_lessons = lessons;
    retranslate();
}

QList<ShareList::Row> ClassAnswerList::rows() const
{
    QList<Row> rows;
    for (const ClassAnswers::Given &one : m_answers.given) {
        Row row;
        row.title = givenText(m_answers, one.answer, m_lessons);
        row.amount = QString::number(one.learners);
        row.note = one.right ? tr("correct") : toPlainText(answerToMistake(m_answers, one.answer, m_lessons)).simplified();
        row.share = double(one.learners) / std::max(1, m_answers.learners);
        row.spoken = QStringLiteral("%1: %2. %3").arg(row.title, row.amount, row.note);
        row.toolTip = row.title;
        rows << row;
    }
    return rows;
}

void ClassAnswerList::paintSign(QPainter &painter, const Colors &colors, int row, const QPointF &at, qreal r) const
{
    const ClassAnswers::Given &one = m_answers.given[row];
    paintMark(painter, colors, one.answer.isEmpty() ? std::nullopt : std::optional(one.right), at, r);
}

QColor ClassAnswerList::inkOf(int row, const Colors &colors) const
{
    const ClassAnswers::Given &one = m_answers.given[row];
    return one.answer.isEmpty() ? colors.dim : one.right ? colors.good : colors.bad;
}

} // namespace retrylab
