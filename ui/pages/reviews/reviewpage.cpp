#include "pages/reviews/reviewpage.h"

#include "course/lessons/course.h"
#include "course/lessons/markdown.h"
#include "course/lessons/reviews.h"
#include "guarantees/guaranteetext.h"
#include "pages/reviews/faultanswer.h"
#include "pages/reviews/reviewcode.h"
#include "pages/reviews/reviewplayer.h"
#include "support/i18n/language.h"
#include "views/questions/questionbox.h"
#include "widgets/card.h"
#include "widgets/scaledfont.h"
#include "widgets/screenreader.h"
#include "widgets/style.h"
#include "widgets/textwidgets.h"

#include <QPushButton>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

/// The heights, in lines of text, from which these are shown together with a run.
constexpr int kLinesForAssumptions = 40, kLinesForReviewTables = 54;

bool isFurtherReview(const Lesson &review)
{
    return builtInCourse().furtherReviews().contains(review.id);
}

} // namespace

ReviewPage::ReviewPage(const QString &workerProgram, ProgressStore &store)
    : m_store(store), m_source(workerProgram), m_title(new QLabel), m_assumptions(proseLabel()), m_status(new QLabel),
      m_showList(new LinkButton("closeReviewRun")), m_code(new ReviewCode), m_player(new ReviewPlayer),
      m_another(new QPushButton), m_skip(new QPushButton), m_primary(new QPushButton)
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    setFocusProxy(m_assumptions);
    m_title->setObjectName(QStringLiteral("reviewTitle"));
    m_assumptions->setObjectName(QStringLiteral("reviewAssumptions"));
    m_assumptions->setFocusPolicy(Qt::TabFocus); // For screen readers.
    m_status->setObjectName(QStringLiteral("reviewStatus"));
    m_status->setWordWrap(true);
    m_another->setObjectName(QStringLiteral("anotherReview"));
    m_skip->setObjectName(QStringLiteral("skipReview"));
    m_primary->setObjectName(QStringLiteral("reviewPrimary"));
    m_primary->setProperty(kPrimaryProperty, true);

    QVBoxLayout *layout = makePageLayout(*this);
    layout->setContentsMargins(kPageMargin, kPageSpacing, kPageMargin, kPageSpacing);
    const auto addRow = [layout](int stretch) {
        auto *row = new QHBoxLayout;
        row->setSpacing(kPageMargin);
        layout->addLayout(row, stretch);
        return row;
    };
    QHBoxLayout *head = addRow(0);
    head->addWidget(m_title, 1);
    head->addWidget(m_showList);
    layout->addWidget(m_assumptions);
    QHBoxLayout *body = addRow(1);
    body->addWidget(m_code, 1);
    body->addWidget(m_player, 1);
    QHBoxLayout *faults = addRow(0);
    for (const FaultClass fault : kFaultClasses) {
        FaultAnswer *column = m_answers.emplaceBack(new FaultAnswer(fault));
        faults->addWidget(column, 1);
        connect(column, &FaultAnswer::answered, this, [this, fault](const QString &answer) { enter(fault, answer); });
        connect(column, &FaultAnswer::playRequested, this, [this, fault] { setPlay(Play{fault}); });
    }
    QHBoxLayout *foot = addRow(0);
    foot->addWidget(m_status, 1);
    for (QPushButton *button : {m_another, m_skip, m_primary}) {
        button->setAutoDefault(true); // Enter presses it while it has the focus.
        foot->addWidget(button);
    }

    connect(m_code, &ReviewCode::killPointPicked, this, &ReviewPage::pickKillPoint);
    connect(m_player, &ReviewPlayer::moved, m_code, &ReviewCode::markMoment);
    connect(m_showList, &QToolButton::clicked, this, [this] { setPlay({}); });
    connect(m_another, &QPushButton::clicked, this, &ReviewPage::anotherRequested);
    connect(m_skip, &QPushButton::clicked, this, &ReviewPage::nextRequested);
    connect(m_primary, &QPushButton::clicked, this, &ReviewPage::proceed);
    connect(&m_source, &ReviewSource::found, this, [this] { m_awaitsKey ? markAnswers() : setPlay(m_play); });
}

