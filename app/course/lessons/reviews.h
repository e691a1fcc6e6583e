#pragma once

#include "course/lessons/lesson.h"
#include "export/codegen/servercode.h"

// A code review shows an unnamed handler, and asks which of the five faults it survives. It is a lesson with one run, which has
// the handler, and one question for each FaultClass, so that its answers are stored, handed in and collected like any others.
namespace retrylab {

/// The answers to a review's question. For a kill that does harm, the answer is the ID of a kill point instead of kReviewFails,
/// and the result lists every harmful one, separated by commas.
inline const QString kReviewSurvives = QStringLiteral("survives"), kReviewFails = QStringLiteral("fails");

/// "review-1", "review-2" and so on, each with another handler. Stored answers rely on their order.
const QList<Lesson> &reviewLessons();
const Experiment &reviewedExperiment(const Lesson &review);

/// The handler in Python, with its schema, pragmas and helpers, and without comments.
QList<CodeLine> reviewedCode(const Lesson &review);
/// The ID of the kill point that has the same outcome as a kill just before this line. Empty outside the handler and the relay.
QString killPointBeforeLine(const Design &design, const QList<CodeLine> &code, qsizetype line);
/// What the code does not say about clients, retention and services. Markdown, in the current language.
QString reviewAssumptions(const Lesson &review);
/// An answer or a result, in the current language.
QString reviewAnswerText(const Lesson &review, const QString &answer);

} // namespace retrylab
