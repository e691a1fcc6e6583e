#include "pages/classroom/reviewpane.h"

#include "pages/classroom/reviewconflictbar.h"
#include "pages/classroom/submissionview.h"

#include <QDoubleSpinBox>
#include <QEvent>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>

#include <utility>

namespace retrylab {

namespace {

double scoreStepOf(const GradeRecord &record)
{
    if (const qsizetype rules = record.assignment->rules.size(); rules > 0)
        return 1 / double(rules);
    return record.maxScore() > 1 ? 1 : 0.25;
}

} // namespace

ReviewPane::ReviewPane()
    : m_submission(new SubmissionView), m_conflict(new ReviewConflictBar), m_fields(new QWidget), m_scoreLabel(new QLabel),
      m_maximum(new QLabel), m_commentLabel(new QLabel), m_score(new QDoubleSpinBox), m_comment(new QPlainTextEdit),
      m_confirm(new QPushButton), m_reset(new QPushButton), m_next(new QPushButton)
{
    m_score->setObjectName(QStringLiteral("gradeScore"));
    m_comment->setObjectName(QStringLiteral("gradeComment"));
    m_confirm->setObjectName(QStringLiteral("confirmScore"));
    m_reset->setObjectName(QStringLiteral("resetScore"));
    m_next->setObjectName(QStringLiteral("nextToReview"));
    m_comment->setTabChangesFocus(true);
    m_comment->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored); // The two rows of buttons set its height.
    createLayout();
    m_score->installEventFilter(this);
    m_comment->installEventFilter(this);
    // Text that is not a number yet does not change the value.
    connect(m_score->findChild<QLineEdit *>(), &QLineEdit::textEdited, this, [this] { noteTyping(m_score); });
    connect(m_score, &QDoubleSpinBox::valueChanged, this, [this](double score) { emitEdit(score); });
    connect(m_comment, &QPlainTextEdit::textChanged, this, [this] {
        noteTyping(m_comment);
        emitEdit(m_shown.score);
    });
    connect(m_confirm, &QPushButton::clicked, this, [this] {
        emitEdit(m_score->value());
        Q_EMIT nextRequested();
    });
    connect(m_reset, &QPushButton::clicked, this, [this] {
        endTyping();
        emitEdit(std::nullopt);
        showEdit();
        focusScore();
    });
    connect(m_next, &QPushButton::clicked, this, &ReviewPane::nextRequested);
    connect(m_conflict, &ReviewConflictBar::resolved, this, [this](bool usesOther) {
        endTyping();
        Q_EMIT conflictResolved(usesOther);
        focusScore();
    });
    retranslate();
}

void ReviewPane::createLayout()
{
    auto *fields = new QGridLayout(m_fields);
    fields->setContentsMargins({});
    fields->addWidget(m_scoreLabel, 0, 0);
    fields->addWidget(m_score, 0, 1);
    fields->addWidget(m_maximum, 0, 2);
    fields->addWidget(m_reset, 1, 0, 1, 3);
    fields->addWidget(m_commentLabel, 0, 3);
    fields->addWidget(m_comment, 0, 4, 2, 1);
    fields->addWidget(m_confirm, 0, 5);
    fields->addWidget(m_next, 1, 5);
    fields->setColumnStretch(4, 1);
    m_scoreLabel->setBuddy(m_score);
    m_commentLabel->setBuddy(m_comment);
    m_commentLabel->setIndent(fontMetrics().height());
    for (QPushButton *button : {m_confirm, m_reset, m_next})
        button->setAutoDefault(false);
    QSizePolicy policy = m_reset->sizePolicy();
    policy.setRetainSizeWhenHidden(true);
    m_reset->setSizePolicy(policy);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_submission, 1);
    layout->addWidget(m_conflict);
    layout->addWidget(m_fields);
    setTabOrder(m_score, m_comment);
    setTabOrder(m_comment, m_confirm);
    setTabOrder(m_confirm, m_next);
    setTabOrder(m_next, m_reset);
}

void ReviewPane::setRow(const std::optional<ClassGrades::Row> &row, const std::shared_ptr<const Grade> &grade)
{
    if (const QString key = row ? row->key : QString(); std::exchange(m_rowKey, key) != key)
        m_typingIn = nullptr;
    m_record = row ? row->record() : std::nullopt;
    m_submission->setRow(row, grade);
    m_fields->setVisible(m_record.has_value());
    m_conflict->setConflict(row && m_record && m_record->hasConflictingEdit ? std::optional(row->review.conflicts.constFirst())
                                                                            : std::nullopt);
    showEdit();
    updateButtons();
}

void ReviewPane::showEdit()
{
    const QSignalBlocker scoreBlocker(m_score), commentBlocker(m_comment);
    const GradeRecord record = m_record.value_or(GradeRecord());
    if (m_typingIn != m_score) { // Each of these setters reformats the text.
        m_shown.score = record.edit.score;
        m_score->setMaximum(record.maxScore());
        m_score->setSingleStep(scoreStepOf(record));
        m_score->setValue(record.score());
    }
    m_maximum->setText(QStringLiteral("/ %1").arg(record.maxScore()));
    if (m_typingIn != m_comment) {
        m_shown.comment = record.edit.comment;
        if (m_comment->toPlainText() != record.edit.comment)
            m_comment->setPlainText(record.edit.comment);
    }
}

void ReviewPane::setHasNext(bool hasNext)
{
    m_hasNext = hasNext;
    updateButtons();
}

void ReviewPane::focusScore()
{
    m_score->setFocus();
    m_score->selectAll();
}

void ReviewPane::noteTyping(const QWidget *field)
{
    if (field->hasFocus())
        m_typingIn = field;
}

void ReviewPane::endTyping()
{
    if (std::exchange(m_typingIn, nullptr))
        showEdit();
}

void ReviewPane::emitEdit(std::optional<double> score)
{
    if (!m_record)
        return;
    const TeacherEdit edit{score, m_comment->toPlainText()};
    m_record->edit = edit;
    m_submission->showScore(*m_record);
    Q_EMIT edited(std::exchange(m_shown, edit), edit);
    updateButtons();
}

void ReviewPane::updateButtons()
{
    m_reset->setVisible(m_record && m_record->edit.score);
    m_confirm->setText(m_hasNext ? tr("Confirm score and go to next") : tr("Confirm score"));
    m_confirm->setEnabled(m_record && !m_record->hasConflictingEdit &&
                          (m_record->status() != Grade::Status::Graded || m_record->edit.score));
    m_next->setEnabled(m_hasNext);
}

void ReviewPane::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

bool ReviewPane::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::FocusOut && watched == m_typingIn)
        endTyping();
    return QWidget::eventFilter(watched, event);
}

void ReviewPane::retranslate()
{
    m_scoreLabel->setText(tr("Score"));
    m_commentLabel->setText(tr("Comment"));
    m_comment->setPlaceholderText(tr("Appears on the student’s feedback page. Saved as you type."));
    m_confirm->setToolTip(tr("Mark this score as reviewed, so that it goes into the gradebook"));
    m_reset->setText(tr("Undo my score"));
    m_next->setText(tr("Next to review"));
    updateButtons();
}

} // namespace retrylab
