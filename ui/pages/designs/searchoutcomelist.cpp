#include "pages/designs/searchoutcomelist.h"

#include "widgets/theme.h"
#include "widgets/verdictpainting.h"

#include <QLocale>

#include <algorithm>

namespace retrylab {

SearchOutcomeList::SearchOutcomeList(QWidget *parent) : ShareList(parent) {}

void SearchOutcomeList::setSearchOutcomes(const QList<SearchOutcome> &endings)
{
    const std::optional<SearchOutcome> before = chosen() && currentRow() != defaultRow() ? std::optional(*chosen())
                                                                                         : std::nullopt;
    if (endings.size() != m_outcomes.size())
        setRows({}); // Prevents lookups of items while they are being removed.
    m_outcomes = endings;
    setRows(rows());
    const auto same = std::find_if(endings.begin(), endings.end(), [&](const SearchOutcome &one) {
        return before && one.by == before->by && one.attackKind == before->attackKind && one.verdict == before->verdict &&
               (!one.isAtKillPoint() || one.story.recording.experiment == before->story.recording.experiment);
    });
    setCurrentRow(same != endings.end() ? int(same - endings.begin()) : defaultRow());
}

int SearchOutcomeList::defaultRow() const
{
    auto told = std::ranges::find_if(m_outcomes, [](const SearchOutcome &one) { return one.isTold() && one.harmsEffect(); });
    if (told == m_outcomes.end())
        told = std::ranges::find_if(m_outcomes, &SearchOutcome::isTold);
    return told != m_outcomes.end() ? int(told - m_outcomes.begin()) : -1;
}

const SearchOutcome *SearchOutcomeList::chosen() const
{
    return currentRow() >= 0 && currentRow() < m_outcomes.size() ? &m_outcomes[currentRow()] : nullptr;
}

void SearchOutcomeList::setTitle(const QString &title)
{
    m_title = title;
    setAccessibleName(title);
}

QList<ShareList::Row> SearchOutcomeList::rows() const
{
    QList<Row> rows;
    for (const SearchOutcome &one : m_outcomes) {
        Row row;
        row.title = verdictWord(one.verdict);
        row.share = one.of > 0 ? one.count / one.of : 0;
        const auto tell = one.by == SearchOutcome::By::Orders   ? describeInterleavings
                          : one.by == SearchOutcome::By::Chance ? describeRandom
                                                                : describeAttack;
        tell(one, row);
        rows.append(row);
    }
    return rows;
}

void SearchOutcomeList::describeAttack(const SearchOutcome &one, Row &row)
{
    const QLocale locale;
    row.amount = tr("%n steps", nullptr, int(one.story.turns.size()));
    row.note = attackLabel({one.attackKind, one.verdict, one.count, one.story});
    row.mark = Row::Mark::Cross;
    QStringList lines{row.title, row.note};
    if (one.of > 0)
        lines << tr("Tests of this kind with this outcome: %1 of %2.")
                     .arg(locale.toString(one.count, 'f', 0), locale.toString(one.of, 'f', 0));
    row.toolTip = lines.join(u'\n');
    lines.insert(2, row.amount);
    row.spoken = lines.join(QStringLiteral(", "));
}

void SearchOutcomeList::describeInterleavings(const SearchOutcome &one, Row &row)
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

void SearchOutcomeList::describeRandom(const SearchOutcome &one, Row &row)
{
    row.amount = QLocale().toString(one.count, 'f', 0);
    if (!isBad(one.verdict)) {
        row.note = tookEffectOnce(one.verdict) ? tr("correct") : tr("no success was reported");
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

void SearchOutcomeList::paintSign(QPainter &painter, const Colors &colors, int row, const QPointF &at, qreal r) const
{
    paintVerdict(painter, m_outcomes[row].verdict, colors, at, r, font());
}

QColor SearchOutcomeList::inkOf(int row, const Colors &colors) const
{
    return m_outcomes[row].count > 0 ? verdictColors(m_outcomes[row].verdict, colors).first : colors.line;
}

} // namespace retrylab
