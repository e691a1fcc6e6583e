#include "pages/classroom/classwindow.h"

#include "classroom/grading/mainfile.h"
#include "course/lessons/course.h"
#include "course/lessons/lessonreader.h"
#include "handlers/assignments/assignments.h"
#include "pages/classroom/classlists.h"
#include "pages/classroom/classprograms.h"
#include "pages/classroom/classtexts.h"
#include "pages/classroom/nameencodingdialog.h"
#include "pages/classroom/savebeforeclosing.h"
#include "session/backgroundtask.h"
#include "support/base/errorhistory.h"
#include "widgets/quietview.h"
#include "widgets/scaledfont.h"
#include "widgets/windowsize.h"

#include <QCheckBox>
#include <QDir>
#include <QEvent>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QSplitter>
#include <QTabWidget>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <algorithm>
#include <tuple>
#include <utility>

namespace retrylab {

namespace {

bool isAboutProgram(const Classroom::Note &note)
{
    return isSourceFile(note.file);
}

/// Has no rows unless the download has a program, either inside a hand-in or as a file. Such a file has a note.
ClassGrades programsIn(const QString &folder, const Result<Classroom> &classroom, NameEncoding encoding,
                       const std::stop_token &stop)
{
    if (!classroom)
        return {};
    for (const Assignment *assignment : assignments()) {
        const auto hasCode = [assignment](const Classroom::Learner &one) {
            return one.handIn.progress.handlers.contains(assignment->id);
        };
        if (std::ranges::any_of(classroom->learners, hasCode))
            return readClassGrades(folder, *assignment, encoding, stop);
    }
    const auto mayBeProgram = [](const Classroom::Note &note) {
        return isAboutProgram(note) || QFileInfo(note.file).suffix().isEmpty();
    };
    if (std::ranges::none_of(classroom->notes, mayBeProgram))
        return {};
    const ClassGrades grades = readClassGrades(folder, handlerAssignment(), encoding, stop);
    const QList<Submission> submissions = grades.submissions();
    if (std::ranges::none_of(submissions, hasSourceFile))
        return {};
    const Assignment &likely = likelyAssignmentOf(submissions);
    return &likely == grades.assignment ? grades : readClassGrades(folder, likely, encoding, stop);
}

} // namespace

ClassWindow::ClassWindow(const QString &folder, const QString &ownLessons, QWidget *parent)
    : QDialog(parent), m_folder(folder), m_ownLessons(ownLessons), m_summary(new QLabel), m_question(new QLabel),
      m_hide(new QCheckBox), m_chooseEncoding(new QPushButton), m_tables(new QPushButton), m_tabs(new QTabWidget),
      m_questions(new ClassQuestionList), m_given(new ClassAnswerList), m_learners(new QuietView<QTreeWidget>),
      m_written(new ClassWrittenView), m_notes(new ClassTextList)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName(QStringLiteral("classWindow"));
    setWindowFlag(Qt::WindowMaximizeButtonHint);
    resizeWithinScreen(*this, {1200, 860});
    m_questions->setObjectName(QStringLiteral("classQuestions"));
    m_given->setObjectName(QStringLiteral("classAnswers"));
    m_learners->setObjectName(QStringLiteral("classLearners"));
    m_notes->setObjectName(QStringLiteral("classFiles"));
    m_hide->setObjectName(QStringLiteral("hideNames"));
    m_tables->setObjectName(QStringLiteral("classTables"));
    m_tables->setAutoDefault(false);
    m_chooseEncoding->setObjectName(QStringLiteral("chooseNameEncoding"));
    m_chooseEncoding->setAutoDefault(false);
    for (QLabel *label : {m_summary, m_question}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
    }
    m_question->setObjectName(QStringLiteral("classQuestion"));
    m_summary->setObjectName(QStringLiteral("classSummary"));
    m_learners->setRootIsDecorated(false);
    m_learners->setAlternatingRowColors(true);
    m_learners->setSortingEnabled(true);
    m_learners->sortByColumn(0, Qt::AscendingOrder);
    auto *head = new QHBoxLayout;
    head->addWidget(m_summary, 1);
    head->addWidget(m_hide);
    head->addWidget(m_chooseEncoding);
    head->addWidget(m_tables);
    auto *right = new QWidget;
    auto *column = new QVBoxLayout(right);
    column->setContentsMargins(6, 0, 0, 0);
    column->addWidget(m_question);
    column->addWidget(m_given, 1);
    auto *questions = new QSplitter(Qt::Horizontal);
    questions->addWidget(m_questions);
    questions->addWidget(right);
    questions->setChildrenCollapsible(false);
    questions->setSizes({500, 500});
    m_tabs->addTab(questions, QString());
    m_tabs->addTab(m_learners, QString());
    m_tabs->addTab(m_written, QString());
    m_tabs->addTab(m_notes, QString());
    auto *layout = new QVBoxLayout(this);
    layout->addLayout(head);
    layout->addWidget(m_tabs, 1);
    connect(m_questions, &QListWidget::currentRowChanged, this, &ClassWindow::showQuestion);
    connect(m_hide, &QCheckBox::toggled, this, &ClassWindow::fill);
    connect(m_chooseEncoding, &QPushButton::clicked, this, &ClassWindow::askForEncoding);
    connect(m_tables, &QPushButton::clicked, this, [this] {
        Q_EMIT tablesWanted({{m_tabs->tabText(QuestionsTab), questionsSheet(m_shown, m_lessons)},
                             {m_tabs->tabText(LearnersTab), learnersSheet(m_shown, m_lessons)},
                             {tr("All answers"), answersSheet(m_shown, m_lessons)},
                             {tr("Files to review"), notesSheet(m_shown)}});
    });
    retranslate();
    read();
}

