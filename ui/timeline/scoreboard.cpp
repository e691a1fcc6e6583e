#include "timeline/scoreboard.h"

#include "i18n/contexts.h"
#include "narration/scoretext.h"
#include "timeline/requestlabels.h"

#include <QLocale>

#include <algorithm>

namespace retrylab {

namespace {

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

/// If the titles of the designs do not all fit, they are left out when they are equal, and otherwise replaced by IDs.
QStringList scoreLabels(const QList<ScoreRow> &rows, const SceneFont &font, qreal width)
{
    const auto labelsWith = [&rows](const auto &nameOf) {
        QStringList labels;
        for (const ScoreRow &row : rows) {
            const QString name = nameOf(row.experiment.design);
            labels << (name.isEmpty() ? name : name + QStringLiteral(" · ")) + distinguishingSettings(row, rows);
        }
        return labels;
    };
    QStringList labels = labelsWith([](const Design &design) { return inOneLine(design.title()); });
    if (std::ranges::all_of(labels, [&](const QString &label) { return font.width(label) <= width; }))
        return labels;
    const bool isOneDesign = std::ranges::all_of(
        rows, [&rows](const ScoreRow &row) { return row.experiment.design == rows.constLast().experiment.design; });
    labels = labelsWith([isOneDesign](const Design &design) {
        constexpr int maxTitle = 16;
        return isOneDesign ? QString() : findDesign(design.id) ? design.id : inOneLine(design.title(), maxTitle);
    });
    for (QString &label : labels)
        label = font.elided(label, width, Qt::ElideRight);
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
