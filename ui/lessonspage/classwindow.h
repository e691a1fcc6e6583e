#pragma once

#include "lessons/classsheets.h"

#include <QDialog>

#include <stop_token>

class QCheckBox;
class QLabel;
class QPushButton;
class QTabWidget;
class QTreeWidget;

namespace retrylab {

class ClassAnswerList;
class ClassQuestionList;
class ClassTextList;
class ClassWrittenView;

/// What a class has handed in to a folder or zip file, at a glance: which question was hard, what most said instead, who is not
/// done. Made to be shown to the class itself: the names hide at a key. It deletes itself when closed.
class ClassWindow : public QDialog
{
    Q_OBJECT
public:
    /// ownLessons: a teacher's, beside the built-in ones; empty: none. Both folders are read behind the window.
    ClassWindow(const QString &folder, const QString &ownLessons, QWidget *parent = nullptr);
    ~ClassWindow() override;

    const Classroom &classroom() const { return m_shown; }

Q_SIGNALS:
    /// To be copied or saved. Each with its name for people.
    void tablesWanted(const QList<std::pair<QString, retrylab::Sheet>> &sheets);

protected:
    void changeEvent(QEvent *event) override;

private:
    enum Tab { QuestionsTab, LearnersTab, WrittenTab, NotesTab };

    void read();
    void fill();
    void fillTable(QTreeWidget &table, const Sheet &sheet);
    void showQuestion(int row);
    QString summary() const;
    void retranslate();

    QString m_folder, m_ownLessons;
    std::stop_source m_stop;
    Classroom m_read, m_shown; ///< As the files have it; with or without names.
    QList<Lesson> m_lessons;
    QList<ClassAnswers> m_answers;
    std::optional<Error> m_error;
    bool m_isRead = false;
    QLabel *m_summary, *m_question;
    QCheckBox *m_hide;
    QPushButton *m_tables;
    QTabWidget *m_tabs;
    ClassQuestionList *m_questions;
    ClassAnswerList *m_given;
    QTreeWidget *m_learners;
    ClassWrittenView *m_written;
    ClassTextList *m_notes;
};

} // namespace retrylab
