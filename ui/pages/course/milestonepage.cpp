#include "pages/course/milestonepage.h"

#include "course/lessons/course.h"
#include "course/lessons/markdown.h"
#include "export/lecture/scenario.h"
#include "views/guarantees/guaranteepanel.h"
#include "views/guarantees/guaranteeview.h"
#include "views/questions/questionbox.h"
#include "widgets/card.h"
#include "widgets/fieldcolumn.h"
#include "widgets/scaledfont.h"
#include "widgets/style.h"
#include "widgets/taborder.h"

#include <QEvent>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace retrylab {

namespace {

QString bulletSection(const QString &title, const QStringList &lines)
{
    return lines.isEmpty() ? QString() : QStringLiteral("\n\n### %1\n- %2").arg(title, lines.join(QStringLiteral("\n- ")));
}

/// The last slide of the supplied lecture. Its bullets are valid Markdown.
QString realSystemsSection()
{
    const Scenario *slide = findScenario(u"real-systems");
    return slide ? QStringLiteral("\n\n### %1\n%2").arg(slide->title(), slide->caption()) : QString();
}

} // namespace

MilestonePage::MilestonePage(const QString &workerProgram, QWidget *parent)
    : QWidget(parent), m_title(new QLabel), m_text(proseLabel()), m_tableTitle(proseLabel()),
      m_table(new GuaranteePanel(workerProgram, GuaranteePanel::Fit::Grow)), m_edit(new QPushButton), m_next(new QPushButton),
      m_continue(new QPushButton), m_handIn(new QPushButton), m_practise(new QPushButton), m_guide(new QPushButton)
{
    auto *content = new QWidget;
    content->setBackgroundRole(QPalette::Base);
    content->setAutoFillBackground(true);
    m_column = new FieldColumn(content);
    m_title->setObjectName(QStringLiteral("milestoneTitle"));
    m_title->setTextFormat(Qt::PlainText);
    m_title->setWordWrap(true);
    m_text->setObjectName(QStringLiteral("milestoneText"));
    m_text->setFocusPolicy(Qt::TabFocus); // For screen readers.
    m_edit->setObjectName(QStringLiteral("openEditor"));
    m_next->setObjectName(QStringLiteral("leaveStage"));
    m_continue->setObjectName(QStringLiteral("continueCore"));
    m_handIn->setObjectName(QStringLiteral("summaryHandIn"));
    m_practise->setObjectName(QStringLiteral("startPractice"));
    m_guide->setObjectName(QStringLiteral("openHttpGuide"));
    m_guide->setAutoDefault(true);
    auto *buttons = new QHBoxLayout;
    for (QPushButton *button : {m_edit, m_next, m_continue, m_handIn, m_practise}) {
        button->setAutoDefault(true); // Enter presses it while it has the focus.
        buttons->addWidget(button);
    }
    buttons->addStretch();
    auto *column = new QVBoxLayout(content);
    column->setContentsMargins(16, 10, 16, 12);
    column->setSpacing(12);
    column->addWidget(m_title);
    column->addWidget(m_text);
    column->addWidget(m_guide, 0, Qt::AlignLeft);
    column->addWidget(m_tableTitle);
    column->addWidget(m_table);
    column->addStretch();
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, kPageMargin, kPageSpacing);
    layout->addWidget(m_column);
    layout->addLayout(buttons);

    m_table->source().setTable(chapterTable());
    connect(&m_table->view(), &GuaranteeView::counterexampleChosen, this, &MilestonePage::counterexampleChosen);
    connect(m_edit, &QPushButton::clicked, this, [this] { Q_EMIT editorRequested(QString(m_id)); });
    connect(m_next, &QPushButton::clicked, this, &MilestonePage::nextRequested);
    connect(m_continue, &QPushButton::clicked, this, [this] { Q_EMIT itemRequested(m_status.left.value(0).id); });
    connect(m_handIn, &QPushButton::clicked, this, &MilestonePage::handInRequested);
    connect(m_practise, &QPushButton::clicked, this, &MilestonePage::practiceRequested);
    connect(m_guide, &QPushButton::clicked, this, [this] { Q_EMIT manualRequested(QStringLiteral("http-and-postgresql.md")); });
}

