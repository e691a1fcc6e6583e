#include "pages/classroom/classprograms.h"

#include "classroom/grading/feedbackfolder.h"
#include "classroom/grading/gradesheet.h"
#include "classroom/grading/gradestatus.h"
#include "classroom/grading/gradetext.h"
#include "handlers/checks/programstage.h"
#include "handlers/report/programtext.h"
#include "model/design/request.h"
#include "model/experiment/experiment.h"
#include "pages/classroom/classlists.h"
#include "pages/classroom/classtexts.h"
#include "support/base/errorhistory.h"
#include "widgets/quietview.h"
#include "widgets/theme.h"

#include <QDir>
#include <QEvent>
#include <QFileDialog>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QProgressBar>
#include <QPushButton>
#include <QSplitter>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

constexpr int kSubmissionIndexRole = Qt::UserRole;

qsizetype submissionIndexOf(const QTreeWidgetItem &item)
{
    return item.data(0, kSubmissionIndexRole).toLongLong();
}

} // namespace

ClassProgramsView::ClassProgramsView(QString download, QList<Submission> submissions, QWidget *parent)
    : QWidget(parent), m_download(std::move(download)), m_submissions(std::move(submissions)), m_commandLabel(new QLabel),
      m_buildLabel(new QLabel), m_mainLabel(new QLabel), m_status(new QLabel), m_command(new QLineEdit), m_build(new QLineEdit),
      m_mainName(new QLineEdit), m_grade(new QPushButton), m_exportTable(new QPushButton), m_savePages(new QPushButton),
      m_progress(new QProgressBar), m_table(new QuietView<QTreeWidget>), m_details(new ClassTextList)
{
    m_command->setObjectName(QStringLiteral("gradeCommand"));
    m_build->setObjectName(QStringLiteral("gradeBuild"));
    m_mainName->setObjectName(QStringLiteral("gradeMainFile"));
    m_grade->setObjectName(QStringLiteral("gradePrograms"));
    m_exportTable->setObjectName(QStringLiteral("exportGrades"));
    m_savePages->setObjectName(QStringLiteral("saveFeedback"));
    m_status->setObjectName(QStringLiteral("gradeStatus"));
    m_table->setObjectName(QStringLiteral("gradeTable"));
    m_details->setObjectName(QStringLiteral("gradeDetails"));
    m_status->setTextFormat(Qt::PlainText);
    m_status->setWordWrap(true);
    m_progress->setTextVisible(false);
    m_progress->setRange(0, int(m_submissions.size() * handlerAssignment().checks().size()));
    m_table->setRootIsDecorated(false);
    m_table->setAlternatingRowColors(true);
    m_table->setUniformRowHeights(true);
    m_table->setAllColumnsShowFocus(true);
    for (QPushButton *button : {m_grade, m_exportTable, m_savePages})
        button->setAutoDefault(false);
    for (qsizetype index = 0; index < m_submissions.size(); ++index) {
        m_anonymousOrder << index;
        (new QTreeWidgetItem(m_table))->setData(0, kSubmissionIndexRole, index);
    }
    std::ranges::sort(m_anonymousOrder, {}, [this](qsizetype index) { return qHash(m_submissions.at(index).student); });
    createLayout();
    connect(m_grade, &QPushButton::clicked, this, [this] { m_isGrading ? cancel() : confirmGrading(); });
    for (const QLineEdit *field : {m_command, m_build, m_mainName}) {
        connect(field, &QLineEdit::returnPressed, this, &ClassProgramsView::confirmGrading);
        connect(field, &QLineEdit::textChanged, this, &ClassProgramsView::updateControls);
    }
    connect(m_exportTable, &QPushButton::clicked, this, [this] { Q_EMIT tableWanted(shownSheet()); });
    connect(m_savePages, &QPushButton::clicked, this, &ClassProgramsView::choosePageFolder);
    connect(m_table, &QTreeWidget::currentItemChanged, this, &ClassProgramsView::showDetails);
    retranslate();
    m_table->setCurrentItem(m_table->topLevelItem(0));
}

