#include "views/questions/questionbox.h"

#include "course/lessons/markdown.h"
#include "course/lessons/repairrules.h"
#include "course/lessons/tasks.h"
#include "support/i18n/language.h"
#include "views/questions/answerfield.h"
#include "widgets/theme.h"

#include <QEvent>
#include <QFocusEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QTextDocumentFragment>
#include <QVBoxLayout>

namespace retrylab {

namespace {

/// A QLabel does not show that it has the keyboard focus.
class ProseLabel : public QLabel
{
protected:
    void focusInEvent(QFocusEvent *event) override
    {
        m_isMarked = event->reason() != Qt::MouseFocusReason;
        QLabel::focusInEvent(event);
    }
    void paintEvent(QPaintEvent *event) override
    {
        QLabel::paintEvent(event);
        if (!m_isMarked || !hasFocus())
            return;
        QPainter painter(this);
        painter.setPen(palette().color(QPalette::Highlight));
        painter.drawRect(rect().adjusted(0, 0, -1, -1));
    }

private:
    bool m_isMarked = false;
};

} // namespace

QLabel *proseLabel()
{
    auto *label = new ProseLabel;
    label->setContentsMargins(2, 0, 2, 0); // For the focus mark.
    label->setWordWrap(true);
    label->setTextFormat(Qt::RichText);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    label->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    return label;
}

QString plainProse(const QString &html)
{
    return QTextDocumentFragment::fromHtml(html).toPlainText().simplified();
}

QuestionBox::QuestionBox(const Lesson &lesson, const Question &question, FieldColumn &column, QWidget *parent)
    : QFrame(parent), m_lesson(lesson), m_question(question), m_text(proseLabel()), m_hint(proseLabel()), m_result(proseLabel()),
      m_why(proseLabel()), m_more(proseLabel()), m_nextHint(new QPushButton), m_show(new QPushButton), m_reveal(new QPushButton),
      m_showSolution(new QPushButton), m_failure(proseLabel()), m_answer(new AnswerField(lesson, question, column))
{
    setObjectName(QStringLiteral("question-") + question.id);
    m_result->setObjectName(QStringLiteral("result"));
    m_result->setFocusPolicy(Qt::TabFocus); // For screen readers.
    m_hint->setFocusPolicy(Qt::TabFocus);
    m_nextHint->setObjectName(QStringLiteral("hint"));
    m_show->setObjectName(QStringLiteral("show"));
    auto *row = new QHBoxLayout;
    const bool isWide = question.kind == Question::Kind::Mend || question.kind == Question::Kind::KillPoint; // For the steps.
    if (isWide)
        row->addStretch();
    else
        row->addWidget(m_answer, 1);
    row->addWidget(m_show, 0, Qt::AlignTop); // First, so that “Show solution” does not move when it appears.
    row->addWidget(m_nextHint, 0, Qt::AlignTop);
    m_showSolution->setObjectName(QStringLiteral("showSolution"));
    m_failure->setObjectName(QStringLiteral("originalFailure"));
    row->addWidget(m_showSolution, 0, Qt::AlignTop);
    auto *layout = new QVBoxLayout(this);
    layout->setSpacing(6);
    layout->addWidget(m_text);
    layout->addWidget(m_failure);
    if (isWide)
        layout->addWidget(m_answer);
    layout->addLayout(row);
    for (QLabel *label : {m_hint, m_result, m_why})
        layout->addWidget(label);
    m_more->setObjectName(QStringLiteral("more"));
    m_more->setFocusPolicy(Qt::TabFocus);
    m_reveal->setObjectName(QStringLiteral("reveal"));
    auto *more = new QHBoxLayout;
    more->addWidget(m_more, 1);
    more->addWidget(m_reveal, 0, Qt::AlignTop);
    layout->addLayout(more);
    // Draw the box as a card, so its fields stand out. This comes last, because a palette change shows widgets, which need a
    // parent by then.
    setBackgroundRole(QPalette::Window);
    setAutoFillBackground(true);
    connect(m_answer, &AnswerField::changed, this, [this] {
        if (m_question.isTask()) { // The result shown belongs to another repair.
            m_findings.clear();
            retranslate();
        }
        Q_EMIT answerChanged();
    });
    connect(m_answer, &AnswerField::playRequested, this, &QuestionBox::playRequested);
    connect(m_showSolution, &QPushButton::clicked, this, [this] {
        m_showsSolution = true;
        retranslate();
        m_hint->setFocus();
        Q_EMIT worked({.viewedSolution = true});
    });
    connect(m_nextHint, &QPushButton::clicked, this, [this] {
        ++m_hints;
        retranslate();
        if (m_nextHint->isHidden()) // Otherwise the focus would pass to “Show solution”.
            m_hint->setFocus();
        Q_EMIT answerChanged();
        if (m_question.isTask())
            Q_EMIT worked({.hints = m_hints});
    });
    connect(m_show, &QPushButton::clicked, this, [this] {
        if (const auto correct = correctRun())
            Q_EMIT shown(correct->id, m_question.wanted.fact.moment);
        else
            showMoment();
    });
    connect(m_reveal, &QPushButton::clicked, this, [this] {
        m_isRevealed = true;
        compare();
        m_more->setFocus();
    });
    retranslate();
}

QString QuestionBox::answer() const
{
    return m_answer->answer();
}

void QuestionBox::setAnswerable(bool answerable)
{
    m_answer->setEnabled(answerable);
}

void QuestionBox::restore(const Progress &progress)
{
    const AnswerDraft draft = progress.entered(m_lesson.id, m_question);
    const AnswerRecord record = progress.lessons.value(m_lesson.id).value(m_question.id);
    if (m_question.kind != Question::Kind::Break)
        m_answer->setAnswer(draft.text);
    m_hints = draft.hints;
    m_effort = m_question.isTask() ? effortOf(m_lesson, m_question, record) : std::nullopt;
    m_solution = record.answer;
    m_findings.clear();
    retranslate();
}

void QuestionBox::setOriginal(const Findings &findings)
{
    if (m_question.kind != Question::Kind::Mend)
        return;
    m_original = findings.value(originalRunId(m_question.id));
    retranslate();
}

bool QuestionBox::isSolved() const
{
    const auto found = foundFor(m_question, m_findings);
    return m_question.isTask() && (found ? isRight(m_question, m_compared, *found) : m_effort.has_value());
}

Design QuestionBox::givenDesign() const
{
    return m_question.task.solution.mends.value_or(Design());
}

QString QuestionBox::originalText() const
{
    if (!m_original || !m_original->mended || m_original->mended->end == RepairResult::End::Holds)
        return {};
    const Experiment &run = m_original->recording.experiment;
    const QString cause = !m_original->mended->weakness.isEmpty() ? m_original->mended->weakness
                          : run.fault.place.step()                ? tr("killed %1").arg(killLabel(run))
                          : run.clients > 1                       ? tr("two concurrent requests")
                                                                  : tr("no fault");
    if (isSolved())
        return tr("The original server failed (%1). The run shows your repair in the same situation.").arg(cause).toHtmlEscaped();
    const QString result = explainFinding(*m_original, QStringLiteral("end")).title;
    return QStringLiteral("<b>%1</b> %2").arg(tr("How it fails (%1):").arg(cause).toHtmlEscaped(), result.toHtmlEscaped());
}

std::optional<LessonRun> QuestionBox::correctRun() const
{
    const auto found = foundFor(m_question, m_findings);
    const QStringList correct = correctKillPoints(m_lesson, m_question, m_findings);
    if (!found || correct.isEmpty() || isRight(m_question, m_compared, *found))
        return std::nullopt;
    auto run = runForAnswer(m_lesson, m_question, correct.constFirst());
    if (run)
        run->id = killPointRunId(m_question, correct.constFirst());
    return run;
}

void QuestionBox::showMoment()
{
    const bool killed = m_question.kind == Question::Kind::KillPoint || m_question.isTask();
    if (const Mistake *known = mistake())
        Q_EMIT shown(known->run, known->moment);
    else
        Q_EMIT shown(killed ? m_question.id : m_question.fact.run,
                     killed ? m_question.wanted.fact.moment : m_question.fact.moment);
}

bool QuestionBox::showContradiction()
{
    const bool wasAttacked = m_question.isTask() &&
                             foundFor(m_question, m_findings); // Then show that result, not the original server.
    const auto found = m_question.isGraded() ? foundFor(m_question, m_findings) : std::nullopt;
    const bool isWrong = found && !m_compared.isEmpty() && !isRight(m_question, m_compared, *found);
    if (!mistake() && !wasAttacked && !isWrong)
        return false;
    showMoment();
    return true;
}

void QuestionBox::setFindings(const Findings &findings)
{
    m_isRevealed = false;
    m_findings = findings;
    m_compared = answer();
    retranslate();
}

void QuestionBox::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange)
        retranslate();
    QFrame::changeEvent(event);
}

