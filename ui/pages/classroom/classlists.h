#pragma once

#include "classroom/results/classroom.h"
#include "pages/classroom/sharelist.h"

namespace retrylab {

/// The questions that a class answered, each with the share of correct first answers and the most common mistake.
class ClassQuestionList : public ShareList
{
    Q_OBJECT
public:
    using ShareList::ShareList;
    void show(const QList<ClassAnswers> &answers, const QList<Lesson> &lessons);
    using QWidget::show;

protected:
    QList<Row> rows() const override;
    QString title() const override { return tr("Questions"); }
    void paintSign(QPainter &painter, const Colors &colors, int row, const QPointF &at, qreal r) const override;
    QColor inkOf(int row, const Colors &colors) const override;

private:
    QList<ClassAnswers> m_answers;
    QList<Lesson> m_lessons;
};

/// The answers to one question, most common first, with the feedback for each mistake.
class ClassAnswerList : public ShareList
{
    Q_OBJECT
public:
    using ShareList::ShareList;
    void show(const ClassAnswers &answers, const QList<Lesson> &lessons);
    using QWidget::show;

protected:
    QList<Row> rows() const override;
    QString title() const override { return tr("Answers"); }
    void paintSign(QPainter &painter, const Colors &colors, int row, const QPointF &at, qreal r) const override;
    QColor inkOf(int row, const Colors &colors) const override;

private:
    ClassAnswers m_answers;
    QList<Lesson> m_lessons;
};

} // namespace retrylab
