#pragma once

#include "ui/pages/lab/consistency/runtruth.h"

namespace retrylab::consistency {

/// One checkable assertion in an English text of the window.
struct Assertion
{
    enum class Kind {
        Verdict,      ///< The subject has `ending`.
        Sign,         ///< The subject has one of `endings`.
        Each,         ///< Every request has `ending`; there are `number` of them.
        Share,        ///< `number` of `total` requests have `ending`.
        Copies,       ///< One request took effect `number` times.
        Rows,         ///< One request has `number` rows in the table `name`.
        CountsSoFar,  ///< The file has `number` jobs and `total` records.
        GaveUp,       ///< Clients gave up on `number` of `total` requests.
        RetryWasSafe, ///< A retry happened, and did no harm.
        NoCrash,      ///< No process was killed.
        Crash,        ///< One was.
        Because,      ///< `cause` did the harm.
        GridKills,    ///< In the grid, a kill is unsafe at `number` of `total` kill points.
        GridLevels,   ///< In the grid, a power cut is unsafe at exactly the levels in `name`.
        GridLikeKill, ///< In the grid, `name` is the lowest level from which on a power cut adds no harm to a kill.
        None,         ///< It sounds like a verdict, but is a general remark.
    };
    Kind kind = Kind::None;
    Ending ending = Ending::Once;
    Cause cause = Cause::Crash;
    QString name = {};
    int number = -1, total = -1; ///< -1 if the text does not say.
    QList<Ending> endings = {};
};

QList<Assertion> assertionsIn(const QString &text);
/// Whether a text uses the words of a verdict. The test fails if such a text has no assertion.
bool soundsLikeVerdict(const QString &text);
/// The assertions of a badge, a mark or a cell, which has only signs and words such as "×2 duplicate" or "lost, once".
QList<Assertion> assertionsInLabel(const QString &text);
/// The verdicts among them.
QSet<Ending> endingsIn(const QString &label);

/// Whether the text tells that the controls do not describe the run on the screen.
bool announcesPendingSettings(const QString &text);

} // namespace retrylab::consistency
