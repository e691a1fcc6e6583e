#pragma once

#include "export/figure.h"
#include "export/lecture/slideanswer.h"

namespace retrylab {

/// The picture of a question or an answer, which fills a given area of a slide. Lengths are in pixels of a 1280 by 720 slide.
/// A trace that is too long continues on further slides.
class SlidePicture : public FigureBlock
{
public:
    /// The steps of the design, or the run up to the question, above `settings`.
    static SlidePicture ofQuestion(const SavedRun &run, Scheme scheme, QSizeF size, const QStringList &settings = {});
    /// The whole run, and the tables that the question is about. A narrow picture has the storage layers instead of both.
    static SlidePicture ofAnswer(const SavedRun &run, const SlideAnswer &answer, Scheme scheme, QSizeF size);

    int pageCount() const { return std::max(1, int(m_pages.size())); }
    /// Selects what paint() shows of the trace. The other parts are on every page.
    void setPage(int page) { m_page = page; }

    qreal heightFor(qreal) override { return m_size.height(); }
    void paint(QPainter &painter, const QRectF &area) override;

private:
    SlidePicture(Scheme scheme, QSizeF size) : m_look(scheme), m_size(size), m_free({}, size) {}

    bool isNarrow() const { return m_size.width() < 2 * m_size.height(); }
    /// The tables show `moment`. If it has a name, the trace outlines its row, which is that of `position`.
    void addEvidence(const SavedRun &run, const Slide &slide, const Moment &moment, const QString &momentName = {},
                     qsizetype position = 0);
    /// Puts the block at the top or bottom of the free area, as large as fits into `share` of its height.
    void addBlock(const std::shared_ptr<FigureBlock> &block, Qt::Edge edge, qreal share, qreal maxScale);
    void addLabel(const QString &text, Qt::Edge edge, TextBlock::Rank rank, qreal share);
    // These fill the free area.
    void addSteps(const Recording &run);
    void addTraces(const std::shared_ptr<FigureBlock> &block);

    struct Part
    {
        QPointF origin;
        qreal scale;
        std::function<void(QPainter &)> draw;
    };

    FigureLook m_look;
    QSizeF m_size;
    QRectF m_free;
    QList<Part> m_parts;
    QList<Part> m_pages; ///< Of the trace.
    int m_page = 0;
};

} // namespace retrylab
