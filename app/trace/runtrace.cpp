#include "trace/runtrace.h"

#include "support/i18n/contexts.h"

#include <QStringList>

#include <algorithm>

namespace retrylab {

namespace {

// The lupdate of Qt 6.8 does not find the context of these texts inside TraceRow::text().
QString lineText(int line)
{
    return TimelineText::tr("line %1").arg(line);
}

QString withActor(const QString &actor, const QString &text)
{
    return actor.isEmpty() ? text : TimelineText::tr("%1: %2").arg(actor, text);
}

} // namespace

QString TraceLane::shortTitle() const
{
    if (kind == Kind::Database)
        return QStringLiteral("DB");
    if (kind == Kind::Service)
        return title.section(u' ', 0, 0);
    QString number = title;
    number.removeIf([](QChar character) { return !character.isDigit(); });
    if (title.isEmpty() || title.front().script() == QChar::Script_Latin)
        return title.left(1).toUpper() + number;
    // A Korean syllable is no abbreviation.
    const QChar initial = kind == Kind::Client ? u'C' : u'W';
    return (kind == Kind::Relay ? u'R' : initial) + number;
}

QString TraceRow::summary() const
{
    return detail.isEmpty() ? caption : caption + QStringLiteral(", ") + detail;
}

QString TraceRow::text(qsizetype position) const
{
    QStringList parts{caption, detail, position >= provenAt ? proof : QString()};
    if (line > 0)
        parts.prepend(lineText(line));
    parts.removeAll(QString());
    const QString whole = withActor(actor, parts.join(QStringLiteral(", ")));
    return change.isEmpty() ? whole : whole + QStringLiteral(" → ") + change;
}

int RunTrace::columnOf(const TraceRow &row) const
{
    const bool goesToWorker = row.kind == TraceRow::Kind::Request && row.target >= 0;
    return lanes[goesToWorker ? row.target : row.lane].column;
}

int RunTrace::rowAt(qsizetype position) const
{
    const int row = int(std::ranges::lower_bound(rows, position, {}, &TraceRow::event) - rows.begin()) - 1;
    return row >= 0 && rows[row].kind == TraceRow::Kind::Others ? row - 1 : row;
}

int RunTrace::firstRowFrom(int event) const
{
    const auto found = std::ranges::find_if(rows, [event](const TraceRow &row) { return row.lastEvent >= event; });
    return event < 0 || found == rows.end() ? -1 : int(found - rows.begin());
}

int RunTrace::firstHighlightedRow() const
{
    const auto found = std::ranges::find_if(rows, [](const TraceRow &row) { return row.isHighlighted(); });
    return found == rows.end() ? -1 : int(found - rows.begin());
}

RunTrace RunTrace::proofOnly() const
{
    RunTrace excerpt{lanes, {}, requests, columns};
    qsizetype proofCount = 0;
    for (TraceRow row : rows) {
        const bool isCrash = row.kind == TraceRow::Kind::Kill || row.kind == TraceRow::Kind::PowerCut;
        if (!row.isHighlighted() && (!isCrash || excerpt.rows.isEmpty()))
            continue;
        row.bars.clear();
        excerpt.rows << row;
        proofCount = row.isHighlighted() ? excerpt.rows.size() : proofCount;
    }
    excerpt.rows.resize(proofCount);
    return excerpt;
}

QString RunTrace::text() const
{
    QStringList sentences;
    for (const TraceRow &row : rows)
        sentences << row.text(end) + u'.';
    return sentences.join(u' ');
}

} // namespace retrylab