void ClassProgramsView::createLayout()
{
    auto *layout = new QVBoxLayout(this);
    auto *fields = new QHBoxLayout, *actions = new QHBoxLayout;
    layout->addLayout(fields);
    layout->addLayout(actions);
    for (const auto &[label, field] :
         {std::pair(m_commandLabel, m_command), std::pair(m_buildLabel, m_build), std::pair(m_mainLabel, m_mainName)}) {
        fields->addWidget(label);
        fields->addWidget(field, field == m_mainName ? 1 : 2);
        label->setBuddy(field);
    }
    actions->addWidget(m_grade);
    actions->addWidget(m_progress);
    actions->addWidget(m_status, 1);
    actions->addWidget(m_exportTable);
    actions->addWidget(m_savePages);
    auto *results = new QSplitter(Qt::Vertical);
    results->addWidget(m_table);
    results->addWidget(m_details);
    results->setChildrenCollapsible(false);
    results->setSizes({300, 250});
    layout->addWidget(results, 1);
    setFocusProxy(m_grade);
}

void ClassProgramsView::setNamesHidden(bool areHidden)
{
    m_areNamesHidden = areHidden;
    fillTable();
    updateControls();
}

void ClassProgramsView::confirmGrading()
{
    auto *question = new QMessageBox(QMessageBox::Warning, tr("Run the students’ programs?"), gradingWarning(),
                                     QMessageBox::NoButton, this);
    question->setAttribute(Qt::WA_DeleteOnClose);
    QPushButton *run = question->addButton(tr("Run and grade"), QMessageBox::AcceptRole);
    run->setObjectName(QStringLiteral("confirmGrading"));
    question->setDefaultButton(question->addButton(tr("Cancel"), QMessageBox::RejectRole));
    connect(run, &QPushButton::clicked, this, &ClassProgramsView::startGrading);
    question->open();
}

QStringList ClassProgramsView::settings() const
{
    return {m_command->text(), m_build->text(), m_mainName->text()};
}

QList<qsizetype> ClassProgramsView::submissionsToGrade() const
{
    QList<qsizetype> all, open;
    for (qsizetype index = 0; index < m_submissions.size(); ++index) {
        all << index;
        if (index >= m_grades.size() || m_grades[index].status == Grade::Status::Error)
            open << index;
    }
    return open.isEmpty() || settings() != m_gradedSettings ? all : open;
}

void ClassProgramsView::startGrading()
{
    m_isGrading = true;
    m_error.reset();
    m_progress->setValue(0);
    m_grade->setFocus();
    updateControls();
    const GradingOptions chosen{.command = m_command->text(),
                                .build = m_build->text(),
                                .mainName = m_mainName->text().trimmed(),
                                .request = Experiment().request};
    m_task.restart(
        [this, chosen, submissions = m_submissions, indexes = submissionsToGrade()](const BackgroundTask::Context &context) {
            if (const auto checked = checkGradingOptions(chosen); !checked)
                return context.post([this, error = checked.error()] { finishGrading(error); });
            context.post([this] { // Only now, so that a mistyped command keeps the earlier grades.
                if (std::exchange(m_gradedSettings, settings()) == settings())
                    return;
                m_grades.clear();
                m_hasUnsavedGrades = false;
                m_savedFolder.clear();
                fillTable();
                updateControls();
            });
            GradingOptions options = chosen;
            options.stop = context.stopToken();
            options.checked = [this, &context](const CheckResult &) {
                context.post([this] { m_progress->setValue(m_progress->value() + 1); });
            };
            for (const qsizetype index : indexes) {
                const Grade grade = gradeSubmission(submissions[index], options);
                if (options.stop.stop_requested())
                    break;
                context.post([this, index, grade] { addGrade(index, grade); });
            }
            context.post([this] { finishGrading({}); });
        });
}

void ClassProgramsView::cancel()
{
    m_task.requestStop();
}

