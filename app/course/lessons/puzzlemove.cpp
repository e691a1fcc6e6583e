#include "course/lessons/puzzlemove.h"

#include "support/base/enumnames.h"

#include <QStringList>

namespace retrylab {

template<>
inline constexpr auto enumNames<PuzzleMove::Kind> = nameTable<PuzzleMove::Kind>({
    {PuzzleMove::Kind::AddClient, u"client"},
    {PuzzleMove::Kind::AdvanceClock, u"clock"},
    {PuzzleMove::Kind::DeleteRecords, u"delete"},
    {PuzzleMove::Kind::Resend, u"resend"},
});

QString puzzleMovesText(const QList<PuzzleMove> &moves)
{
    QStringList words;
    for (const PuzzleMove &move : moves) {
        if (move.kind == PuzzleMove::Kind::Transition)
            words << scheduleText({move.choice});
        else
            words << enumNames<PuzzleMove::Kind>.of(move.kind);
    }
    return words.join(u' ');
}

std::optional<QList<PuzzleMove>> puzzleMovesFromText(const QString &text)
{
    QList<PuzzleMove> moves;
    for (const QString &word : text.split(u' ', Qt::SkipEmptyParts)) {
        if (const auto kind = enumNames<PuzzleMove::Kind>.from(word))
            moves.append({*kind});
        else if (const auto schedule = scheduleFromText(word))
            moves.append({PuzzleMove::Kind::Transition, schedule->constFirst()});
        else
            return std::nullopt;
    }
    return moves;
}

} // namespace retrylab
