#include "pages/classroom/classprograms.h"

#include "classroom/grading/feedbackfolder.h"
#include "handlers/assignments/assignments.h"
#include "handlers/sandbox/confinement.h"
#include "pages/classroom/gradebookexport.h"
#include "pages/classroom/gradesettingsbar.h"
#include "pages/classroom/gradetable.h"
#include "pages/classroom/reviewpane.h"
#include "pages/classroom/submissionview.h"
#include "support/base/errorhistory.h"

#include <QEvent>
#include <QFileDialog>
#include <QLabel>
#include <QMessageBox>
#include <QProgressBar>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QSplitter>
#include <QVBoxLayout>

#include <algorithm>

namespace retrylab {

ClassProgramsView::ClassProgramsView(const QString &download, const ClassGrades &grades, QWidget *parent)
    : QWidget(parent), m_session(download, grades), m_status(new QLabel), m_grade(new QPushButton), m_testAgain(new QPushButton),
      m_exportTable(new QPushButton), m_savePages(new QPushButton), m_fillGradebook(new QPushButton),
      m_progress(new QProgressBar), m_settings(new GradeSettingsBar({m_grade, m_progress})),
      m_table(new GradeTable(m_session.grades())), m_review(new ReviewPane)
{
    m_grade->setObjectName(QStringLiteral("gradePrograms"));
    m_testAgain->setObjectName(QStringLiteral("testEveryoneAgain"));
    m_exportTable->setObjectName(QStringLiteral("exportGrades"));
    m_savePages->setObjectName(QStringLiteral("saveFeedback"));
    m_fillGradebook->setObjectName(QStringLiteral("fillGradebook"));
    m_status->setObjectName(QStringLiteral("gradeStatus"));
    m_status->setTextFormat(Qt::PlainText);
    m_status->setWordWrap(true);
    m_progress->setTextVisible(false);
    for (QPushButton *button : {m_grade, m_testAgain, m_exportTable, m_savePages, m_fillGradebook})
        button->setAutoDefault(false);
    createLayout();
    connectSession();
    connect(m_grade, &QPushButton::clicked, this,
            [this] { m_session.state() == GradingSession::State::Grading ? m_session.cancel() : gradeClass(); });
    connect(m_testAgain, &QPushButton::clicked, this,
            [this] { confirmGrading(m_settings->settings(), m_session.grades().allRows()); });
    connect(m_settings, &GradeSettingsBar::returnPressed, this, &ClassProgramsView::gradeClass);
    connect(&m_review->submission(), &SubmissionView::gradingRequested, this,
            [this] { confirmGrading(m_session.grades().settings, {m_table->currentRow()}); });
    connect(m_settings, &GradeSettingsBar::settingsChanged, this, &ClassProgramsView::updateControls);
    connect(m_table, &QTreeWidget::currentItemChanged, this, &ClassProgramsView::showCurrentRow);
    connect(m_review, &ReviewPane::nextRequested, this, [this] {
        if (const qsizetype row = nextToReview(); row >= 0) {
            m_table->setCurrentRow(row);
            m_review->focusScore();
        }
    });
    connect(m_exportTable, &QPushButton::clicked, this, [this] {
        const SheetReload reload = [this](const std::function<void(const Sheet &)> &done) {
            m_session.reloadReviews([this, done] { done(m_table->sheet()); });
        };
        reload([this, reload](const Sheet &sheet) { Q_EMIT tableWanted(sheet, reload); });
    });
    connect(m_savePages, &QPushButton::clicked, this, &ClassProgramsView::choosePageFolder);
    connect(m_fillGradebook, &QPushButton::clicked, this, [this] {
        const auto *steps = new GradebookExport(m_session, this);
        connect(steps, &GradebookExport::saved, this, [this] {
            m_gradebook = Export::Current;
            updateControls();
        });
    });
    m_settings->setSettings(*grades.assignment, grades.settings);
    retranslate();
}

void ClassProgramsView::createLayout()
{
    auto *results = new QSplitter(Qt::Vertical);
    results->addWidget(m_table);
    results->addWidget(m_review);
    results->setChildrenCollapsible(false);
    results->setSizes({130, 450});
    auto *exports = new QHBoxLayout;
    exports->addWidget(m_status, 1);
    for (QPushButton *button : {m_testAgain, m_exportTable, m_savePages, m_fillGradebook})
        exports->addWidget(button);
    auto *layout = new QVBoxLayout(this);
    layout->addWidget(m_settings);
    layout->addWidget(results, 1);
    layout->addLayout(exports);
    setFocusProxy(m_grade);
}

void ClassProgramsView::connectSession()
{
    connect(m_settings, &GradeSettingsBar::assignmentChosen, this,
            [this](const QString &id) { m_session.open(assignmentWithId(id)); });
    connect(m_review, &ReviewPane::edited, this, [this](const TeacherEdit &shown, const TeacherEdit &edit) {
        const QScopedValueRollback isEditing(m_isEditing, true);
        m_session.setEdit(m_table->currentRow(), shown, edit);
    });
    connect(m_review, &ReviewPane::conflictResolved, this,
            [this](bool usesOther) { m_session.resolveConflict(m_table->currentRow(), usesOther); });
    connect(&m_session, &GradingSession::reset, this, [this] {
        m_pagesMessage.clear();
        m_pages = m_gradebook = Export::None;
        m_settings->setSettings(*m_session.grades().assignment, m_session.grades().settings);
        showRows();
    });
    connect(&m_session, &GradingSession::rowChanged, this, [this](qsizetype row) {
        markExportsOutdated();
        m_table->refreshRow(row);
        // An edit is already in the pane, but it may solve a problem or cause a conflict.
        const bool hasProblem = m_review->showsProblem() || !m_session.grades().rows.at(row).review.conflicts.isEmpty();
        if (row == m_table->currentRow() && (!m_isEditing || hasProblem))
            showCurrentRow();
        updateControls();
    });
    connect(&m_session, &GradingSession::stateChanged, this, &ClassProgramsView::updateControls);
    connect(&m_session, &GradingSession::progressed, this, [this](int checks, int allChecks) {
        m_progress->setMaximum(allChecks);
        m_progress->setValue(checks);
    });
}

void ClassProgramsView::setNamesHidden(bool areHidden)
{
    m_areNamesHidden = areHidden;
    m_table->setNamesHidden(areHidden);
    showCurrentRow();
}

void ClassProgramsView::gradeClass()
{
    confirmGrading(m_settings->settings(), m_session.grades().rowsToGrade(m_settings->settings()));
}

void ClassProgramsView::confirmGrading(const GradingSettings &settings, const QList<qsizetype> &rows)
{
    const auto start = [this, settings, rows] {
        m_progress->setValue(0);
        m_grade->setFocus();
        m_session.grade(settings, rows);
    };
    const auto replaced = std::ranges::count_if(
        rows, [this](qsizetype row) { return m_session.grades().rows.at(row).result.has_value(); });
    QStringList risks;
    if (!canConfine())
        risks << unconfinedGradingText() + u' ' + tr("Unless you trust them, grade in a virtual machine.");
    if (replaced > 0)
        risks << tr("Test results that will be replaced: %1. Their scores may change, but the scores and comments that you "
                    "entered are kept.")
                     .arg(replaced);
    if (risks.isEmpty())
        return start();
    auto *question = new QMessageBox(QMessageBox::Warning, tr("Run the students’ programs?"), risks.join(u"\n\n"),
                                     QMessageBox::NoButton, this);
    question->setAttribute(Qt::WA_DeleteOnClose);
    QPushButton *run = question->addButton(tr("Run and grade"), QMessageBox::AcceptRole);
    run->setObjectName(QStringLiteral("confirmGrading"));
    question->setDefaultButton(question->addButton(tr("Cancel"), QMessageBox::RejectRole));
    connect(run, &QPushButton::clicked, this, start);
    connect(&m_session, &GradingSession::reset, question, &QDialog::reject); // The rows may now be other students.
    question->open();
}

qsizetype ClassProgramsView::nextToReview() const
{
    const QList<ClassGrades::Row> &rows = m_session.grades().rows;
    for (qsizetype step = 1; step < rows.size(); ++step) {
        const qsizetype row = (m_table->currentRow() + step) % rows.size();
        if (const auto record = rows[row].record(); record && record->status() == Grade::Status::Review)
            return row;
    }
    return -1;
}

void ClassProgramsView::choosePageFolder()
{
    auto *dialog = new QFileDialog(this, tr("Choose a folder for the feedback pages"),
                                   QFileInfo(m_session.download()).absolutePath());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::Directory);
    dialog->setOption(QFileDialog::ShowDirsOnly);
    connect(dialog, &QFileDialog::fileSelected, this,
            [this](const QString &folder) { m_session.reloadReviews([this, folder] { savePages(folder); }); });
    dialog->open();
}