void ClassProgramsView::addGrade(qsizetype index, const Grade &grade)
{
    m_grades.resize(std::max(m_grades.size(), index + 1));
    m_grades[index] = grade;
    m_hasUnsavedGrades = true;
    m_savedFolder.clear();
    m_progress->setValue(int((index + 1) * handlerAssignment().checks().size()));
    QTreeWidgetItem *item = m_table->topLevelItem(int(m_areNamesHidden ? m_anonymousOrder.indexOf(index) : index));
    fillRow(*item);
    if (item == m_table->currentItem())
        showDetails();
    updateControls();
}

void ClassProgramsView::finishGrading(const std::optional<Error> &error)
{
    m_isGrading = false;
    m_error = error;
    updateControls();
}

void ClassProgramsView::choosePageFolder()
{
    auto *dialog = new QFileDialog(this, tr("Choose a folder for the feedback pages"), QFileInfo(m_download).absolutePath());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::Directory);
    dialog->setOption(QFileDialog::ShowDirsOnly);
    connect(dialog, &QFileDialog::fileSelected, this, &ClassProgramsView::savePages);
    dialog->open();
}

void ClassProgramsView::savePages(const QString &folder)
{
    const auto write = [folder, grades = m_grades]() -> Result<QString> {
        FeedbackFolder pages(folder);
        for (const Grade &grade : grades) {
            if (const auto written = pages.write(grade); !written)
                return written.error();
        }
        return pages.writeMoodleZip();
    };
    BackgroundTask::run(*this, write, [this, folder](const Result<QString> &written) {
        m_savedZip = written ? *written : QString();
        m_error = written ? std::nullopt : std::optional(written.error());
        m_savedFolder = written ? folder : QString();
        updateControls();
    });
}

Sheet ClassProgramsView::shownSheet() const
{
    if (!m_areNamesHidden)
        return gradeSheet(m_grades);
    QList<Grade> anonymous;
    for (const qsizetype index : m_anonymousOrder) {
        if (index < m_grades.size())
            anonymous.append({.student = shownName(index), .status = m_grades[index].status, .report = m_grades[index].report});
    }
    return gradeSheet(anonymous, false);
}

QString ClassProgramsView::shownName(qsizetype index) const
{
    return m_areNamesHidden ? tr("student %1").arg(m_anonymousOrder.indexOf(index) + 1) : m_submissions[index].student;
}

void ClassProgramsView::fillRow(QTreeWidgetItem &item) const
{
    const qsizetype index = submissionIndexOf(item);
    const Grade *grade = index < m_grades.size() ? &m_grades[index] : nullptr;
    const Colors &colors = colorsOf(palette());
    int column = 0;
    item.setText(column++, shownName(index));
    for (const ProgramStage stage : handlerAssignment().stages()) {
        const auto status = grade ? stageStatus(grade->report, stage) : CheckResult::Status::NotRun;
        item.setText(column, grade ? stageResultText(grade->report, stage) : QString());
        item.setForeground(column++, grade && passesWithRisk(grade->report, stage) ? colors.warn
                                     : status == CheckResult::Status::Passed       ? colors.good
                                     : status == CheckResult::Status::Failed       ? colors.bad
                                                                                   : colors.dim);
    }
    item.setText(column++,
                 grade && grade->status != Grade::Status::Error ? QString::number(stagesPassed(grade->report)) : QString());
    const auto status = grade ? grade->status : Grade::Status::Graded;
    item.setText(column, grade ? gradeStatusText(status) : QString());
    item.setForeground(column++, status == Grade::Status::Graded   ? colors.dim
                                 : status == Grade::Status::Review ? colors.warn
                                                                   : colors.bad);
    const QString note = grade && !m_areNamesHidden ? gradeNote(*grade) : QString();
    item.setText(column, note);
    item.setToolTip(column, note);
}