void QuestionBox::retranslate()
{
    const auto prose = m_lesson.proseIn(Language::current()).questions.value(m_question.id);
    const auto fill = [this](const QString &name) { return fillPlaceholder(name, m_findings); };
    m_text->setText(toHtml(prose.text, fill));
    m_answer->setAsked(plainProse(m_text->text()));
    m_hints = std::min(m_hints, int(prose.hints.size()));
    QString hints;
    for (int i = 0; i < m_hints; ++i)
        hints += toHtml(prose.hints[i], fill);
    const QString solution = repairAnswer(givenDesign(), m_question.task.solution.experiment.design);
    if (m_showsSolution)
        hints += QStringLiteral("<p>%1</p>")
                     .arg(tr("One solution: %1").arg(answerText(m_lesson, m_question, solution)).toHtmlEscaped());
    m_showSolution->setText(tr("Show solution"));
    m_showSolution->setToolTip(tr("If you have not solved the task yet, your hand-in notes that you viewed the solution."));
    m_showSolution->setVisible(m_question.kind == Question::Kind::Mend && !solution.isEmpty() && !m_showsSolution);
    m_failure->setText(originalText());
    m_failure->setVisible(!m_failure->text().isEmpty());
    const Colors &c = colorsOf(palette());
    m_hint->setText(QStringLiteral("<div style=\"color:%1\">%2</div>").arg(c.dim.name(), hints));
    m_hint->setAccessibleName(plainProse(m_hint->text()));
    m_hint->setVisible(!hints.isEmpty());
    m_nextHint->setText(m_hints == 0 ? tr("Hint") : tr("Another hint"));
    const bool isUnsolved = m_question.isTask() ? !m_effort && !isSolved() : m_findings.isEmpty();
    m_nextHint->setVisible(m_hints < prose.hints.size() && isUnsolved);
    m_show->setText(correctRun() ? tr("Show the correct run") : tr("Show it"));
    m_show->setToolTip(tr("Show that point of the run next to the text"));
    m_reveal->setText(tr("Answer"));
    m_reveal->setToolTip(tr("Reveal the answer once you have thought about the question"));
    compare();
}

