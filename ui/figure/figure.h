#pragma once

#include "figure/figureblock.h"
#include "run/exportable.h"

class QListWidget;

namespace retrylab {

QString figurePartId(FigurePart part); ///< "timeline": of the command line.
std::optional<FigurePart> figurePartFromId(QStringView id);
bool isUsualPart(FigurePart part); ///< Drawn unless one asks otherwise.

struct FigureOptions
{
    QList<FigurePart> parts; ///< Empty: the usual ones.
    QString title, caption;
    double widthMm = 160;                       ///< Between the margins of an A4 page,
    static constexpr double pageHeightMm = 247; ///< and what they leave of its height.
    Scheme scheme = Scheme::Light;
    bool masked = true; ///< Without process ids and measured times, which differ from run to run.
    static constexpr double leastWidthMm = 80, mostWidthMm = 400;
};

/// A picture for lecture notes: parts of the window, one below the other, drawn by the window's own painters. Lengths are
/// pixels of 1/96 inch, so that it can be drawn at any resolution. Lives in the window's thread, where it needs some
/// milliseconds: of long tables and runs it shows as much as a page holds.
class Figure
{
public:
    Figure(const FigureContent &content, const FigureOptions &options);

    QSizeF size() const { return m_size; }
    const QString &title() const { return m_title; }
    const QString &caption() const { return m_caption; }
    void paint(QPainter &painter) const;
    /// Letters in it that no font here has; they would be drawn as boxes.
    QString missingLetters() const;

private:
    void add(std::unique_ptr<FigureBlock> block);
    void layOut(double width);
    void addKillPointResults(const QList<KillPointResults> &fates);
    void addChaos(const QList<ChaosSample> &samples);
    void addPeriods(const FigureContent &content);
    void addRun(const FigureContent &content, const QList<FigurePart> &parts, bool isMasked);
    void addTwoRuns(const FigureContent &content, const QList<FigurePart> &parts, bool isMasked);
    void addRails(const FigureContent &content, const Moment &moment);
    void addTables(const Moment &moment);
    void addList(std::unique_ptr<QListWidget> list, const QString &title);
    void addMatrix(const FigureContent &content);
    void addPowerCut(const FigureContent &content, const QList<FigurePart> &parts);
    void addLevels(const QList<LevelCell> &cells, bool isMasked);

    struct Placed
    {
        std::unique_ptr<FigureBlock> block;
        QRectF area;
    };
    FigureLook m_look;
    QString m_title, m_caption;
    std::vector<Placed> m_blocks;
    QSizeF m_size;
    qreal m_scale = 1; ///< Of the blocks.
};

} // namespace retrylab
