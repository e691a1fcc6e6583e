#include "pages/course/lessonpage.h"

#include "course/lessons/markdown.h"
#include "course/lessons/tasks.h"
#include "support/i18n/language.h"
#include "views/questions/answerfield.h"
#include "views/questions/questionbox.h"
#include "widgets/card.h"
#include "widgets/fieldcolumn.h"
#include "widgets/screenreader.h"
#include "widgets/style.h"
#include "widgets/taborder.h"
#include "widgets/theme.h"

#include <QAbstractSpinBox>
#include <QApplication>
#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QVBoxLayout>

#include <algorithm>
#include <functional>
#include <utility>

namespace retrylab {

namespace {

/// A box that has just appeared needs a place, and then the scroll area needs a new range.
void settleLayout()
{
    for (int pass = 0; pass < 3; ++pass)
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
}

} // namespace

LessonPage::LessonPage(QWidget *parent)
    : QWidget(parent), m_questions(new QVBoxLayout), m_title(new QLabel), m_before(proseLabel()), m_after(proseLabel()),
      m_doubt(new QLabel), m_missing(new QLabel), m_answer(new QAction(this)), m_run(new QAction(this)),
      m_startOver(new QAction(this)), m_next(new QAction(this)), m_nextQuestion(new QAction(this)),
      m_toSummary(new QAction(this)), m_primary(new QPushButton), m_more(new QPushButton)
{
    auto *content = new QWidget;
    content->setBackgroundRole(QPalette::Base);
    content->setAutoFillBackground(true);
    m_column = new FieldColumn(content);
    m_title->setObjectName(QStringLiteral("lessonTitle"));
    m_after->setObjectName(QStringLiteral("lessonAfter"));
    m_run->setObjectName(QStringLiteral("runLesson"));
    m_startOver->setObjectName(QStringLiteral("startOver"));
    m_nextQuestion->setObjectName(QStringLiteral("nextQuestion"));
    m_toSummary->setObjectName(QStringLiteral("toSummary"));
    m_next->setObjectName(QStringLiteral("nextLesson"));
    for (QLabel *label : {m_title, m_doubt, m_missing}) {
        label->setWordWrap(true);
        label->setTextFormat(Qt::PlainText);
    }
    m_missing->setIndent(kPageMargin);
    m_missing->setObjectName(QStringLiteral("missing"));
    for (QLabel *text : {m_before, m_after})
        text->setFocusPolicy(Qt::TabFocus); // For screen readers.
    m_primary->setObjectName(QStringLiteral("lessonPrimary"));
    m_primary->setProperty(kPrimaryProperty, true);
    m_more->setObjectName(QStringLiteral("lessonMore"));
    m_more->setMenu(new QMenu(this));
    m_more->menu()->setToolTipsVisible(true);
    m_more->menu()->addActions({m_nextQuestion, m_run, m_startOver, m_next});
    auto *last = new QHBoxLayout;
    last->setContentsMargins(kPageMargin, 0, kPageMargin, kPageSpacing);
    last->addWidget(m_primary, 1);
    last->addWidget(m_more);
    m_questions->setSpacing(8);
    m_layout = new QVBoxLayout(content);
    m_layout->setContentsMargins(16, 10, 16, 12);
    m_layout->setSpacing(8);
    m_layout->addWidget(m_title);
    m_layout->addWidget(m_before);
    m_layout->addLayout(m_questions);
    m_layout->addWidget(m_doubt);
    m_layout->addWidget(m_after);
    m_layout->addStretch();
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(4);
    layout->addWidget(m_column);
    layout->addWidget(m_missing);
    layout->addLayout(last); // Stays in view when the text scrolls.
    connect(m_primary, &QPushButton::clicked, this, [this] { m_primaryAction->trigger(); });
    connect(m_answer, &QAction::triggered, this, [this] { focusQuestion(m_boxes[m_answer->data().toInt()]); });
    connect(m_run, &QAction::triggered, this, [this] {
        if (m_running)
            Q_EMIT cancelRequested();
        else
            Q_EMIT runRequested();
    });
    connect(m_startOver, &QAction::triggered, this, &LessonPage::startOverRequested);
    connect(m_next, &QAction::triggered, this, &LessonPage::nextRequested);
    connect(m_toSummary, &QAction::triggered, this, &LessonPage::scrollToSummary);
    const QScrollBar *bar = m_column->verticalScrollBar();
    connect(bar, &QScrollBar::actionTriggered, this, [this, bar] { // The value has not followed the slider yet.
        if (!isAtSummary(bar->value()) && isAtSummary(bar->sliderPosition()))
            Q_EMIT shown(m_lesson->summaryRun, {});
    });
    content->installEventFilter(this); // It moves when the text scrolls.
    m_after->installEventFilter(this);
    m_column->viewport()->installEventFilter(this);
    connect(m_nextQuestion, &QAction::triggered, this, [this] {
        QuestionBox *box = m_boxes[m_revealed];
        if (box->question().kind == Question::Kind::Explain) // An empty draft records that the predictions are locked.
            Q_EMIT entered(box->question(), {box->field().draft(), box->hintsSeen(), QDateTime::currentDateTimeUtc()});
        focusQuestion(box);
        reveal(m_revealed); // A field is not locked while it has the focus.
    });
    connect(qApp, &QApplication::focusChanged, this, [this](const QWidget *, const QWidget *now) {
        m_editedBox = nullptr;
        for (const QuestionBox *box : std::as_const(m_boxes)) {
            if (!m_running && box->isAncestorOf(now))
                setCurrent(*box);
        }
    });
    retranslate();
}

LessonPage::~LessonPage()
{
    qApp->disconnect(this); // The focus moves while the children are destroyed.
}

QuestionBox *LessonPage::createBox(const Question &question, const Progress &progress)
{
    auto *box = new QuestionBox(*m_lesson, question, *m_column);
    box->restore(progress);
    connect(box, &QuestionBox::answerChanged, this, [this, box] {
        m_hasNewAnswers = true;
        m_editedBox = box;
        setCurrent(*box);
        revealAnswered();
        Q_EMIT entered(box->question(), {box->field().draft(), box->hintsSeen(), QDateTime::currentDateTimeUtc()});
    });
    connect(box, &QuestionBox::shown, this, &LessonPage::shown);
    connect(box, &QuestionBox::playRequested, this, [this, box] { Q_EMIT playRequested(box->question()); });
    connect(box, &QuestionBox::worked, this, [this, box](const TaskActivity &more) { Q_EMIT worked(box->question(), more); });
    return box;
}

/// The box whose text or number has the focus, unless its saved answer differs and the user has not typed yet.
QuestionBox *LessonPage::boxToKeep(const Progress &progress) const
{
    const QWidget *focus = QApplication::focusWidget();
    if (!qobject_cast<const QPlainTextEdit *>(focus) && !qobject_cast<const QAbstractSpinBox *>(focus))
        return nullptr;
    for (QuestionBox *box : m_boxes) {
        const bool isUpToDate = box->field().draft() == progress.entered(m_lesson->id, box->question()).text;
        if (box->isAncestorOf(focus) && (box == m_editedBox || isUpToDate))
            return box;
    }
    return nullptr;
}

void LessonPage::setLesson(std::shared_ptr<const Lesson> lesson, const Progress &progress, bool keepsFocusedAnswer)
{
    QuestionBox *kept = keepsFocusedAnswer && lesson == m_lesson ? boxToKeep(progress) : nullptr;
    const qsizetype keptIndex = m_boxes.indexOf(kept);
    m_boxes.removeOne(kept);
    qDeleteAll(std::exchange(m_boxes, {}));
    if (kept)
        kept->setFindings({});
    else
        m_editedBox = nullptr;
    m_current = kept ? &kept->question() : nullptr;
    m_findings.clear();
    m_lesson = std::move(lesson);
    for (qsizetype i = 0; m_lesson && i < m_lesson->questions.size(); ++i) {
        m_boxes << (i == keptIndex ? kept : createBox(m_lesson->questions[i], progress));
        if (i != keptIndex)
            m_questions->insertWidget(int(i), m_boxes.constLast());
    }
    m_revealed = keptIndex + 1;
    m_hasNewAnswers = false;
    revealAnswered();
    for (qsizetype i = 0; i < m_boxes.size(); ++i) {
        if (progress.written.value(m_lesson->id).contains(m_boxes[i]->question().id) && !progress.first.contains(m_lesson->id))
            reveal(i + 1);
    }
    tabThrough(*layout(), tabThrough(*m_layout));
    if (!kept)
        m_column->verticalScrollBar()->setValue(0);
    retranslate();
}

/// Shows the first `count` questions. One that asks for an explanation gives results away, so it locks the predictions above it
/// until the run.
void LessonPage::reveal(qsizetype count)
{
    for (; m_revealed < std::min(count, m_boxes.size()); ++m_revealed)
        setCurrent(*m_boxes[m_revealed]);
    bool isGivenAway = false;
    for (qsizetype i = m_boxes.size() - 1; i >= 0; --i) {
        QuestionBox *box = m_boxes[i];
        const bool isLocked = isGivenAway && m_findings.isEmpty() && box->question().isGraded() && !box->isOpen();
        box->setVisible(i < m_revealed);
        box->setAnswerable(!m_running && !(isLocked && !box->field().isAncestorOf(focusWidget())));
        isGivenAway = isGivenAway || (i < m_revealed && box->question().kind == Question::Kind::Explain);
    }
    updateRun();
}

/// An answer reveals the next prediction. A written question appears only on request, because it locks the others.
void LessonPage::revealAnswered()
{
    qsizetype count = 1;
    for (qsizetype i = 0; i < m_boxes.size(); ++i) {
        if (m_boxes[i]->answer().isEmpty())
            continue;
        const bool isNextWritten = i + 1 < m_boxes.size() && m_boxes[i + 1]->question().kind == Question::Kind::Explain;
        count = isNextWritten ? i + 1 : i + 2;
    }
    reveal(count);
}

void LessonPage::setCurrent(const QuestionBox &box)
{
    if (std::exchange(m_current, &box.question()) != &box.question())
        Q_EMIT currentQuestionChanged(box.question());
}

void LessonPage::focusQuestion(QuestionBox *box)
{
    reveal(m_boxes.indexOf(box) + 1);
    box->field().takeFocus();
    settleLayout();
    m_column->ensureWidgetVisible(box);
}

void LessonPage::scrollToFeedback(const QuestionBox &box)
{
    settleLayout();
    const int top = box.y() - kPageSpacing, bottom = box.y() + box.feedbackBottom() + kPageSpacing;
    m_column->verticalScrollBar()->setValue(std::max(top, bottom - m_column->viewport()->height()));
}

void LessonPage::focusText()
{
    m_before->setFocus();
}

void LessonPage::setOriginal(const Findings &findings)
{
    for (QuestionBox *box : m_boxes)
        box->setOriginal(findings);
}

QList<LessonRun> LessonPage::runs() const
{
    QList<LessonRun> all = m_lesson->runs;
    for (const QuestionBox *box : m_boxes) {
        if (const auto run = runForAnswer(*m_lesson, box->question(), box->answer()))
            all << *run;
        if (const Question &question = box->question(); question.kind == Question::Kind::Mend)
            all.prepend(originalRun(*m_lesson->run(question.wanted.fact.run), question));
    }
    return all;
}

QList<LessonRun> LessonPage::runsForFeedback() const
{
    QList<LessonRun> all = runs();
    for (const QuestionBox *box : m_boxes) {
        if (!box->answer().isEmpty())
            all += killPointRuns(*m_lesson, box->question());
    }
    return all;
}

bool LessonPage::wasGraded(const Progress &progress) const
{
    const auto recorded = progress.lessons.value(m_lesson->id);
    const auto isPending = [&recorded](const QuestionBox *box) {
        const Question &question = box->question();
        const bool isSkipped = question.kind == Question::Kind::KillPoint && box->isOpen();
        return question.isGraded() && !isSkipped && !recorded.contains(question.id);
    };
    return !m_mustPredict && !m_lesson->task() && !recorded.isEmpty() && std::ranges::none_of(m_boxes, isPending);
}

void LessonPage::setFindings(const Findings &findings)
{
    m_findings = findings;
    m_hasNewAnswers = false;
    for (QuestionBox *box : m_boxes)
        box->setFindings(findings);
    setOriginal(findings);
    reveal(m_boxes.size());
    retranslate();
}

void LessonPage::setRunning(bool running, int done, int total)
{
    m_running = running;
    m_done = done;
    m_total = total;
    reveal(m_revealed); // Answers cannot change while they are graded.
}

void LessonPage::tellResults(const QString &score)
{
    QStringList results;
    for (const QuestionBox *box : m_boxes)
        results << box->spokenResult();
    results << score;
    speak(*m_missing, results.join(u' '));
}

void LessonPage::setMustPredict(bool must)
{
    m_mustPredict = must;
    updateRun();
}

bool LessonPage::asksFirst()
{
    const auto open = std::find_if(m_boxes.cbegin(), m_boxes.cend(), std::mem_fn(&QuestionBox::isOpen));
    const bool predicted = std::any_of(m_boxes.cbegin(), m_boxes.cend(),
                                       [](const QuestionBox *box) { return box->question().isGraded() && !box->isOpen(); });
    if (m_running || !m_findings.isEmpty() || open == m_boxes.cend() || (predicted && !m_mustPredict))
        return false;
    focusQuestion(*open);
    return true;
}

void LessonPage::confirmRun(const Progress &progress, const std::function<void()> &run)
{
    const auto recorded = progress.lessons.value(m_lesson->id);
    QList<QuestionBox *> blank = m_boxes;
    blank.removeIf([&recorded](const QuestionBox *box) { // A kill point is graded only once one has been picked.
        return !box->isOpen() || box->question().kind == Question::Kind::KillPoint || recorded.contains(box->question().id);
    });
    if (blank.isEmpty() || progress.first.contains(m_lesson->id))
        return run();

    auto *ask = new QMessageBox(QMessageBox::Question, tr("Run without answering?"),
                                tr("Unanswered questions: %1").arg(blank.size()), QMessageBox::NoButton, this);
    ask->setAttribute(Qt::WA_DeleteOnClose);
    ask->setInformativeText(tr("Only your first answers count towards your score. If you run the lesson now, "
                               "these questions are marked wrong, even if you start over."));
    QPushButton *proceed = ask->addButton(tr("Run anyway"), QMessageBox::DestructiveRole);
    proceed->setObjectName(QStringLiteral("runAnyway"));
    ask->setDefaultButton(ask->addButton(tr("Answer first"), QMessageBox::RejectRole));
    QuestionBox *firstBlank = blank.constFirst();
    connect(firstBlank, &QObject::destroyed, ask, &QObject::deleteLater); // Another window changed the answers.
    connect(ask, &QDialog::finished, firstBlank, [this, ask, proceed, firstBlank, run] {
        if (ask->clickedButton() == proceed)
            return run();
        focusQuestion(firstBlank);
    });
    ask->open();
}

void LessonPage::updateRun()
{
    const auto open = std::count_if(m_boxes.cbegin(), m_boxes.cend(), std::mem_fn(&QuestionBox::isOpen));
    const Question *task = m_lesson ? m_lesson->task() : nullptr;
    m_run->setText(m_running                                    ? tr("Stop")
                   : task && task->kind == Question::Kind::Mend ? tr("Test it")
                   : task                                       ? tr("Run without faults")
                   : m_findings.isEmpty()                       ? tr("Run and compare")
                                                                : tr("Run again"));
    const bool isRecap = m_lesson && m_lesson->runs.isEmpty();
    m_run->setVisible(!isRecap);
    m_startOver->setVisible(!task && !isRecap);   // Practice has no first answer.
    for (QAction *action : {m_startOver, m_next}) // There is no lesson until the course has been read.
        action->setEnabled(m_lesson != nullptr);
    m_nextQuestion->setVisible(m_revealed < m_boxes.size());
    m_nextQuestion->setText(tr("Next question (%1 of %2)").arg(m_revealed + 1).arg(m_boxes.size()));
    const bool locks = m_revealed < m_boxes.size() && m_boxes[m_revealed]->question().kind == Question::Kind::Explain;
    if (locks)
        m_nextQuestion->setText(tr("Lock my predictions"));
    const bool mustMend = task && task->kind == Question::Kind::Mend && m_boxes.size() == 1 &&
                          m_boxes.constFirst()->answer().isEmpty();
    m_run->setEnabled(m_lesson && (m_running || (!mustMend && (!m_mustPredict || open == 0))));
    m_missing->setText(m_running       ? tr("Running: %1 of %2").arg(std::min(m_done + 1, m_total)).arg(m_total)
                       : mustMend      ? tr("Change the design first.")
                       : open == 0     ? QString()
                       : m_mustPredict ? tr("Predict first. Unanswered questions: %1").arg(open)

                                       : QString());
    m_missing->setMaximumHeight(m_missing->text().isEmpty() ? 0 : QWIDGETSIZE_MAX); // Not hidden, because it announces results.
    updatePrimaryButton();
    speak(*m_missing, !m_running && m_mustPredict ? m_missing->text() : QString()); // Explains why the lesson cannot be run.
}

/// The button leads through the lesson: each question, the run, the summary if it is below the visible text, and the next item.
void LessonPage::updatePrimaryButton()
{
    const bool isRecap = m_lesson && m_lesson->runs.isEmpty(), isTask = m_lesson && m_lesson->task();
    const bool isFinished = isRecap || (isTask ? std::ranges::any_of(m_boxes, &QuestionBox::isSolved) : !m_findings.isEmpty());
    const QWidget *viewport = m_column->viewport();
    const bool isSummaryBelow = isFinished && !m_after->accessibleName().isEmpty() &&
                                m_after->mapTo(viewport, m_after->rect().bottomLeft()).y() > viewport->height();
    // A question that was skipped is not offered again, unless every prediction is required.
    const auto from = m_boxes.cbegin() + (m_mustPredict ? 0 : std::max<qsizetype>(0, m_revealed - 1));
    const qsizetype open = std::find_if(from, m_boxes.cend(), std::mem_fn(&QuestionBox::isOpen)) - m_boxes.cbegin();
    m_answer->setData(open);
    m_answer->setText(tr("Answer question %1 of %2").arg(open + 1).arg(m_boxes.size()));
    m_primaryAction = m_running || (isFinished && m_hasNewAnswers) ? m_run
                      : isFinished                                 ? (isSummaryBelow ? m_toSummary : m_next)
                      : open < m_revealed                          ? m_answer
                      : m_revealed < m_boxes.size()                ? m_nextQuestion
                                                                   : m_run;
    m_next->setText(isFinished ? tr("Next") : tr("Skip this lesson"));
    m_primary->setText(m_primaryAction->text());
    m_primary->setToolTip(m_primaryAction->toolTip());
    m_primary->setEnabled(m_primaryAction->isEnabled());
    m_more->setVisible(!isRecap);
}

/// A summary that is longer than the page takes several presses.
void LessonPage::scrollToSummary()
{
    QScrollBar *bar = m_column->verticalScrollBar();
    m_after->setFocus();
    Q_EMIT shown(m_lesson->summaryRun, {});
    bar->setValue(bar->value() < m_after->y() ? m_after->y() : bar->value() + bar->pageStep() - fontMetrics().height());
}

/// Whether the summary fills the lower half of the page, or ends it.
bool LessonPage::isAtSummary(int scrollPosition) const
{
    const QScrollBar *bar = m_column->verticalScrollBar();
    return m_after->isVisible() && scrollPosition >= std::min(m_after->y() - bar->pageStep() / 2, bar->maximum());
}

bool LessonPage::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Move || event->type() == QEvent::Resize)
        QMetaObject::invokeMethod(this, &LessonPage::updatePrimaryButton, Qt::QueuedConnection); // After the layout.
    return QWidget::eventFilter(watched, event);
}

