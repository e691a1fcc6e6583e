#include "views/timeline/scoreboard.h"

#include "narration/scoretext.h"
#include "support/i18n/contexts.h"
#include "views/timeline/requestlabels.h"

#include <QLocale>

#include <algorithm>

namespace retrylab {

namespace {

constexpr qreal kMinTitleShare = 0.33; ///< Of the first column.

/// Fsyncs matter once the power has been cut, and retries when runs differ in how their clients retry.
bool isScoreColumnShown(const QString &key, const QList<ScoreRow> &rows)
{
    if (key == u"fsyncs")
        return std::ranges::any_of(rows, [](const ScoreRow &row) { return row.score.hasLostPower; });
    if (key != u"retries")
        return true;
    return std::ranges::any_of(rows, [](const ScoreRow &row) {
        return row.experiment.policy.jitter > 0 || (row.score.retries > row.score.kills && !row.score.hasLostPower);
    });
}

/// Where space is short, the titles of the designs are shortened, or left out if they are all equal.
QStringList scoreLabels(const QList<ScoreRow> &rows, const SceneFont &font, qreal width)
{
    const QString separator = QStringLiteral(" · ");
    qreal settingsWidth = 0;
    for (const ScoreRow &row : rows)
        settingsWidth = std::max(settingsWidth, font.width(separator + distinguishingSettings(row, rows)));
    const qreal room = std::max(width - settingsWidth, width * kMinTitleShare);
    const auto titleOf = [](const ScoreRow &row) { return inOneLine(row.experiment.design.title()); };
    QStringList labels;
    for (const ScoreRow &row : rows) {
        const QString title = titleOf(row);
        QString name = font.elided(title, room, Qt::ElideRight);
        const auto hasSameTitle = [&](const ScoreRow &other) { return titleOf(other) == title; };
        const auto looksTheSame = [&](const ScoreRow &other) {
            return !hasSameTitle(other) && font.elided(titleOf(other), room, Qt::ElideRight) == name;
        };
        if (std::ranges::any_of(rows, looksTheSame))
            name = font.elided(title, room, Qt::ElideLeft);
        const bool isOmitted = name != title && std::ranges::all_of(rows, hasSameTitle);
        labels << font.elided((isOmitted ? QString() : name + separator) + distinguishingSettings(row, rows), width,
                              Qt::ElideRight);
    }
    return labels;
}

} // namespace

void addScoreboard(Scene &scene, const QRectF &area, const QList<ScoreRow> &rows, const SceneFont &font)
{
    const qreal em = font.em(), pitch = em * scoreboardPitch;
    const auto centreOf = [&](qsizetype row) { return area.top() + pitch * (qreal(row) + 1.5); };
    const auto rectOf = [&](qsizetype row) { return QRectF(area.left(), centreOf(row) - pitch / 2, area.width(), pitch); };
    const TrafficScore &current = rows.constLast().score;
    const Tone tone = current.requests == 0 ? Tone::Faint : requestTone(Judgement(current.verdict));
    scene.shapes << SceneShape{SceneShape::Kind::Frame, tone == Tone::Dim ? Tone::Faint : tone, rectOf(rows.size() - 1)};

    QList<QList<ScoreColumn>> cells;
    for (const ScoreRow &row : rows)
        cells << scoreColumns(row.score);
    qreal right = area.right() - em * 0.3;
    for (qsizetype column = cells.constFirst().size() - 1; column >= 0; --column) {
        const ScoreColumn &header = cells.constFirst()[column];
        if (!isScoreColumnShown(header.key, rows))
            continue;
        qreal width = font.width(header.title);
        scene.shapes << font.label(header.title, Tone::Dim, right - width, centreOf(-1));
        for (qsizetype row = 0; row < rows.size(); ++row) {
            const ScoreColumn &cell = std::as_const(cells)[row][column];
            const Tone ink = !cell.verdict ? Tone::Plain : cell.value == 0 ? Tone::Dim : requestTone(Judgement(*cell.verdict));
            const QString text = QLocale().toString(cell.value);
            scene.shapes << font.label(text, ink, right - font.width(text, ink), centreOf(row));
            width = std::max(width, font.width(text, ink));
        }
        right -= width + em * 0.6;
    }
    const qreal left = area.left() + em * 0.3;
    const QStringList labels = scoreLabels(rows, font, right - left);
    scene.shapes << font.label(TimelineText::tr("settings"), Tone::Dim, left, centreOf(-1));
    for (qsizetype row = 0; row < rows.size(); ++row) {
        scene.shapes << font.label(labels[row], Tone::Plain, left, centreOf(row));
        scene.shapes << SceneShape{
            .kind = SceneShape::Kind::Area, .rect = rectOf(row), .toolTip = describeScore(rows[row], rows)};
    }
}

QString describeScore(const ScoreRow &row, const QList<ScoreRow> &all)
{
    QStringList counts;
    for (const ScoreColumn &column : scoreColumns(row.score))
        counts << TimelineText::tr("%1: %2").arg(column.title).arg(column.value);
    return row.experiment.design.title() + QStringLiteral(", ") + distinguishingSettings(row, all) + u'\n' +
           counts.join(QStringLiteral(", "));
}

} // namespace retrylab