ClassWindow::~ClassWindow()
{
    m_stop.request_stop();
}

void ClassWindow::read()
{
    const auto load = [folder = m_folder, own = m_ownLessons, encoding = encoding(), stop = m_stop.get_token()] {
        QList<Lesson> lessons = own.isEmpty() ? QList<Lesson>() : readLessons(own).lessons;
        lessons += courseLessons();
        const auto classroom = readClassroom(folder, lessons, stop, encoding);
        return std::tuple(lessons, classroom, programsIn(folder, classroom, encoding, stop));
    };
    BackgroundTask::run(*this, load, [this](const auto &loaded) {
        const auto &[lessons, classroom, grades] = loaded;
        m_undecodedNames = classroom ? classroom->undecodedNames : UndecodedNames();
        if (awaitsEncoding()) {
            retranslate();
            return askForEncoding();
        }
        const bool wasRead = std::exchange(m_isRead, true);
        m_lessons = lessons;
        m_read = classroom ? *classroom : Classroom();
        m_error = classroom ? std::nullopt : std::optional(classroom.error());
        if (m_programs)
            m_programs->session().reopen(encoding());
        else if (!grades.rows.isEmpty())
            addPrograms(grades);
        if (m_programs)
            hideProgramNotes();
        fill();
        if (m_questions->currentRow() < 0)
            m_questions->setCurrentRow(0);
        if (wasRead)
            return;
        m_tabs->setCurrentIndex(!m_answers.isEmpty()     ? QuestionsTab
                                : m_programs             ? ProgramsTab
                                : m_read.notes.isEmpty() ? QuestionsTab
                                                         : NotesTab);
        if (hasOnlyPrograms())
            m_programs->setFocus();
    });
}

void ClassWindow::askForEncoding()
{
    delete findChild<NameEncodingDialog *>(); // Its question is replaced.
    auto *dialog = new NameEncodingDialog(m_undecodedNames, this);
    connect(dialog, &NameEncodingDialog::chosen, this, [this](NameEncoding chosen) {
        m_encoding = chosen;
        retranslate();
        read();
    });
    dialog->open();
}