/// Returns the feedback for a mistake, and shows its follow-up question.
QString QuestionBox::answerTo(const Mistake &mistake)
{
    const auto text = m_lesson.proseIn(Language::current()).questions.value(m_question.id).mistakes.value(mistake.answer);
    const auto html = [this](const QString &part) {
        return toHtml(part, [this](const QString &name) { return fillPlaceholder(name, m_findings); });
    };
    m_more->setText(html(QStringLiteral("**%1**").arg(text.ask)) + (m_isRevealed ? html(text.reply) : QString()));
    m_more->setAccessibleName(plainProse(m_more->text()));
    m_more->setVisible(!text.ask.isEmpty());
    m_reveal->setVisible(!text.ask.isEmpty() && !m_isRevealed);
    return html(text.text);
}

/// Shows whether the task is solved and in how many moves. For a failed repair, also shows the counterexample.
void QuestionBox::compareTask()
{
    const auto mended = foundFor(m_question, m_findings);
    const bool held = mended && isRight(m_question, m_compared, *mended), failed = mended && !held;
    const AnswerRecord solved{held ? m_compared : m_solution, {}, held || m_effort, 0, {}};
    const auto effort = effortOf(m_lesson, m_question, solved);
    const Colors &c = colorsOf(palette());
    const auto line = [](const QColor &ink, const QString &text) {
        return QStringLiteral("<span style=\"color:%1\"><b>%2</b></span>").arg(ink.name(), text.toHtmlEscaped());
    };
    QString why;
    if (failed) {
        m_result->setText(line(c.bad, QStringLiteral("✗ ") + foundText(m_lesson, m_question, *mended)));
        const QStringList story = explainFor(m_lesson, m_question, m_findings).paragraphs;
        why = story.value(0).toHtmlEscaped(); // Only the conclusion; the full trace is beside the text.
    } else if (effort) {
        const bool isEdited = m_question.kind == Question::Kind::Mend && answer() != m_solution;
        const QString how = held       ? foundText(m_lesson, m_question, *mended) + QStringLiteral(". ")
                            : isEdited ? tr("Solved earlier with different steps.") + u' '
                                       : tr("Solved!") + u' ';
        m_result->setText(line(c.good, QStringLiteral("✓ ") + how + effortText(m_question, *effort) +
                                           (earnsStar(m_lesson, m_question, solved) ? QStringLiteral(" ★") : QString())));
        const auto fill = [this](const QString &name) { return fillPlaceholder(name, m_findings); };
        const auto misuse = lockMisuseIn(m_question.task, repairedDesign(givenDesign(), m_question.task, solved.answer));
        if (misuse)
            why = QStringLiteral("<p>%1</p>").arg(line(c.warn, lockMisuseText(*misuse)));
        if (misuse != LockMisuse::LongJob) // Solved before the task had a lease, which the model answer describes.
            why += toHtml(m_lesson.proseIn(Language::current()).questions.value(m_question.id).answer, fill);
        if (held) {
            for (const QString &paragraph : explainFor(m_lesson, m_question, m_findings).paragraphs)
                why += QStringLiteral("<p>%1</p>").arg(paragraph.toHtmlEscaped());
        }
    } else if (m_question.kind == Question::Kind::Mend && !m_findings.isEmpty()) {
        m_result->setText(line(c.dim, tr("You have not changed the design, so it was not tested.")));
    }
    const bool isTold = failed || effort || (m_question.kind == Question::Kind::Mend && !m_findings.isEmpty());
    m_result->setVisible(isTold);
    m_why->setText(why);
    m_why->setVisible(isTold && !why.isEmpty());
    m_show->setVisible(mended.has_value());
    m_more->hide();
    m_reveal->hide();
    m_result->setAccessibleName(plainProse(m_text->text()) + u' ' + plainProse(m_result->text()) + u' ' + plainProse(why));
}