void MilestonePage::addToSummary(const QList<QWidget *> &results, QWidget *name)
{
    auto *column = static_cast<QVBoxLayout *>(m_column->widget()->layout());
    for (QWidget *part : results)
        column->insertWidget(column->indexOf(m_text), part);
    static_cast<QVBoxLayout *>(layout())->insertWidget(1, name);
    m_summaryParts = results + QList<QWidget *>{name, m_guide, m_tableTitle, m_table};
    tabThrough(*layout(), tabThrough(*column));
}

void MilestonePage::setItem(const QString &id)
{
    m_id = id;
    m_column->verticalScrollBar()->setValue(0);
    refresh();
}

void MilestonePage::setStatus(const CourseStatus &status)
{
    m_status = status;
    refresh();
}

QPushButton *MilestonePage::primaryButton() const
{
    if (m_id == kCourseSummaryId)
        return m_status.left.isEmpty() ? m_handIn : m_continue;
    return m_status.isLeft(m_id) ? m_edit : m_next;
}

void MilestonePage::focusText()
{
    m_text->setFocus();
}

void MilestonePage::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::FontChange)
        refresh();
    QWidget::changeEvent(event);
}

QString MilestonePage::stageText(const CourseStage &stage) const
{
    const QString file = builtInCourse().stagesOf(stage.assignment).size() > 1
                             ? tr("Each test also reruns the earlier stages.")
                             : tr("It has a file of its own, so you can start without the earlier stages.");
    QStringList warnings;
    for (const ProgramWarning warning : m_status.warnings.value(stage.id))
        warnings << warningText(warning);
    const QString note = m_status.isLeft(m_id)
                             ? file + u' ' + tr("You need Python 3; without it, skip the stage and come back later.")
                         : warnings.isEmpty()
                             ? tr("✓ You have passed this stage. Your hand-in includes the code that passed it.")
                             : tr("△ You have passed this stage with warnings. Your hand-in includes the code and the warnings.");
    return stage.text.body() + QStringLiteral("\n\n") + note + bulletSection(tr("Warnings"), warnings);
}

QStringList MilestonePage::titlesLeftIn(const CoursePart &part) const
{
    QStringList titles;
    for (const CourseStatus::Item &item : m_status.left) {
        if (std::ranges::find(part.items, item.id, &CourseItem::id) != part.items.end())
            titles << item.title;
    }
    return titles;
}

QString MilestonePage::recapText() const
{
    QStringList left;
    for (const CoursePart &part : builtInCourse().core) {
        if (const QStringList titles = titlesLeftIn(part); part.sitting == 1 && !titles.isEmpty())
            left << QStringLiteral("**%1**: %2").arg(part.text.title(), titles.join(QStringLiteral(" · ")));
    }
    return builtInCourse().sittingRecap.body() + bulletSection(tr("Left from this sitting"), left);
}

QString MilestonePage::progressText() const
{
    const Course &course = builtInCourse();
    QStringList shown, left;
    for (const CoursePart &part : course.core) {
        const QStringList titles = titlesLeftIn(part);
        const QString line = QStringLiteral("**%1**: ").arg(part.text.title());
        if (titles.isEmpty())
            shown << line + part.text.body().trimmed();
        else
            left << line + titles.join(QStringLiteral(" · "));
    }
    return bulletSection(tr("What you have covered"), shown) +
           bulletSection(tr("Still to do (about %1 min)").arg(m_status.minutesLeft), left);
}

