#include "pages/classroom/classtexts.h"

#include "widgets/quietview.h"

#include <QListWidget>
#include <QTextCursor>

#include <algorithm>

namespace retrylab {

ClassTextList::ClassTextList(QWidget *parent) : QPlainTextEdit(parent)
{
    setReadOnly(true);
    setUndoRedoEnabled(false);
    setTabChangesFocus(true);
}

void ClassTextList::setItems(const QList<Item> &items)
{
    clear();
    QTextCharFormat bold;
    bold.setFontWeight(QFont::Bold);
    QTextCursor end(document());
    end.beginEditBlock();
    for (const Item &item : items) {
        end.insertText(item.heading, bold);
        end.insertText(u'\n' + item.text + QStringLiteral("\n\n"), QTextCharFormat());
    }
    end.endEditBlock();
    moveCursor(QTextCursor::Start);
}

ClassWrittenView::ClassWrittenView(QWidget *parent)
    : QSplitter(parent), m_questions(new QuietView<QListWidget>), m_texts(new ClassTextList)
{
    m_questions->setObjectName(QStringLiteral("classWrittenQuestions"));
    m_questions->setWordWrap(true);
    m_questions->setAlternatingRowColors(true);
    m_questions->setResizeMode(QListView::Adjust);
    m_questions->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_texts->setObjectName(QStringLiteral("classWrittenAnswers"));
    addWidget(m_questions);
    addWidget(m_texts);
    setChildrenCollapsible(false);
    setSizes({400, 600});
    connect(m_questions, &QListWidget::currentRowChanged, this, [this](int row) { m_texts->setItems(m_answers.value(row)); });
}

void ClassWrittenView::setClassroom(const Classroom &classroom, const QList<Lesson> &lessons)
{
    const int row = std::max(0, m_questions->currentRow());
    m_answers.clear();
    m_questions->clear();
    for (const WrittenAnswers &written : writtenAnswersOf(classroom)) {
        QList<ClassTextList::Item> items;
        for (const WrittenAnswers::Text &text : written.texts) {
            items.append({text.learner, text.first == text.last ? text.last
                                                                : tr("First answer: %1").arg(text.first) + u'\n' +
                                                                      tr("Last answer: %1").arg(text.last)});
        }
        m_answers.append(items);
        m_questions->addItem(lessonTitle(written, lessons) + QStringLiteral(": ") + questionText(written, lessons));
    }
    m_questions->setCurrentRow(row);
    m_questions->setAccessibleName(tr("Questions"));
    m_texts->setAccessibleName(tr("Written answers"));
}

} // namespace retrylab
