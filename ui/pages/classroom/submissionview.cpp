#include "pages/classroom/submissionview.h"

#include "classroom/grading/mainfile.h"
#include "classroom/grading/safenames.h"
#include "export/sheet/sheet.h"
#include "handlers/checks/programstage.h"
#include "handlers/report/programtext.h"
#include "model/design/request.h"
#include "pages/classroom/classtexts.h"
#include "pages/coding/chipbutton.h"
#include "pages/coding/codingbanner.h"
#include "pages/coding/editor/codeeditor.h"
#include "pages/coding/resultpane.h"
#include "support/files/textfile.h"
#include "widgets/card.h"
#include "widgets/elidedlabel.h"

#include <QEvent>
#include <QFileInfo>
#include <QSplitter>
#include <QStackedWidget>

#include <utility>

namespace retrylab {

namespace {

QList<ClassTextList::Item> resultItems(const GradeRecord &record)
{
    QList<ClassTextList::Item> items{{SubmissionView::tr("Result"), record.note.isEmpty() ? SubmissionView::tr("No check failed.")
                                                                                          : printableText(record.note)}};
    QStringList rules;
    for (qsizetype i = 0; i < record.rules.size(); ++i)
        rules << QStringLiteral("%1: %2").arg(numberedRuleTitle(*record.assignment, i), checkStatusText(record.rules[i]));
    if (!rules.isEmpty() && record.testStatus != Grade::Status::Error)
        items.append({SubmissionView::tr("Rules"), rules.join(u'\n')});
    for (const GradeSection &section : record.sections.mid(1))
        items.append({section.heading, printableText(section.text)});
    // The summary comes last, because the failures matter more. It omits what the note has said.
    const GradeSection summary = record.sections.value(0);
    QStringList lines = summary.text.split(u'\n');
    lines.removeIf([&record](const QString &line) { return record.note.contains(line); });
    if (!lines.isEmpty())
        items.append({summary.heading, printableText(lines.join(u'\n'))});
    return items;
}

QList<ClassTextList::Item> detailItems(const ClassGrades::Row &row)
{
    QList<ClassTextList::Item> items;
    if (row.review.damage)
        items.append({SubmissionView::tr("Enter your review again"), row.review.damage->text()});
    if (const TeacherEdit &old = row.review.outdatedEdit; !old.isEmpty()) {
        const QStringList parts{old.score ? SubmissionView::tr("Score: %1").arg(*old.score) : QString(),
                                printableText(old.comment)};
        items.append({SubmissionView::tr("Not applied: your review of a different submission by this student"),
                      parts.join(u'\n').trimmed()});
    }
    if (row.result)
        return items + resultItems(*row.result);
    QStringList paths;
    for (const SubmittedFile &file : row.submission.files)
        paths << inOneLine(file.path);
    items.append({SubmissionView::tr("Files"), paths.isEmpty() ? SubmissionView::tr("No readable files.") : paths.join(u'\n')});
    return items;
}

} // namespace

SubmissionView::SubmissionView()
    : m_heading(new ElidedLabel), m_source(new QWidget), m_banner(new CodingBanner), m_code(new CodeEditor),
      m_showRun(new ChipButton("showFailingRun", ChipButton::Look::Link)),
      m_showDetails(new ChipButton("showGradeDetails", ChipButton::Look::Link)),
      m_gradeAgain(new ChipButton("gradeAgain", ChipButton::Look::Link)), m_reports(new QStackedWidget), m_run(new ResultPane),
      m_details(new ClassTextList)
{
    QFont bold;
    bold.setBold(true);
    m_heading->setFont(bold);
    m_heading->setObjectName(QStringLiteral("gradeHeading"));
    m_details->setObjectName(QStringLiteral("gradeDetails"));
    m_code->setObjectName(QStringLiteral("gradeCode"));
    m_code->setReadOnly(true);
    m_code->setTabChangesFocus(true);
    m_reports->addWidget(m_details);
    m_reports->addWidget(m_run);
    m_reports->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored); // A run must not resize the window.

    QVBoxLayout *source = makeColumnLayout(*m_source);
    source->setSpacing(2);
    source->addWidget(m_banner);
    source->addWidget(m_code, 1);
    auto *header = new QHBoxLayout;
    header->addWidget(m_heading, 1);
    for (ChipButton *link : {m_gradeAgain, m_showRun, m_showDetails}) {
        link->setCheckable(link != m_gradeAgain);
        link->setAutoDefault(false);
        header->addWidget(link);
    }
    auto *halves = new QSplitter;
    halves->addWidget(m_source);
    halves->addWidget(m_reports);
    halves->setChildrenCollapsible(false);
    halves->setSizes({500, 500});
    QVBoxLayout *rows = makeColumnLayout(*this);
    rows->setSpacing(2);
    rows->addLayout(header);
    rows->addWidget(halves, 1);

