#pragma once

#include "course/lessons/answerrecord.h"
#include "guarantees/guarantee.h"

#include <QWidget>

class QLabel;

namespace retrylab {

class LinkButton;
class SegmentedControl;

/// One column of a code review: a fault, the student's answer, and after marking a link to its run.
class FaultAnswer : public QWidget
{
    Q_OBJECT
public:
    struct Marking
    {
        AnswerRecord record;
        bool isPlaying = false;
    };

    explicit FaultAnswer(FaultClass fault);

    /// `answer` is empty while the question is open. Also updates the texts to the current language.
    void showAnswer(const QString &question, const QString &answer, const std::optional<Marking> &marking);
    void takeFocus();

Q_SIGNALS:
    void answered(const QString &answer);
    void playRequested();

private:
    FaultClass m_fault;
    QLabel *m_title, *m_subtitle, *m_mark;
    SegmentedControl *m_choice;
    LinkButton *m_play;
};

} // namespace retrylab