QString MilestonePage::summaryText() const
{
    const QList<CourseStage> stages = builtInCourse().stagesOf(kHandlerAssignmentId);
    QStringList others, warnings;
    for (const CourseStage &stage : builtInCourse().stages) {
        if (stage.assignment != kHandlerAssignmentId && !m_status.isLeft(stage.id))
            others << stage.text.title();
        for (const ProgramWarning warning : m_status.warnings.value(stage.id))
            warnings << QStringLiteral("**%1**: %2").arg(builtInCourse().stageTitle(stage), warningText(warning));
    }
    const auto passed = std::ranges::count_if(stages, [this](const CourseStage &one) { return !m_status.isLeft(one.id); });
    return (passed == stages.size()
                ? tr("The best version of your handler passed all five stages. It replays retries, rejects conflicts, and keeps "
                     "exactly one job "
                     "through the crashes, races and power cuts that were tested.")
            : passed == 0 ? tr("Your handler has not passed any of its five stages yet.")
                          : tr("The best version of your handler passed %1 of %2 stages.").arg(passed).arg(stages.size())) +
           (passed > 0 ? u' ' + tr("That version is handed in, even if you have changed the code since.") : QString()) +
           (others.isEmpty() ? QString()
                             : u' ' + tr("Other programs that have passed: %1.").arg(others.join(QStringLiteral(", ")))) +
           bulletSection(QStringLiteral("△ ") + tr("Passed with warnings"), warnings) + progressText() +
           bulletSection(tr("What comes next"),
                         {tr("Hand in your work. The file contains your answers, the stages passed and the best tested version "
                             "of each program, so test your latest changes first."),
                          tr("The guide below takes your handler to a real web service, with HTTP and PostgreSQL."),
                          tr("Optional practice adds leases, reconciliation, queues and harder puzzles (%1 of %2 done).")
                              .arg(m_status.practiceDone)
                              .arg(m_status.practiceItems)}) +
           realSystemsSection();
}

void MilestonePage::refresh()
{
    if (m_id.isEmpty())
        return;
    const CourseStage *stage = builtInCourse().stage(m_id);
    const bool isRecap = m_id == kSittingRecapId, isSummary = !stage && !isRecap;
    QFont large = scaledFont(font(), 1.5);
    large.setBold(true);
    m_title->setFont(large);
    m_title->setText(stage                     ? builtInCourse().stageTitle(*stage)
                     : isRecap                 ? builtInCourse().sittingRecap.title()
                     : m_status.left.isEmpty() ? tr("You have finished the core path")
                                               : m_status.coreText());
    m_text->setText(toHtml(stage ? stageText(*stage) : isRecap ? recapText() : summaryText()));
    m_text->setAccessibleName(m_title->text() + QStringLiteral(". ") + plainProse(m_text->text()));
    m_tableTitle->setText(toHtml(
        QStringLiteral("### ") + tr("What each design survives") + u'\n' +
        tr("The course recommends the designs “%1”, “%2” and “%3”. The first two fail once the record has expired, which is why "
           "a client must stop in time; the third is on the *Designs* page. The table tests the lab’s designs, not your code.")
            .arg(findDesign(u"one-commit")->title(), findDesign(u"outbox")->title(), findDesign(u"payment-phases")->title())));
    m_column->setAccessibleName(m_title->text());
    m_edit->setText(tr("Open the editor"));
    m_next->setText(isRecap ? tr("Start the second sitting") : m_status.isLeft(m_id) ? tr("Skip this stage") : tr("Next"));
    m_continue->setText(tr("Continue the core path"));
    m_handIn->setText(tr("Hand in…"));
    m_practise->setText(tr("Optional practice"));
    m_guide->setText(tr("Open the guide to HTTP and PostgreSQL"));
    for (QWidget *part : std::as_const(m_summaryParts))
        part->setVisible(isSummary);
    m_edit->setVisible(stage);
    m_next->setVisible(!isSummary);
    m_continue->setVisible(isSummary && !m_status.left.isEmpty());
    m_handIn->setVisible(isSummary);
    m_practise->setVisible(isSummary);
    for (QPushButton *button : {m_edit, m_next, m_continue, m_handIn}) {
        button->setProperty(kPrimaryProperty, button == primaryButton());
        button->update();
    }
}

} // namespace retrylab
