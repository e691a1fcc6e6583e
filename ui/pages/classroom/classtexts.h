#pragma once

#include "classroom/results/classroom.h"

#include <QPlainTextEdit>
#include <QSplitter>

class QListWidget;

namespace retrylab {

/// Read-only, wrapped paragraphs under bold headings. The text is never interpreted as markup.
class ClassTextList : public QPlainTextEdit
{
public:
    struct Item
    {
        QString heading;
        QString text;
    };
    explicit ClassTextList(QWidget *parent = nullptr);
    void setItems(const QList<Item> &items);
};

/// The free-text questions on the left, and what each learner wrote for the selected one on the right.
class ClassWrittenView : public QSplitter
{
    Q_OBJECT
public:
    explicit ClassWrittenView(QWidget *parent = nullptr);
    /// Keeps the selected row. Call it again after a language change.
    void setClassroom(const Classroom &classroom, const QList<Lesson> &lessons);
    bool isEmpty() const { return m_answers.isEmpty(); }

private:
    QList<QList<ClassTextList::Item>> m_answers; ///< By question.
    QListWidget *m_questions;
    ClassTextList *m_texts;
};

} // namespace retrylab