void ClassProgramsView::savePages(const QString &folder)
{
    const ClassGrades &grades = m_session.grades();
    const GradedClass graded{m_session.download(), grades.assignment, grades.submissions()};
    const auto write = [folder, graded, records = grades.records()]() -> Result<QString> {
        FeedbackFolder pages(folder, graded);
        if (const auto checked = pages.check(false); !checked)
            return Error{ErrorCode::BadArgument, checked.error().text() + u' ' + tr("Choose another folder."), {}};
        if (const auto claimed = pages.claim(); !claimed)
            return claimed.error();
        for (const GradeRecord &record : records) {
            if (const auto written = pages.write(record); !written)
                return written.error();
        }
        const auto zip = pages.writeMoodleZip();
        return zip ? pages.savedText(*zip) : zip;
    };
    BackgroundTask::run(*this, write, [this](const Result<QString> &saved) {
        m_pages = saved ? Export::Current : m_pages;
        m_pagesMessage = saved ? *saved : recordError(saved.error());
        updateControls();
    });
}

void ClassProgramsView::markExportsOutdated()
{
    m_pagesMessage.clear();
    for (Export *state : {&m_pages, &m_gradebook})
        *state = *state == Export::None ? Export::None : Export::Outdated;
}

void ClassProgramsView::showRows()
{
    m_table->refresh();
    showCurrentRow();
}

