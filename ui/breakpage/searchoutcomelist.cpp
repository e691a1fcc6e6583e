#include "breakpage/searchoutcomelist.h"

#include "widgets/theme.h"
#include "widgets/verdictpainting.h"

#include <QLocale>

#include <algorithm>

namespace retrylab {

EndingList::EndingList(QWidget *parent) : ShareList(parent) {}

void EndingList::setEndings(const QList<Ending> &endings)
{
    const std::optional<Ending> before = chosen() && currentRow() != usualRow() ? std::optional(*chosen()) : std::nullopt;
    if (endings.size() != m_endings.size())
        setRows({}); // While items go, nobody is to look for them.
    m_endings = endings;
    setRows(rows());
    const auto same = std::find_if(endings.begin(), endings.end(), [&](const Ending &one) {
        return before && one.by == before->by && one.verdict == before->verdict &&
               (one.by != Ending::By::Kill || one.story.recording.experiment == before->story.recording.experiment);
    });
    setCurrentRow(same != endings.end() ? int(same - endings.begin()) : usualRow());
}

int EndingList::usualRow() const
{
    const auto told = std::find_if(m_endings.begin(), m_endings.end(), [](const Ending &one) { return one.isTold(); });
    return told != m_endings.end() ? int(told - m_endings.begin()) : -1;
}

const Ending *EndingList::chosen() const
{
    return currentRow() >= 0 && currentRow() < m_endings.size() ? &m_endings[currentRow()] : nullptr;
}

void EndingList::setTitle(const QString &title)
{
    m_title = title;
    setAccessibleName(title);
}

QList<ShareList::Row> EndingList::rows() const
{
    QList<Row> rows;
    for (const Ending &one : m_endings) {
        Row row;
        row.title = verdictWord(one.verdict);
        row.share = one.of > 0 ? one.count / one.of : 0;
        const auto tell = one.by == Ending::By::Orders ? tellOrders : one.by == Ending::By::Chance ? tellChance : tellAttack;
        tell(one, row);
        rows.append(row);
    }
    return rows;
}

void EndingList::tellAttack(const Ending &one, Row &row)
{
    const QLocale locale;
    row.amount = tr("%n turns", nullptr, int(one.story.turns.size()));
    row.note = attackLabel({AttackKind(one.by), one.verdict, one.count, one.story});
    row.mark = Row::Mark::Cross;
    QStringList lines{row.title, row.note};
    if (one.of > 0)
        lines << tr("Tests of this kind with this outcome: %1 of %2.")
                     .arg(locale.toString(one.count, 'f', 0), locale.toString(one.of, 'f', 0));
    row.toolTip = lines.join(u'\n');
    lines.insert(2, row.amount);
    row.spoken = lines.join(QStringLiteral(", "));
}

void EndingList::tellOrders(const Ending &one, Row &row)
{
    QStringList left;
    for (const Counts &counts : one.left)
        left << QStringLiteral("%1 · %2").arg(counts.jobs).arg(counts.records);
    row.extra = left.join(QStringLiteral(", "));
    row.amount = QLocale().toString(one.count, 'f', 0);
    QStringList notes;
    if (one.deadlock)
        notes << tr("deadlock");
    if (one.busy)
        notes << tr("a client received BUSY");
    row.mark = notes.isEmpty() ? Row::Mark::Tick : Row::Mark::Cross;
    row.note = notes.isEmpty() ? tr("no deadlock, no BUSY reply") : notes.join(QStringLiteral(" · "));
    QStringList lines{row.title, tr("jobs · records: %1").arg(row.extra), row.note, tr("interleavings: %1").arg(row.amount)};
    row.spoken = lines.join(QStringLiteral(", "));
    lines << tr(
        "Number of interleavings with this outcome. This is not a probability: a real scheduler may choose any interleaving.");
    row.toolTip = lines.join(u'\n');
}

void EndingList::tellChance(const Ending &one, Row &row)
{
    row.amount = QLocale().toString(one.count, 'f', 0);
    if (!isBad(one.verdict)) {
        row.note = one.verdict == Verdict::Once ? tr("correct") : tr("no success was reported");
    } else if (one.of > 0) {
        row.mark = one.count > 0 ? Row::Mark::Cross : Row::Mark::Tick;
        row.note = one.afterKills == 0 ? tr("occurs without a kill")
                   : one.afterKills    ? tr("first seen after kill %1").arg(QLocale().toString(*one.afterKills))
                   : one.count > 0     ? tr("design flaw")
                                       : tr("not seen so far");
    }
    row.spoken = QStringList{row.title, row.amount, row.note}.join(QStringLiteral(", "));
    row.toolTip = row.spoken;
}

void EndingList::paintSign(QPainter &painter, const Colors &colors, int row, const QPointF &at, qreal r) const
{
    paintVerdict(painter, m_endings[row].verdict, colors, at, r, font());
}

QColor EndingList::inkOf(int row, const Colors &colors) const
{
    return m_endings[row].count > 0 ? verdictColors(m_endings[row].verdict, colors).first : colors.line;
}

} // namespace retrylab
