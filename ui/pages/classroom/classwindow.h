#pragma once

#include "classroom/results/classsheets.h"
#include "classroom/results/nameencoding.h"
#include "export/sheet/sheetreload.h"

#include <QDialog>

#include <functional>
#include <optional>
#include <stop_token>

class QCheckBox;
class QLabel;
class QPushButton;
class QTabWidget;
class QTreeWidget;

namespace retrylab {

class ClassAnswerList;
class ClassProgramsView;
class ClassQuestionList;
class ClassTextList;
class ClassWrittenView;
struct ClassGrades;

/// Summarises the hand-ins in a folder or zip file: the hard questions, the common mistakes, and who has not finished. F2 hides
/// the names, so it can be shown to the class. If the download has programs, a further tab grades them on request.
/// Closing the dialog deletes it.
class ClassWindow : public QDialog
{
    Q_OBJECT
public:
    /// `ownLessons` is a folder of custom lessons, or empty. Both folders are read in the background.
    ClassWindow(const QString &folder, const QString &ownLessons, QWidget *parent = nullptr);
    ~ClassWindow() override;

    const Classroom &classroom() const { return m_shown; }
    /// The download and the hand-ins in it.
    QStringList inputPaths() const;
    /// Whether `download` is the same folder or file, by any path.
    bool shows(const QString &download) const;
    /// Brings the window to the front, and reads the download again in case it has been replaced.
    void showAgain();
    /// Grades are saved as they are made, so this is true only for a moment, unless saving fails.
    bool hasUnsavedGrades() const;
    /// Closes the window once the grades are saved or discarded, and then calls `closed`. See SaveBeforeClosing.
    void closeWhenSaved(const std::function<void()> &closed = {});
    void reject() override { closeWhenSaved(); }

Q_SIGNALS:
    /// Asks to export these tables. Each has a display name. See SheetDialog::setReload().
    void tablesWanted(const QList<std::pair<QString, retrylab::Sheet>> &sheets, const retrylab::SheetReload &reload = {});

protected:
    void changeEvent(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    enum Tab { QuestionsTab, LearnersTab, WrittenTab, NotesTab, ProgramsTab };

    void read();
    NameEncoding encoding() const { return m_encoding.value_or(NameEncoding::Cp437); }
    bool awaitsEncoding() const { return m_undecodedNames.needEncoding && !m_encoding; }
    void askForEncoding();
    void addPrograms(const ClassGrades &grades);
    void hideProgramNotes();
    bool hasOnlyPrograms() const { return m_programs && m_read.learners.isEmpty(); }
    void fill();
    void fillTable(QTreeWidget &table, const Sheet &sheet);
    void showQuestion(int row);
    QString summary() const;
    void retranslate();

    QString m_folder, m_ownLessons;
    std::stop_source m_stop;
    Classroom m_read, m_shown; ///< As read from the files; as shown, possibly without names.
    QList<Lesson> m_lessons;
    QList<ClassAnswers> m_answers;
    std::optional<Error> m_error;
    UndecodedNames m_undecodedNames;
    std::optional<NameEncoding> m_encoding; ///< The teacher's choice.
    bool m_isRead = false;
    QLabel *m_summary, *m_question;
    QCheckBox *m_hide;
    QPushButton *m_chooseEncoding, *m_tables;
    QTabWidget *m_tabs;
    ClassQuestionList *m_questions;
    ClassAnswerList *m_given;
    QTreeWidget *m_learners;
    ClassWrittenView *m_written;
    ClassTextList *m_notes;
    ClassProgramsView *m_programs = nullptr; ///< Only if the download has programs.
};

} // namespace retrylab