void ClassWindow::addPrograms(const ClassGrades &grades)
{
    m_programs = new ClassProgramsView(m_folder, grades);
    m_tabs->addTab(m_programs, QString());
    connect(m_programs, &ClassProgramsView::tableWanted, this, [this](const Sheet &sheet, const SheetReload &reload) {
        Q_EMIT tablesWanted({{m_tabs->tabText(ProgramsTab), sheet}}, reload);
    });
    connect(&m_programs->session(), &GradingSession::reset, this, &ClassWindow::retranslate); // It counts the students.
    connect(&m_programs->session(), &GradingSession::stateChanged, this,
            [this] { m_chooseEncoding->setEnabled(m_programs->session().state() == GradingSession::State::Idle); });
}

void ClassWindow::hideProgramNotes()
{
    m_read.skipped = std::max(0, m_read.skipped - int(m_read.notes.removeIf(isAboutProgram)));
    if (hasOnlyPrograms()) { // No file was meant as a hand-in, and each student's note names the unreadable ones.
        m_read.notes.clear();
        m_read.skipped = 0;
    }
    m_tabs->setTabVisible(QuestionsTab, !hasOnlyPrograms());
    m_tabs->setTabVisible(LearnersTab, !hasOnlyPrograms());
    m_tables->setVisible(!hasOnlyPrograms());
}

QStringList ClassWindow::inputPaths() const
{
    const QDir folder(m_folder);
    QStringList paths{m_folder};
    for (const Classroom::Learner &learner : m_read.learners)
        paths << folder.filePath(learner.file);
    return paths;
}

void ClassWindow::fill()
{
    m_shown = m_hide->isChecked() ? m_read.withoutNames() : m_read;
    m_answers = answersOf(m_shown, m_lessons);
    m_questions->show(m_answers, m_lessons);
    fillTable(*m_learners, learnersSheet(m_shown, m_lessons));
    m_written->setClassroom(m_shown, m_lessons);
    QList<ClassTextList::Item> notes;
    for (const Classroom::Note &note : std::as_const(m_shown.notes))
        notes.append({note.file, note.text});
    m_notes->setItems(notes);
    m_tabs->setTabVisible(WrittenTab, !m_written->isEmpty());
    m_tabs->setTabVisible(NotesTab, !m_shown.notes.isEmpty());
    if (m_programs)
        m_programs->setNamesHidden(m_hide->isChecked());
    showQuestion(m_questions->currentRow());
    retranslate();
}

void ClassWindow::fillTable(QTreeWidget &table, const Sheet &sheet)
{
    table.clear();
    QStringList titles;
    for (const Sheet::Column &column : sheet.columns)
        titles << column.title;
    table.setHeaderLabels(titles);
    for (int column = 0; column < titles.size(); ++column)
        table.headerItem()->setToolTip(column, (QStringList{titles[column]} + sheet.notes).join(u'\n'));
    for (const QVariantList &row : sheet.rows) {
        auto *item = new QTreeWidgetItem(&table);
        for (int column = 0; column < row.size(); ++column) {
            item->setData(column, Qt::DisplayRole, row[column]); // Keeps numbers as numbers, for sorting.
            item->setToolTip(column, row[column].toString());
        }
    }
    for (int column = 0; column + 1 < titles.size(); ++column) {
        table.resizeColumnToContents(column);
        table.setColumnWidth(column,
                             std::min(table.columnWidth(column), width() * 3 / 10)); // Long paths must not hide the totals.
    }
}

void ClassWindow::showQuestion(int row)
{
    const ClassAnswers answers = m_answers.value(row);
    m_given->show(answers, m_lessons);
    QString text = questionText(answers, m_lessons);
    if (const QString right = rightText(answers, m_lessons); answers.right == 0 && !right.isEmpty())
        text += u'\n' + tr("No one gave the correct answer: %1").arg(right);
    m_question->setText(text);
}