/// Shows the prediction, the result and the explanation.
void QuestionBox::compare()
{
    if (m_question.isTask())
        return compareTask();
    const bool known = !m_findings.isEmpty();
    const auto found = foundFor(m_question, m_findings);
    const QString model = m_lesson.proseIn(Language::current()).questions.value(m_question.id).answer;
    const Mistake *made = known ? mistake() : nullptr;
    m_result->setVisible(known);
    m_why->setVisible(known);
    m_show->setVisible(known && found && (made || m_question.kind != Question::Kind::Choose));
    m_more->setVisible(made);
    m_reveal->setVisible(made);
    const QStringList correctPoints = found ? correctKillPoints(m_lesson, m_question, m_findings) : QStringList();
    m_answer->markKillPoints(found ? m_compared : QString(), correctPoints);
    if (!known)
        return;
    const Colors &c = colorsOf(palette());
    const auto line = [](const QColor &ink, const QString &text) {
        return QStringLiteral("<span style=\"color:%1\"><b>%2</b></span>").arg(ink.name(), text.toHtmlEscaped());
    };
    QString why = toHtml(model, [this](const QString &name) { return fillPlaceholder(name, m_findings); });
    if (!m_question.isGraded()) {
        m_result->setText(line(c.transaction, tr("Model answer:")));
    } else if (!found) {
        m_result->setText(line(c.dim, m_question.kind == Question::Kind::KillPoint
                                          ? tr("You did not select a kill point, so none was tested.")
                                          : tr("The run gave no result for this question.")));
    } else {
        const bool right = isRight(m_question, m_compared, *found);
        QString result = foundText(m_lesson, m_question, *found);
        if (m_question.kind == Question::Kind::KillPoint && factKind(m_question.wanted.fact.fact) == FactKind::Number)
            result = factText(m_question.wanted.fact) + QStringLiteral(" = ") +
                     result; // The answer does not say what is counted.
        const QString correct = m_question.kind == Question::Kind::KillPoint ? tr("Correct. The result of a kill there: %1")
                                                                             : tr("Correct: %1");
        const QString wrong = m_question.kind == Question::Kind::KillPoint ? tr("You chose: %1. The result of a kill there: %2")
                                                                           : tr("You predicted: %1. Result: %2");
        if (right)
            m_result->setText(line(c.good, QStringLiteral("✓ ") + correct.arg(result)));
        else if (m_compared.isEmpty())
            m_result->setText(line(c.warn, tr("No prediction. Result: %1").arg(result)));
        else
            m_result->setText(
                line(c.bad, QStringLiteral("✗ ") + wrong.arg(answerText(m_lesson, m_question, m_compared), result)));
        QStringList killPoints;
        for (const QString &id : right ? QStringList() : correctPoints)
            killPoints << answerText(m_lesson, m_question, id);
        if (!killPoints.isEmpty()) {
            const QString text = killPoints.size() == 1 ? tr("Correct kill point: %1") : tr("Correct kill points: %1");
            // It comes first, because the explanation below is about the user's answer.
            m_result->setText(line(c.text, text.arg(killPoints.join(QStringLiteral("; ")))) + QStringLiteral("<br>") +
                              m_result->text());
        }
        if (made)
            why += answerTo(*made);
        // A correct answer needs no explanation here; it is also beside the text.
        for (const QString &paragraph : right || made ? QStringList() : explainFor(m_lesson, m_question, m_findings).paragraphs)
            why += QStringLiteral("<p>%1</p>").arg(paragraph.toHtmlEscaped());
    }
    m_why->setText(why);
    m_why->setVisible(!why.isEmpty());
    m_result->setAccessibleName(spokenResult() + u' ' + plainProse(why));
}

int QuestionBox::feedbackBottom() const
{
    return m_result->geometry().bottom();
}

QString QuestionBox::spokenResult() const
{
    return plainProse(m_text->text()) + u' ' + resultText();
}

QString QuestionBox::resultText() const
{
    return m_findings.isEmpty() ? QString() : plainProse(m_result->text());
}

} // namespace retrylab