void ClassProgramsView::showCurrentRow()
{
    const qsizetype row = m_areNamesHidden ? -1 : m_table->currentRow();
    m_review->setVisible(!m_areNamesHidden);
    m_review->setRow(row < 0 ? std::nullopt : std::optional(m_session.grades().rows.at(row)), m_session.gradeOf(row));
    updateControls();
}

QString ClassProgramsView::statusText() const
{
    const ClassGrades &grades = m_session.grades();
    const QList<GradeRecord> records = grades.records();
    const bool isIdle = m_session.state() == GradingSession::State::Idle;
    if (const auto &error = m_session.saves().error())
        return tr("The grades could not be saved. Keep this window open while saving is retried. %1").arg(recordError(*error));
    if (grades.problem)
        return recordError(*grades.problem) + (m_pagesMessage.isEmpty() ? QString() : u'\n' + m_pagesMessage);
    if (isIdle && records.isEmpty())
        return tr("Not graded yet.");
    QStringList lines{gradingTotalsText(records, grades.rows.size())};
    if (const auto conflicts = std::ranges::count_if(records, &GradeRecord::hasConflictingEdit); conflicts > 0)
        lines << tr("Submissions with conflicting reviews: %1").arg(conflicts);
    if (const qsizetype outdated = grades.outdatedResults(); isIdle && outdated > 0)
        lines << tr("Results from an earlier version of the checker: %1. Their scores stay until you test again.").arg(outdated);
    if (isIdle && m_settings->settings() != grades.settings)
        lines << tr("These grades are for the previous settings. Grade again to apply the new ones.");
    if (isIdle && !m_pagesMessage.isEmpty())
        lines << m_pagesMessage;
    if (isIdle && m_pages == Export::Outdated)
        lines << tr("The saved feedback pages may be out of date. Save them again.");
    if (isIdle && m_gradebook == Export::Outdated)
        lines << tr("Grades may have changed since you filled in the gradebook.");
    if (isIdle && lines.size() == 1 && !m_session.readError())
        lines << tr("Saved automatically for when you reopen this class. Export again after any change.");
    return lines.join(u'\n');
}

void ClassProgramsView::updateControls()
{
    const ClassGrades &grades = m_session.grades();
    const bool isIdle = m_session.state() == GradingSession::State::Idle;
    const bool isGrading = m_session.state() == GradingSession::State::Grading;
    const bool canExport = isIdle && !grades.records().isEmpty();
    m_settings->setEditable(isIdle);
    m_testAgain->setVisible(isIdle && grades.outdatedResults() > 0);
    m_exportTable->setEnabled(canExport);
    m_savePages->setEnabled(canExport);
    m_fillGradebook->setEnabled(canExport && !m_areNamesHidden);
    m_grade->setEnabled(isGrading || (isIdle && !grades.rows.isEmpty()));
    m_grade->setText(isGrading                                                                ? tr("Cancel")
                     : grades.rowsToGrade(m_settings->settings()).size() < grades.rows.size() ? tr("Continue grading")
                                                                                              : tr("Grade programs"));
    m_progress->setVisible(isGrading);
    m_review->submission().setCanGrade(isIdle);
    m_review->setHasNext(nextToReview() >= 0);
    const auto &readError = m_session.readError();
    m_status->setText((readError ? readError->text() + u'\n' : QString()) + statusText());
}

void ClassProgramsView::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    else if (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange)
        m_table->refresh();
    QWidget::changeEvent(event);
}

void ClassProgramsView::retranslate()
{
    m_testAgain->setText(tr("Test everyone again…"));
    m_exportTable->setText(tr("Export CSV…"));
    m_savePages->setText(tr("Save feedback pages…"));
    m_fillGradebook->setText(tr("Fill in gradebook…"));
    m_fillGradebook->setToolTip(tr("Write the scores into a copy of Moodle’s grading worksheet or Canvas’s gradebook export"));
    m_progress->setAccessibleName(tr("Grading progress"));
    m_pagesMessage.clear();
    m_session.retranslate();
    showRows();
}

} // namespace retrylab