void ClassWindow::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange) {
        fill();
        retranslate();
    } else if (event->type() == QEvent::ActivationChange && isActiveWindow() && m_programs) {
        m_programs->session().reloadReviews(); // The teacher may come from another window with the same class.
    }
    QDialog::changeEvent(event);
}

bool ClassWindow::shows(const QString &download) const
{
    const QFileInfo other(download);
    return download == m_folder || (other.exists() && other == QFileInfo(m_folder));
}

void ClassWindow::showAgain()
{
    setWindowState(windowState() & ~Qt::WindowMinimized);
    raise();
    activateWindow();
    if (m_isRead)
        read();
}

bool ClassWindow::hasUnsavedGrades() const
{
    return m_programs && !m_programs->session().saves().isIdle();
}

void ClassWindow::closeWhenSaved(const std::function<void()> &closed)
{
    const auto close = [this, closed] {
        done(Rejected);
        if (closed)
            closed();
    };
    delete findChild<SaveBeforeClosing *>(); // Its question is replaced.
    if (hasUnsavedGrades())
        connect(new SaveBeforeClosing(m_programs->session().saves(), this), &SaveBeforeClosing::mayClose, this, close,
                Qt::QueuedConnection);
    else
        close();
}

void ClassWindow::keyPressEvent(QKeyEvent *event)
{
    if (m_programs && m_programs->session().state() == GradingSession::State::Grading && event->matches(QKeySequence::Cancel))
        m_programs->session().cancel();
    else
        QDialog::keyPressEvent(event);
}

QString ClassWindow::summary() const
{
    if (awaitsEncoding())
        return tr("Choose the encoding of the file names to see the results.");
    if (!m_isRead)
        return tr("Loading…");
    if (m_error)
        return recordError(*m_error);
    const qsizetype students = m_programs ? m_programs->session().grades().rows.size() : 0;
    QString text = hasOnlyPrograms() ? tr("Submissions: %1").arg(students)
                   : m_read.learners.isEmpty()
                       ? tr("No hand-ins found in this folder.")
                       : tr("Learners: %1 · first answers and best task solutions").arg(m_read.learners.size());
    if (!m_read.learners.isEmpty() && students > m_read.learners.size())
        text = tr("Submissions: %1 · with answers to lessons: %2").arg(students).arg(m_read.learners.size());
    if (m_read.skipped > 0)
        text += u'\n' + tr("Skipped files: %1").arg(m_read.skipped);
    return text;
}

void ClassWindow::retranslate()
{
    setWindowTitle(tr("Class results: %1").arg(QDir::toNativeSeparators(m_folder)));
    m_summary->setFont(scaledFont(font(), 1.3));
    m_summary->setText(summary());
    m_question->setFont(scaledFont(font(), 1.2));
    m_hide->setText(tr("Hide names"));
    m_hide->setShortcut(Qt::Key_F2); // setText() resets the shortcut.
    m_hide->setToolTip(tr("Replace names with numbers when showing results to the class (%1)")
                           .arg(m_hide->shortcut().toString(QKeySequence::NativeText)));
    m_chooseEncoding->setText(tr("File name encoding…"));
    m_chooseEncoding->setVisible(!m_undecodedNames.samples.isEmpty());
    m_tables->setText(tr("Tables…"));
    m_tables->setToolTip(tr("Copy or save these results as CSV, JSON, Markdown or LaTeX"));
    m_tabs->setTabText(QuestionsTab, tr("Questions"));
    m_tabs->setTabText(LearnersTab, tr("Learners"));
    m_tabs->setTabText(WrittenTab, tr("Written answers"));
    m_tabs->setTabText(NotesTab, tr("Files to review (%1)").arg(m_shown.notes.size()));
    m_tabs->setTabText(ProgramsTab, tr("Programs"));
    m_questions->setPlaceholder(m_isRead && !m_error ? tr("The hand-ins contain no graded answers.") : QString());
    m_learners->setAccessibleName(tr("Learners"));
    m_notes->setAccessibleName(tr("Files to review"));
}

} // namespace retrylab
