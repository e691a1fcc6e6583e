#include "views/questions/answerfield.h"

#include "course/progress/progress.h"
#include "views/questions/killpointpicker.h"
#include "views/questions/repairfield.h"
#include "widgets/fieldcolumn.h"
#include "widgets/plaincombo.h"

#include <QCheckBox>
#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMouseEvent>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalBlocker>
#include <QSpinBox>
#include <QVBoxLayout>

#include <algorithm>

namespace retrylab {

namespace {

constexpr int kNoNumber = -1;
constexpr int kTextLines = 4;

/// Accepts six digits but reserves room for three, so that a lesson and its run fit side by side in a large font.
class NumberBox : public QSpinBox
{
public:
    QSize sizeHint() const override { return narrowed(QSpinBox::sizeHint()); }
    QSize minimumSizeHint() const override { return narrowed(QSpinBox::minimumSizeHint()); }

private:
    QSize narrowed(QSize size) const { return size - QSize(fontMetrics().horizontalAdvance(QStringLiteral("999")), 0); }
};

/// The text of a box, which cannot wrap its own.
class BoxText : public QLabel
{
public:
    explicit BoxText(QCheckBox &box) : m_box(box)
    {
        setWordWrap(true);
        setTextFormat(Qt::PlainText);
    }

protected:
    void mousePressEvent(QMouseEvent *) override { m_box.click(); }

private:
    QCheckBox &m_box;
};

/// The values that a fact can have, where they are few.
QStringList valuesOf(FactKind kind, const LessonRun *run)
{
    QStringList values;
    if (kind == FactKind::Verdict) {
        for (const Verdict verdict : kAllVerdicts)
            values << verdictId(verdict);
        values.removeDuplicates();
        if (!run || std::ranges::all_of(run->then, &QString::isEmpty, &LessonRun::FollowUp::payload))
            values.removeOne(verdictId(Verdict::ReusedId));
    } else if (kind == FactKind::Reply) {
        for (int reply = 0; reply <= int(ReplyKind::Failed); ++reply)
            values << replyWord(ReplyKind(reply));
        values << QStringLiteral("none");
    } else if (kind == FactKind::YesNo) {
        values << QStringLiteral("yes") << QStringLiteral("no");
    }
    return values;
}

} // namespace

AnswerField::AnswerField(const Lesson &lesson, const Question &question, FieldColumn &column, QWidget *parent)
    : QWidget(parent), m_lesson(lesson), m_question(question), m_column(column)
{
    const bool isRow = question.kind == Question::Kind::Predict;
    auto *layout = new QBoxLayout(isRow ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom, this);
    layout->setContentsMargins(0, 0, 0, 0);
    setObjectName(QStringLiteral("answer-") + question.id);
    switch (question.kind) {
    case Question::Kind::Predict: {
        const FactKind kind = factKind(question.fact.fact).value_or(FactKind::Number);
        if (kind == FactKind::Counts || kind == FactKind::Number) {
            addNumber();
            if (kind == FactKind::Counts)
                addNumber();
        } else {
            addChoices(question.offer.isEmpty() ? valuesOf(kind, lesson.run(question.fact.run)) : question.offer);
        }
        layout->addStretch();
        break;
    }
    case Question::Kind::KillPoint:
        m_killPoint = new KillPointPicker(lesson.run(question.wanted.fact.run)->experiment.design);
        layout->addWidget(m_killPoint);
        connect(m_killPoint, &KillPointPicker::changed, this, &AnswerField::changed);
        break;
    case Question::Kind::Choose:
        for (int i = 0; i < question.runs.size(); ++i) {
            m_boxes << new QCheckBox;
            m_boxTexts << new BoxText(*m_boxes.last());
            auto *row = new QHBoxLayout;
            row->addWidget(m_boxes.last(), 0, Qt::AlignTop);
            row->addWidget(m_boxTexts.last(), 1);
            layout->addLayout(row);
            connect(m_boxes.last(), &QCheckBox::toggled, this, &AnswerField::changed);
        }
        break;
    case Question::Kind::Review: // It has a page of its own.
    case Question::Kind::Explain:
        m_text = new QPlainTextEdit;
        m_text->setTabChangesFocus(true);
        layout->addWidget(m_text);
        m_tooLong = new QLabel;
        m_tooLong->setObjectName(QStringLiteral("tooLong"));
        m_tooLong->setWordWrap(true);
        m_tooLong->hide();
        layout->addWidget(m_tooLong);
        connect(m_text, &QPlainTextEdit::textChanged, this, [this] {
            m_tooLong->setVisible(answer().size() > kMaxAnswerLength);
            Q_EMIT changed();
        });
        break;
    case Question::Kind::Break:
        m_lab = new QPushButton;
        m_lab->setObjectName(QStringLiteral("breakIt"));
        m_lab->setFont([](QFont font) {
            font.setBold(true);
            return font;
        }(font()));
        layout->addWidget(m_lab, 0, Qt::AlignLeft);
        connect(m_lab, &QPushButton::clicked, this, &AnswerField::playRequested);
        break;
    case Question::Kind::Mend:
        m_repair = new RepairField(lesson.run(question.wanted.fact.run)->experiment.design, question.task);
        layout->addWidget(m_repair);
        connect(m_repair, &RepairField::changed, this, &AnswerField::changed);
        break;
    }
    retranslate();
}

QSpinBox *AnswerField::addNumber()
{
    auto *title = new QLabel;
    auto *number = new NumberBox;
    number->setRange(kNoNumber, 999'999);
    number->setSpecialValueText(QStringLiteral("–"));
    number->setValue(kNoNumber);
    number->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    m_column.guard(number);
    number->findChild<QLineEdit *>()->installEventFilter(this);
    layout()->addWidget(title);
    layout()->addWidget(number);
    connect(number, &QSpinBox::valueChanged, this, &AnswerField::changed);
    m_titles << title;
    m_numbers << number;
    return number;
}

/// A click selects the dash that stands for no number: behind it, a digit would be refused.
bool AnswerField::eventFilter(QObject *watched, QEvent *event)
{
    auto *number = qobject_cast<QSpinBox *>(watched->parent());
    if (event->type() == QEvent::MouseButtonRelease && number && number->value() == kNoNumber)
        number->selectAll();
    return QWidget::eventFilter(watched, event);
}

void AnswerField::addChoices(const QStringList &values)
{
    auto *title = new QLabel;
    m_choice = new PlainCombo;
    m_choice->showWhole();
    m_choice->addItem(QStringLiteral("–"), QString());
    for (const QString &value : values)
        m_choice->addItem(value, value);
    m_column.guard(m_choice);
    title->setBuddy(m_choice); // On Linux Qt gives a list's choice for its name: what it is for is its label's.
    layout()->addWidget(title);
    layout()->addWidget(m_choice);
    connect(m_choice, &QComboBox::currentIndexChanged, this, &AnswerField::changed);
    m_titles << title;
}

QString AnswerField::answer() const
{
    if (m_text)
        return m_text->toPlainText().trimmed();
    if (m_repair)
        return m_repair->answer();
    if (m_killPoint)
        return m_killPoint->answer();
    if (m_choice)
        return m_choice->currentData().toString();
    QStringList parts;
    for (const QSpinBox *number : m_numbers) {
        if (number->value() == kNoNumber)
            return {};
        parts << QString::number(number->value());
    }
    for (qsizetype i = 0; i < m_boxes.size(); ++i) {
        if (m_boxes[i]->isChecked())
            parts << m_question.runs[i];
    }
    return parts.join(u',');
}

QString AnswerField::draft() const
{
    if (m_repair)
        return m_repair->draft();
    QStringList parts;
    for (const QSpinBox *number : m_numbers)
        parts << (number->value() == kNoNumber ? QString() : QString::number(number->value()));
    return parts.isEmpty() ? answer() : parts.join(u',');
}

void AnswerField::setAnswer(const QString &answer)
{
    const QSignalBlocker quiet(this);
    const QStringList parts = answer.split(u',');
    if (m_text)
        m_text->setPlainText(answer);
    else if (m_repair)
        m_repair->setAnswer(answer);
    else if (m_killPoint)
        m_killPoint->setAnswer(answer);
    else if (m_choice)
        choose(answer);
    for (qsizetype i = 0; i < m_numbers.size(); ++i)
        m_numbers[i]->setValue(parts.value(i).isEmpty() ? kNoNumber : parts[i].toInt());
    for (qsizetype i = 0; i < m_boxes.size(); ++i)
        m_boxes[i]->setChecked(parts.contains(m_question.runs[i]));
}

/// Also what is not offered any more: an earlier version of the lesson had it.
void AnswerField::choose(const QString &answer)
{
    if (m_choice->findData(answer) < 0 && isValue(*factKind(m_question.fact.fact), answer))
        m_choice->addItem(valueText(m_question.fact, answer, m_lesson.run(m_question.fact.run)), answer);
    m_choice->setCurrentIndex(std::max(0, m_choice->findData(answer)));
}

void AnswerField::markKillPoints(const QString &graded, const QStringList &correct)
{
    if (m_killPoint)
        m_killPoint->setFeedback(graded, correct);
}

void AnswerField::setAsked(const QString &question)
{
    m_asked = question;
    retranslate();
}

void AnswerField::takeFocus()
{
    for (QWidget *part : findChildren<QWidget *>(Qt::FindDirectChildrenOnly)) {
        if (part->focusPolicy() & Qt::TabFocus)
            return part->setFocus(Qt::TabFocusReason);
    }
}

void AnswerField::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::FontChange)
        retranslate();
    QWidget::changeEvent(event);
}