void ReviewPage::setReview(std::shared_ptr<const Lesson> review)
{
    m_review = std::move(review);
    m_awaitsKey = false;
    m_source.setHandler(reviewedExperiment(*m_review));
    m_code->setReview(*m_review);
    setPlay({});
}

const QWidget *ReviewPage::player() const
{
    return m_player;
}

void ReviewPage::leave()
{
    m_awaitsKey = false;
    setPlay({});
    hide();
}

QString ReviewPage::answerTo(FaultClass fault) const
{
    const auto record = recordOf(fault);
    return record ? record->answer : m_store.progress().drafts.value(m_review->id).value(faultClassId(fault)).text;
}

std::optional<AnswerRecord> ReviewPage::recordOf(FaultClass fault) const
{
    const auto records = m_store.progress().lessons.value(m_review->id);
    return records.contains(faultClassId(fault)) ? std::optional(records[faultClassId(fault)]) : std::nullopt;
}

bool ReviewPage::lacksKillPoint() const
{
    return answerTo(FaultClass::Kill) == kReviewFails;
}

void ReviewPage::enter(FaultClass fault, const QString &answer)
{
    m_store.enter(m_review->id, m_review->questions[qsizetype(fault)], {answer, 0, QDateTime::currentDateTimeUtc()});
    m_awaitsKey = false;
    refresh();
}

/// Before the student has said that a kill does harm, a click only moves the caret.
void ReviewPage::pickKillPoint(const QString &id)
{
    const QString answer = answerTo(FaultClass::Kill);
    if (isMarked())
        setPlay(Play{FaultClass::Kill, id});
    else if (!answer.isEmpty() && answer != kReviewSurvives)
        enter(FaultClass::Kill, id);
}

/// If a question is open, focuses it and returns true.
bool ReviewPage::asksFirst()
{
    const auto open = std::ranges::find_if(kFaultClasses, [this](FaultClass fault) { return answerTo(fault).isEmpty(); });
    if (lacksKillPoint())
        m_code->setFocus();
    else if (open != kFaultClasses.end())
        m_answers[qsizetype(*open)]->takeFocus();
    return lacksKillPoint() || open != kFaultClasses.end();
}

void ReviewPage::proceed()
{
    if (isMarked() && isFurtherReview(*m_review))
        Q_EMIT anotherRequested();
    else if (isMarked())
        Q_EMIT nextRequested();
    else if (!asksFirst())
        markAnswers();
}

/// Plays the first failure that the student has missed, or else the first fault with a wrong answer.
void ReviewPage::markAnswers()
{
    m_awaitsKey = !m_source.key();
    if (m_awaitsKey)
        return refresh();
    QMap<QString, AnswerRecord> records;
    QList<FaultClass> missed, falseAlarms;
    for (const FaultClass fault : kFaultClasses) {
        const AnswerRecord record = records[faultClassId(fault)] = m_source.key()->mark(fault, answerTo(fault));
        if (!record.right)
            (record.found == kReviewSurvives ? falseAlarms : missed) << fault;
    }
    // One edit, so that a crash saves all five or none.
    const auto note = [id = m_review->id, records](Progress &saved) {
        for (const auto &[question, record] : records.asKeyValueRange())
            saved.note(id, question, record);
    };
    m_store.edit({note, {}, false});
    const QList<FaultClass> wrong = missed + falseAlarms;
    setPlay(wrong.isEmpty() ? std::nullopt : std::optional(Play{wrong.constFirst()}));
    Q_EMIT marked();
}

/// Without the key, it starts when that has been found.
void ReviewPage::setPlay(const std::optional<Play> &play)
{
    m_play = play;
    const std::optional<ReviewKey> &key = m_source.key();
    const bool isPlaying = m_play && key;
    if (!isPlaying)
        m_player->hide();
    Q_EMIT widened(isPlaying); // While the player is hidden, so that the window never needs room for it and the list.
    m_showList->setVisible(isPlaying);
    m_player->setVisible(isPlaying);
    refresh();
    if (isPlaying)
        m_player->play(key->runs.value(m_play->killPoint, key->runFor(m_play->fault, answerTo(m_play->fault))));
}

