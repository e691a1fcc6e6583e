#include "pages/reviews/faultanswer.h"

#include "course/lessons/reviews.h"
#include "guarantees/guaranteetext.h"
#include "support/i18n/contexts.h"
#include "widgets/segmentedcontrol.h"
#include "widgets/textwidgets.h"

#include <QVBoxLayout>

namespace retrylab {

FaultAnswer::FaultAnswer(FaultClass fault)
    : m_fault(fault), m_title(new SectionTitle), m_subtitle(new NoteLabel), m_mark(new QLabel),
      m_choice(new SegmentedControl("reviewChoice", 2)), m_play(new LinkButton("playFault"))
{
    setObjectName(faultClassId(fault));
    m_mark->setObjectName(QStringLiteral("reviewMark"));
    m_play->setCheckable(true);
    auto *result = new QHBoxLayout;
    result->addWidget(m_mark, 1);
    result->addWidget(m_play);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(2);
    layout->addWidget(m_title);
    layout->addWidget(m_subtitle);
    layout->addWidget(m_choice);
    layout->addLayout(result);
    connect(m_choice, &SegmentedControl::picked, this,
            [this](int index) { Q_EMIT answered(index == 0 ? kReviewSurvives : kReviewFails); });
    connect(m_play, &QToolButton::clicked, this, &FaultAnswer::playRequested);
}

void FaultAnswer::showAnswer(const QString &question, const QString &answer, const std::optional<Marking> &marking)
{
    m_title->setText(faultClassTitle(m_fault));
    m_subtitle->setText(faultClassSubtitle(m_fault == FaultClass::PowerCut ? FaultClass::Kill : m_fault, {}));
    setToolTip(question);
    m_choice->setAccessibleName(question);
    m_choice->setSegment(0, LessonText::tr("survives"), question);
    m_choice->setSegment(1, LessonText::tr("fails"), question);
    m_choice->setCurrent(answer.isEmpty() ? -1 : int(answer != kReviewSurvives));
    m_choice->setEnabled(!marking);
    m_mark->setVisible(marking.has_value());
    m_play->setVisible(marking.has_value());
    if (!marking)
        return;
    const bool isRight = marking->record.right;
    const bool isOnlyPlaceWrong = answer != kReviewSurvives && marking->record.found != kReviewSurvives;
    QPalette ink;
    ink.setColor(m_mark->foregroundRole(), isRight ? colorsOf(palette()).good : colorsOf(palette()).bad);
    m_mark->setPalette(ink);
    const QString wrong = isOnlyPlaceWrong ? tr("✗ Wrong place") : tr("✗ Wrong");
    m_mark->setText(isRight ? tr("✓ Correct") : wrong);
    m_play->setText(tr("Play"));
    m_play->setAccessibleName(QStringLiteral("%1: %2. %3").arg(m_title->text(), m_mark->text(), m_play->text()));
    m_play->setChecked(marking->isPlaying);
}

void FaultAnswer::takeFocus()
{
    m_choice->segment(0)->setFocus();
}

} // namespace retrylab