void AnswerField::retranslate()
{
    if (m_numbers.size() == 2) {
        m_titles[0]->setText(tr("jobs"));
        m_titles[1]->setText(tr("records"));
    } else if (!m_titles.isEmpty()) {
        m_titles[0]->setText(factText(m_question.fact));
    }
    const auto asked = [this](const QString &title) { return m_asked.isEmpty() ? title : m_asked + u' ' + title; };
    for (qsizetype i = 0; i < m_numbers.size(); ++i)
        m_numbers[i]->setAccessibleName(asked(m_titles[i]->text()));
    if (m_killPoint)
        m_killPoint->setQuestion(m_asked);
    if (m_repair)
        m_repair->setAsked(m_asked);
    if (m_lab) {
        m_lab->setText(tr("Break it"));
        m_lab->setAccessibleName(asked(m_lab->text()));
    }
    if (m_choice) {
        const QSignalBlocker quiet(m_choice);
        m_choice->setAccessibleName(asked(m_titles[0]->text()));
        m_titles[0]->setAccessibleName(m_choice->accessibleName());
        for (int i = 1; i < m_choice->count(); ++i) {
            const QString value = m_choice->itemData(i).toString();
            const LessonRun *run = m_lesson.run(m_question.fact.run);
            const QList<Verdict> verdicts = verdictsOfValue(value, run);
            const QString sign = verdicts.isEmpty() ? QString() : verdictSign(verdicts.constFirst()) + u' ';
            m_choice->setItemText(i, sign + valueText(m_question.fact, value, run));
        }
    }
    for (qsizetype i = 0; i < m_boxes.size(); ++i) {
        const QString title = m_lesson.choiceTitle(m_question, m_question.runs[i]);
        m_boxTexts[i]->setText(title);
        m_boxes[i]->setAccessibleName(asked(title));
    }
    if (m_text) {
        m_text->setAccessibleName(asked(tr("Your answer")));
        m_text->setPlaceholderText(tr("In your own words"));
        m_tooLong->setText(tr("⚠ Only the first %L1 characters are saved. Shorten your answer.").arg(kMaxAnswerLength));
        m_text->setFixedHeight(m_text->fontMetrics().lineSpacing() * kTextLines + 14);
    }
}

} // namespace retrylab
