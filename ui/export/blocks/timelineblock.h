#pragma once

#include "export/blocks/figureblock.h"
#include "views/timeline/scene.h"
#include "views/trace/tracepainter.h"

#include <array>
#include <optional>

namespace retrylab {

struct FigureContent;
class RunAlignment;

/// What happened in a run: its overview, its trace, or one above the other.
class TimelineBlock : public FigureBlock
{
public:
    using Overview = std::function<Scene(const SceneFont &, const SceneOptions &)>;

    /// Either part may be missing.
    TimelineBlock(const FigureLook &look, Overview overview, std::optional<RunTrace> trace);
    /// `run` is the run of `content`, which may have been masked. Rows after the content's position are left out.
    static std::unique_ptr<TimelineBlock> of(const FigureLook &look, const Recording &run, const FigureContent &content);

    bool hasTrace() const { return m_trace.has_value(); }
    void setState(const TraceState &state) { m_state = state; }
    /// Marks the first row with this event or a later one.
    void setFirstDifference(int event);
    /// Outlines the last row that has happened at this position.
    void setCursor(qsizetype position) { m_state.cursorRow = m_trace ? m_trace->rowAt(position) : -1; }
    /// The least width at which few captions wrap, and the lanes have their whole titles.
    qreal legibleWidth() const;
    qsizetype rowCount() const { return m_trace ? m_trace->rows.size() : 0; }

    qreal heightFor(qreal width) override;
    qreal wantedWidth() const override;
    void setWantedHeight(qreal height) override { m_wantedHeight = height; }
    void setDensity(FigureDensity density) override { m_isTight = density != FigureDensity::Usual; }
    QList<PageBreak> pageBreaks() const override;
    void paint(QPainter &painter, const QRectF &area) override;
    void paintPart(QPainter &painter, const QRectF &area, qreal top, qreal bottom) override;

private:
    qreal overviewHeight() const;
    TraceLayout layOut(const RunTrace &trace, qreal width) const;

    FigureLook m_look;
    SceneFont m_sceneFont;
    TraceFont m_traceFont;
    Overview m_overview;
    std::optional<RunTrace> m_trace;
    TraceState m_state;
    qreal m_wantedHeight = 0;
    bool m_isTight = false;
    Scene m_scene;
    std::optional<TraceLayout> m_layout;
};

/// Two runs, each under its own heading, and the sentence about their first difference. They stand side by side if there is room.
class ComparisonBlock : public FigureBlock
{
public:
    /// Shows the first `columns` columns of the alignment. `details` are the second lines of the headings, and may be empty.
    /// `tables` go below the traces. Both or neither must be null.
    ComparisonBlock(const FigureLook &look, const RunAlignment &alignment, int columns, const std::array<QString, 2> &titles,
                    const std::array<QString, 2> &details = {}, std::array<std::unique_ptr<FigureBlock>, 2> tables = {});

    qreal heightFor(qreal width) override;
    qreal wantedWidth() const override;
    void makeNarrow() override { m_isNarrow = true; }
    void setWantedHeight(qreal height) override { m_wantedHeight = height; }
    void setDensity(FigureDensity density) override;
    QList<PageBreak> pageBreaks() const override { return m_isStacked ? pageBreaksOf(m_parts) : QList<PageBreak>(); }
    void paint(QPainter &painter, const QRectF &area) override { paintPart(painter, area, 0, area.height()); }
    void paintPart(QPainter &painter, const QRectF &area, qreal top, qreal bottom) override;

private:
    qreal sideBySideWidth() const;
    qreal place(qreal width, bool isStacked);

    qreal m_gap;
    std::size_t m_partsOfRun;
    PlacedBlocks m_parts; ///< The title, detail, picture and any tables of each run, and then the sentence.
    std::array<TimelineBlock *, 2> m_runs{};
    qreal m_wantedHeight = 0;
    bool m_isStacked = false, m_isNarrow = false, m_prefersColumns = false;
};

} // namespace retrylab