void LessonPage::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange)
        retranslate();
    QWidget::changeEvent(event);
}

void LessonPage::retranslate()
{
    const Prose prose = m_lesson ? m_lesson->proseIn(Language::current()) : Prose();
    const auto fill = [this](const QString &name) { return fillPlaceholder(name, m_findings); };
    QFont large = font();
    large.setPointSizeF(large.pointSizeF() * 1.5);
    large.setBold(true);
    m_title->setFont(large);
    m_title->setText(prose.title);
    m_before->setText(toHtml(prose.before, fill));
    m_before->setAccessibleName(prose.title + QStringLiteral(". ") + plainProse(m_before->text()));
    const bool known = !m_findings.isEmpty();
    m_after->setText(known ? toHtml(prose.after, fill) : QString());
    m_after->setAccessibleName(plainProse(m_after->text()));
    m_after->setVisible(known);
    const auto broken = known ? brokenClaim(*m_lesson, m_findings) : std::nullopt;
    m_doubt->setVisible(broken.has_value());
    if (broken)
        m_doubt->setText(tr("The text below assumes %1 = %2, but the result on this machine differs.")
                             .arg(broken->fact.text(), broken->value));
    const auto colour = [this](QLabel *label, const QColor &ink) {
        QPalette own = palette();
        own.setColor(QPalette::Text, ink); // Text on a Base background uses the Text role.
        label->setPalette(own);
    };
    colour(m_doubt, colorsOf(palette()).warn);
    m_run->setToolTip(tr("Run the experiment with real processes and compare the result with your predictions"));
    m_startOver->setText(tr("Restart lesson"));
    m_startOver->setToolTip(tr("Answer again for practice. Only your first answers count towards your score and hand-in."));
    m_toSummary->setText(tr("Summary ↓"));
    m_toSummary->setToolTip(tr("Scroll to the summary, which defines this lesson’s terms"));
    m_more->setText(tr("More"));
    m_more->setToolTip(tr("Skip a question, or run, restart or skip the lesson"));
    m_next->setToolTip(tr("Go to the next lesson"));
    m_column->setAccessibleName(prose.title);
    m_column->setWhatsThis(tr("The lesson text, its questions and, after the run, the results."));
    updateRun();
}

} // namespace retrylab
