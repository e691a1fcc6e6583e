#pragma once

#include "export/blocks/figureblock.h"
#include "session/exportable.h"
#include "widgets/glyphs.h"

namespace retrylab {

QString figurePartId(FigurePart part); ///< The command-line name, such as "timeline".
std::optional<FigurePart> figurePartFromId(QStringView id);
bool isUsualPart(FigurePart part, const FigureContent &content); ///< Whether it is drawn by default.

/// The design titles and the request.
QList<PlacedText> userTextsOf(const Experiment &experiment);

struct RunTableOptions;
struct SavedRun;
/// The end of a lecture's step, with its selected request or its comparison.
FigureContent figureContentOf(const SavedRun &step);

/// The usual places for a figure.
enum class FigurePreset {
    Page,   ///< The text width of an A4 page.
    Slide,  ///< A whole 16:9 slide.
    Column, ///< One column of a two-column paper.
};
QString figurePresetId(FigurePreset preset); ///< The name on the command line and in the settings, such as "slide".
std::optional<FigurePreset> figurePresetFromId(QStringView id);
double figurePresetWidthMm(FigurePreset preset);

struct FigureOptions
{
    QList<FigurePart> parts; ///< If empty, the default parts are drawn.
    QString title = {}, caption = {};
    double widthMm = 160;                       ///< The width of an A4 page without margins.
    static constexpr double pageHeightMm = 247; ///< The height of an A4 page without margins.
    static constexpr double halfPageMm = pageHeightMm / 2;
    bool isSlide = false;          ///< The figure is 16:9, and its content is scaled to fit.
    double slideAspect = 9.0 / 16; ///< Height by width, for a figure that takes only part of a slide.
    Scheme scheme = Scheme::Light;
    bool listsCutOutcomes = true; ///< Beside the storage layers.
    bool namesSettings = true;    ///< False if the text around the figure does.
    bool masked = true;           ///< Omits process IDs and measured times, which differ between runs.
    static constexpr double leastWidthMm = 80, mostWidthMm = 400;
};

/// A figure for lecture notes: parts of the window, stacked vertically and drawn by the window's own painters. Lengths are in
/// pixels of 1/96 inch, so it can be drawn at any resolution. Use it in the GUI thread. Long tables are summarised.
class Figure
{
public:
    Figure(const FigureContent &content, const FigureOptions &options);
    /// These blocks, below the title and the caption of `options`. A figure of a run tries to fit half a page.
    Figure(std::vector<std::unique_ptr<FigureBlock>> blocks, const FigureOptions &options, bool showsRun);
    /// One block that fills the figure.
    Figure(std::unique_ptr<FigureBlock> block, qreal width, Scheme scheme);

    QSizeF size() const { return m_size; }
    /// The limit grows with a figure that is wider than a page.
    bool fitsHalfPage() const;
    QColor paper() const { return m_look.colors().base; }
    const QString &title() const { return m_title; }
    const QString &caption() const { return m_caption; }
    void paint(QPainter &painter) const;
    /// A figure with a trace that is longer than a page continues on further pages. Any other is one page.
    QList<Figure> pages() const;
    /// How error messages refer to the figure, and to the texts in it that a user wrote.
    const QString &place() const { return m_place; }
    const QList<PlacedText> &userTexts() const { return m_userTexts; }
    void setOrigin(const QString &place, const QList<PlacedText> &userTexts);

private:
    void add(std::unique_ptr<FigureBlock> block);
    void layOut(const FigureOptions &options, bool showsRun);
    void place(qreal inner, FigureDensity density);
    bool shrinkTo(qreal height, qreal narrowest, qreal widest, FigureDensity density);
    void addSettings(const FigureContent &content);
    void addSettingsLine(QStringList settings, const Experiment &experiment);
    void addKillPointResults(const QList<KillPointResults> &fates);
    void addPeriods(const FigureContent &content);
    void addRun(const FigureContent &content, const QList<FigurePart> &parts, const FigureOptions &options);
    void addTwoRuns(const FigureContent &content, const QList<FigurePart> &parts, bool isMasked);
    void addSteps(const Experiment &before, const Experiment &after);
    void addCommit(const ShownCommit &commit, bool isOnSlide);
    void addVerdict(const Moment &moment, int request);
    void addWhy(const Recording &run, const Moment &moment, int request);
    std::unique_ptr<FigureBlock> tablesBlock(const Moment &moment, RunTableOptions options) const;
    void addEndings(const QList<ScheduleClass> &endings);
    void addMatrix(const FigureContent &content);
    void addLevels(QList<SettingResult> cells, bool isMasked);
    void addGuarantees(const GuaranteeTable &table, bool isCompact);

    FigureLook m_look;
    QString m_title, m_caption, m_place;
    QList<PlacedText> m_userTexts;
    int m_maxRunRows; ///< Of each of a run's tables.
    PlacedBlocks m_blocks;
    std::optional<PagePart> m_part; ///< Of one of several pages.
    qreal m_margin = 0;
    QSizeF m_size;
    qreal m_top = 0;   ///< Centres the blocks on a slide.
    qreal m_scale = 1; ///< Applied to all blocks.
};

} // namespace retrylab