void ReviewPage::showCaption()
{
    const FaultClass fault = m_play->fault;
    const Guarantee &cell = m_source.key()->guarantees.under(fault);
    const QString bounds = guaranteeBounds(cell, fault);
    QString caption = guaranteeSummary(cell, fault, GuaranteeSettings::of(reviewedExperiment(*m_review)));
    if (const auto picked = m_source.key()->runs.constFind(m_play->killPoint); picked != m_source.key()->runs.cend())
        caption = tr("Killed %1").arg(killLabel(picked->experiment));
    else if (cell.failure && fault == FaultClass::Kill)
        caption = QStringLiteral("%1: %2.").arg(faultClassTitle(fault), reviewAnswerText(*m_review, recordOf(fault)->found));
    else if (cell.failure)
        caption += u' ' + bounds;
    m_player->setCaption(caption, bounds);
}

QString ReviewPage::statusText() const
{
    if (m_awaitsKey || (m_play && !m_source.key()))
        return tr("Running the faults…");
    if (isMarked())
        return tr("%1 of 5 correct. Click a line to play a kill before it.").arg(m_store.progress().right(*m_review));
    if (lacksKillPoint())
        return tr("Where does a kill do harm? Click the first line that would not run.");
    const QString kill = answerTo(FaultClass::Kill);
    if (!kill.isEmpty() && kill != kReviewSurvives)
        return tr("Your answer: %1").arg(reviewAnswerText(*m_review, kill));
    const bool isOpen = std::ranges::any_of(kFaultClasses, [this](FaultClass fault) { return answerTo(fault).isEmpty(); });
    return isOpen ? tr("Choose an answer for each of the five faults.") : QString();
}

void ReviewPage::refresh()
{
    if (!m_review)
        return;
    if (m_play && !isMarked()) // The progress has been reset.
        return setPlay({});
    const Prose &prose = m_review->proseIn(Language::current());
    QFont large = scaledFont(font(), 1.5);
    large.setBold(true);
    m_title->setFont(large);
    m_title->setText(prose.title);
    m_assumptions->setText(toHtml(reviewAssumptions(*m_review)));
    m_assumptions->setAccessibleName(prose.title + QStringLiteral(". ") + plainProse(m_assumptions->text()));
    m_code->setAccessibleName(prose.title);
    for (const FaultClass fault : kFaultClasses) {
        std::optional<FaultAnswer::Marking> marking;
        if (const auto record = recordOf(fault))
            marking = {*record, m_play && m_play->fault == fault};
        const QString question = prose.questions.value(faultClassId(fault)).text.trimmed();
        m_answers[qsizetype(fault)]->showAnswer(question, answerTo(fault), marking);
    }
    if (m_player->isHidden())
        m_code->markKillPoint(answerTo(FaultClass::Kill));
    else
        showCaption();
    m_status->setText(statusText());
    speak(*m_status, m_status->text());
    m_showList->setText(tr("Close the run"));
    m_another->setText(tr("Another one"));
    m_another->setVisible(isMarked() && m_review->id == builtInCourse().coreItems().constLast().id);
    m_skip->setText(tr("Skip"));
    m_skip->setVisible(!isMarked());
    const QString onward = isFurtherReview(*m_review) ? m_another->text() : tr("Next");
    m_primary->setText(isMarked() ? onward : tr("Check my answers"));
    fitHeight();
}

void ReviewPage::fitHeight()
{
    const int lines = height() / fontMetrics().height();
    m_player->setShowsTables(lines >= kLinesForReviewTables);
    m_assumptions->setVisible(lines >= kLinesForAssumptions || m_player->isHidden());
}

void ReviewPage::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange)
        refresh();
    QWidget::changeEvent(event);
}

void ReviewPage::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    fitHeight();
}

void ReviewPage::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    m_source.setActive(true);
}

void ReviewPage::hideEvent(QHideEvent *event)
{
    m_source.setActive(false);
    QWidget::hideEvent(event);
}

} // namespace retrylab