    connect(m_showRun, &QPushButton::clicked, this, [this] { showReport(m_run); });
    connect(m_showDetails, &QPushButton::clicked, this, [this] { showReport(m_details); });
    connect(m_gradeAgain, &QPushButton::clicked, this, &SubmissionView::gradingRequested);
    connect(m_run, &ResultPane::marksChanged, this, &SubmissionView::showMarks);
    retranslate();
}

void SubmissionView::setRow(const std::optional<ClassGrades::Row> &row, const std::shared_ptr<const Grade> &grade)
{
    m_record = row ? row->record().value_or(GradeRecord()) : GradeRecord();
    m_heading->setText(row ? row->submission.student : QString());
    if (row && row->result)
        showScore(m_record);
    m_details->setItems(row ? detailItems(*row) : QList<ClassTextList::Item>());

    const HandlerTest test = grade ? handlerTestOf(grade->report) : HandlerTest();
    const bool hasRun = test.firstFailure().has_value();
    m_hasHeadline = hasRun || test.exception;
    if (m_hasHeadline)
        m_banner->showHeadline(ownProgramHeadline(test));
    fitBanner();
    m_showRun->setVisible(hasRun);
    m_showDetails->setVisible(hasRun);
    m_gradeAgain->setVisible(!grade && m_record.stages.contains(CheckResult::Status::Failed));
    const bool isNew = std::exchange(m_grade, grade) != grade;
    if (isNew)
        m_run->showTest(m_hasHeadline ? std::optional(test) : std::nullopt);
    if (const bool hasNotice = m_record.hasDamagedEdit || m_record.hasOutdatedEdit; isNew || !hasRun)
        showReport(hasRun && !hasNotice ? static_cast<QWidget *>(m_run) : m_details);
    showCode();
}

void SubmissionView::showScore(const GradeRecord &record)
{
    const bool hasTestScore = !record.isReviewed() && record.testStatus != Grade::Status::Error;
    m_heading->setText(record.student + QStringLiteral(" · ") + (hasTestScore ? testScoreText(record) : scoreText(record)));
}

void SubmissionView::setCanGrade(bool canGrade)
{
    m_gradeAgain->setEnabled(canGrade);
}

void SubmissionView::showCode()
{
    const QString code = printableText(readableText(m_record.code));
    m_source->setVisible(!code.isEmpty());
    m_code->setPython(m_record.mainFile.contains(u".py", Qt::CaseInsensitive));
    m_code->setPlainText(code);
    showMarks();
}

void SubmissionView::showMarks()
{
    QList<LineMark> marks = m_run->marksIn(QFileInfo(safeRelativePath(runnablePath(m_record.mainFile, true))).fileName());
    for (const int line : m_hasHeadline ? QList<int>() : m_record.failureLines)
        marks.append({line, LineMark::Kind::Fault, tr("cited in the report")});
    m_code->setMarks(marks);
}

/// In a low window, the code needs the room of the headline, which the full report repeats.
void SubmissionView::fitBanner()
{
    constexpr int leastWindowHeight = 560;
    m_banner->fitToWindow(2);
    m_banner->setVisible(m_hasHeadline && window()->height() >= leastWindowHeight);
}

void SubmissionView::showReport(QWidget *report)
{
    m_reports->setCurrentWidget(report);
    m_showRun->setChecked(report == m_run);
    m_showDetails->setChecked(report == m_details);
}

void SubmissionView::retranslate()
{
    m_details->setAccessibleName(tr("Details of the selected student"));
    m_code->setAccessibleName(tr("The student’s code"));
    m_showRun->setText(tr("The shortest failing run"));
    m_showDetails->setText(tr("Full report"));
    m_gradeAgain->setText(tr("Grade again to see the trace…"));
    m_gradeAgain->setToolTip(tr("Saved results have no trace. This runs only this program, and keeps your score and comment."));
}

void SubmissionView::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

void SubmissionView::resizeEvent(QResizeEvent *event)
{
    fitBanner();
    QWidget::resizeEvent(event);
}

} // namespace retrylab