void ClassProgramsView::fillTable()
{
    QStringList titles;
    for (const Sheet::Column &column : gradeSheet({}).columns) {
        if (column.audience != Sheet::For::Machines)
            titles << column.title;
    }
    m_table->setHeaderLabels(titles);
    for (int row = 0; row < m_table->topLevelItemCount(); ++row) {
        QTreeWidgetItem *item = m_table->topLevelItem(row);
        item->setData(0, kSubmissionIndexRole, m_areNamesHidden ? m_anonymousOrder.at(row) : qsizetype(row));
        fillRow(*item);
    }
    // The widths do not depend on the results, so the columns stay in place while grading.
    const int em = fontMetrics().height();
    int statusWidth = 0;
    for (const auto status : {CheckResult::Status::Passed, CheckResult::Status::Failed, CheckResult::Status::NotRun})
        statusWidth = std::max(statusWidth, fontMetrics().horizontalAdvance(checkStatusText(status)) + em);
    m_table->resizeColumnToContents(0);
    m_table->setColumnWidth(0, std::min(m_table->columnWidth(0) + em, 14 * em));
    for (int column = 1; column + 1 < titles.size(); ++column) {
        const bool isScore = column == handlerAssignment().stages().size() + 1;
        m_table->setColumnWidth(column, std::max(m_table->header()->sectionSizeHint(column), isScore ? 0 : statusWidth));
    }
    showDetails();
}

void ClassProgramsView::showDetails()
{
    m_details->setVisible(!m_areNamesHidden);
    const QTreeWidgetItem *item = m_table->currentItem();
    if (!item || m_areNamesHidden)
        return m_details->setItems({});
    const qsizetype index = submissionIndexOf(*item);
    const Submission &submission = m_submissions.at(index);
    if (index >= m_grades.size()) {
        QStringList paths;
        for (const SubmittedFile &file : submission.files)
            paths << inOneLine(file.path);
        const QString files = paths.isEmpty() ? tr("No readable files.") : tr("Files: %1").arg(paths.join(QStringLiteral(", ")));
        return m_details->setItems({{submission.student, files}});
    }
    QList<ClassTextList::Item> items;
    for (const GradeSection &section : gradeDetails(m_grades.at(index)))
        items.append({section.heading, printableText(section.text)});
    items.first().heading = submission.student + QStringLiteral(" · ") + scoreText(m_grades.at(index));
    m_details->setItems(items);
}

QString ClassProgramsView::statusText() const
{
    if (m_error)
        return recordError(*m_error);
    if (!m_isGrading && !m_savedFolder.isEmpty())
        return savedFeedbackText(m_savedFolder, m_savedZip);
    if (!m_isGrading && m_grades.isEmpty())
        return tr("Not graded yet.");
    return gradingTotalsText(m_grades, m_submissions.size());
}

void ClassProgramsView::updateControls()
{
    for (QLineEdit *field : {m_command, m_build, m_mainName})
        field->setEnabled(!m_isGrading);
    for (QPushButton *button : {m_exportTable, m_savePages})
        button->setEnabled(!m_isGrading && !m_grades.isEmpty());
    m_grade->setText(m_isGrading                                          ? tr("Cancel")
                     : submissionsToGrade().size() < m_submissions.size() ? tr("Continue grading…")
                                                                          : tr("Grade programs…"));
    m_progress->setVisible(m_isGrading);
    m_status->setText(statusText());
}

void ClassProgramsView::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    else if (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange)
        fillTable();
    QWidget::changeEvent(event);
}

void ClassProgramsView::retranslate()
{
    m_commandLabel->setText(tr("Command"));
    m_command->setPlaceholderText(tr("Python, or for example: node {}"));
    m_command->setToolTip(tr("Starts a program in another language. It runs in the student’s folder; {} is the main file."));
    m_buildLabel->setText(tr("Build"));
    m_build->setPlaceholderText(tr("None, or for example: make"));
    m_build->setToolTip(tr("Compiles a program before it is tested. It runs in the student’s folder; {} is the main file."));
    m_mainLabel->setText(tr("Main file"));
    m_mainName->setPlaceholderText(tr("Automatic"));
    m_mainName->setToolTip(tr("The name of the file to run if a student submitted several"));
    m_exportTable->setText(tr("Export CSV…"));
    m_savePages->setText(tr("Save feedback pages…"));
    m_progress->setAccessibleName(tr("Grading progress"));
    m_table->setAccessibleName(tr("Grades"));
    m_details->setAccessibleName(tr("Details of the selected student"));
    fillTable();
    updateControls();
}

} // namespace retrylab
