#include "views/timeline/sequencefit.h"

#include "support/i18n/contexts.h"

#include <QMap>

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>

namespace retrylab {

namespace {

constexpr qreal kMinScale = 0.58;
constexpr qreal kPagedScale = 0.8;
constexpr qreal kScaleStep = 0.96;
constexpr qreal kUnlimited = 1e9;
constexpr qreal kMaxExtraGap = 3.4; ///< In lines of text.
constexpr qreal kPageFooter = 0.2;  ///< In lines of text. The rest of the footer uses the distance after the last band.
// A layout's score is its scale times these weights.
constexpr std::array kDetailWeights{std::pair(StepDetail::OneLine, 1.0), std::pair(StepDetail::TwoLines, 0.95),
                                    std::pair(StepDetail::Folded, 0.72)};
constexpr qreal kWrapWeight = 0.89;
constexpr qreal kSplitTransactionWeight = 0.6; ///< Only with SceneOptions::keepsTransactionsWhole.

/// The diagrams at one level of detail.
class SequenceSet
{
public:
    SequenceSet(QList<Sequence> sequences, const SceneFont &font, const SceneOptions &options)
        : m_font(&font), m_sequences(std::move(sequences)), m_keepsTransactionsWhole(options.keepsTransactionsWhole),
          m_fillsLastBand(options.paging == Paging::FromEnd)
    {
        for (const Sequence &sequence : std::as_const(m_sequences))
            m_titleWidth = std::max(m_titleWidth, laneTitleWidth(sequence, font));
    }

    /// With a `height`, the lanes spread out to fill it.
    QList<SequenceLayout> layOut(qreal width, std::optional<qreal> height = {}) const
    {
        QList<SequenceLayout> layouts;
        qreal divergenceX = 0;
        for (const Sequence &sequence : m_sequences) {
            layouts << layOutSequence(sequence, *m_font, frameFor(width));
            divergenceX = std::max(divergenceX, layouts.constLast().divergenceX);
        }
        for (qsizetype i = 0; i < layouts.size(); ++i) {
            SequenceFrame frame = frameFor(width, divergenceX);
            if (divergenceX > 0)
                layouts[i] = layOutSequence(m_sequences[i], *m_font, frame);
            if (m_fillsLastBand && height && layouts[i].scene.size.height() > *height)
                fillLastBand(layouts[i], m_sequences[i], frame);
            const qsizetype gaps = layouts[i].bandCount * std::max<qsizetype>(1, m_sequences[i].lanes.size() - 1);
            const qreal spare = height ? (*height - layouts[i].scene.size.height()) / qreal(gaps) : 0;
            if (height && spare > 0) {
                frame.extraGap = std::min(spare, m_font->em() * (*height < kUnlimited ? kMaxExtraGap : 0.5));
                const SequenceLayout spread = layOutSequence(m_sequences[i], *m_font, frame);
                if (spread.bandCount == layouts[i].bandCount) // Steeper arrows move their labels slightly.
                    layouts[i] = spread;
            }
        }
        return layouts;
    }

private:
    SequenceFrame frameFor(qreal width, qreal divergenceX = 0) const
    {
        SequenceFrame frame{width, m_titleWidth, 0, divergenceX};
        frame.keepsTransactionsWhole = m_keepsTransactionsWhole;
        return frame;
    }

    /// A diagram that needs pages opens on its last one, so the unused space belongs in the first band.
    void fillLastBand(SequenceLayout &layout, const Sequence &sequence, SequenceFrame frame) const
    {
        const auto isInFirstBand = [&layout](const SceneAnchor &anchor) { return anchor.point.y() < layout.bandHeight; };
        qsizetype tooEarly = 0, fitting = std::ranges::count_if(layout.scene.anchors, isInFirstBand);
        while (layout.bandCount > 1 && fitting - tooEarly > 1) {
            frame.firstBreak = (tooEarly + fitting) / 2;
            const SequenceLayout shifted = layOutSequence(sequence, *m_font, frame);
            const bool fits = shifted.bandCount == layout.bandCount;
            (fits ? fitting : tooEarly) = frame.firstBreak;
            if (fits)
                layout = shifted;
        }
    }

    const SceneFont *m_font;
    QList<Sequence> m_sequences;
    bool m_keepsTransactionsWhole;
    bool m_fillsLastBand;
    qreal m_titleWidth = 0;
};

template<typename Value>
qreal largestOf(const QList<SequenceLayout> &layouts, Value SequenceLayout::*member)
{
    qreal largest = 0;
    for (const SequenceLayout &layout : layouts)
        largest = std::max(largest, qreal(layout.*member));
    return largest;
}

struct SequenceChoice
{
    qreal scale = 0;
    qreal score = 0;
};

/// The best scale for the set that beats `scoreToBeat`, or a score of 0.
SequenceChoice bestScale(const SequenceSet &set, qreal weight, qreal scoreToBeat, const SceneOptions &options)
{
    const QList<SequenceLayout> natural = set.layOut(kUnlimited);
    const qreal naturalWidth = largestOf(natural, &SequenceLayout::usedWidth) + 1;
    const qreal bandHeight = largestOf(natural, &SequenceLayout::bandHeight), width = options.size.width();
    SequenceChoice best;
    for (int bands = 1;; ++bands) {
        const qreal limit = std::min(options.maxScale,
                                     options.hasHeight() ? options.size.height() / (bands * bandHeight) : kUnlimited);
        const qreal bandWeight = weight * (bands > 1 ? kWrapWeight : 1) * std::pow(0.92, std::min(bands, 4) - 1);
        const qreal minScale = std::max({kMinScale, options.minScale, std::max(scoreToBeat, best.score) / bandWeight + 0.001});
        // With unlimited height, stop once every item could have its own band.
        if (limit < minScale || bands > natural.constFirst().scene.anchors.size() + natural.constLast().scene.anchors.size() + 1)
            return best;
        qreal scale = std::min(limit, bands * width / naturalWidth);
        while (scale >= minScale) {
            const QList<SequenceLayout> layouts = bands == 1 ? natural : set.layOut(width / scale);
            if (largestOf(layouts, &SequenceLayout::bandCount) <= bands &&
                largestOf(layouts, &SequenceLayout::usedWidth) <= width / scale) {
                const bool isSplit = options.keepsTransactionsWhole && largestOf(layouts, &SequenceLayout::splitsTransaction) > 0;
                if (const qreal score = scale * bandWeight * (isSplit ? kSplitTransactionWeight : 1); score > best.score)
                    best = {scale, score};
                if (!isSplit)
                    break;
            }
            scale = scale > minScale ? std::max(minScale, scale * kScaleStep) : 0;
        }
    }
}

int bandsPerPage(qreal height, qreal bandHeight, const SceneFont &font)
{
    return int((height - font.em() * kPageFooter) / bandHeight);
}

/// For a run that does not fit: the level of detail that needs the fewest pages, or else the lowest band.
SequenceSet setForPages(const SequenceFactory &build, const SceneFont &font, const SceneOptions &options, qreal scale)
{
    QList<SequenceSet> sets;
    qreal lowestCost = 0;
    for (const auto &[detail, weight] : kDetailWeights) {
        SequenceSet set(build(detail), font, options);
        const QList<SequenceLayout> layouts = set.layOut(options.size.width() / scale);
        const qreal bandHeight = largestOf(layouts, &SequenceLayout::bandHeight);
        const int bands = bandsPerPage(options.size.height() / scale, bandHeight, font);
        const qreal cost = bands > 0 ? largestOf(layouts, &SequenceLayout::bandCount) / bands : kUnlimited + bandHeight;
        if (sets.isEmpty() || cost <= lowestCost) {
            sets << std::move(set);
            lowestCost = cost;
        }
    }
    return sets.constLast();
}

/// The first of the pages with the most boxes of this tone, if there is such a box.
std::optional<int> pageWithMost(Tone tone, const Scene &scene, const std::function<int(qreal)> &pageOf)
{
    QMap<int, int> steps;
    for (const SceneShape &shape : scene.shapes) {
        if (shape.kind == SceneShape::Kind::Box && shape.tone == tone)
            ++steps[pageOf(shape.rect.center().y())];
    }
    return steps.isEmpty() ? std::nullopt : std::optional(steps.key(std::ranges::max(steps.values())));
}

/// Keeps as many bands as fit into `height`, and says which part that is.
void keepPage(SequenceLayout &layout, qreal height, const SceneOptions &options, const SceneFont &font)
{
    Scene &scene = layout.scene;
    if (scene.size.height() <= height)
        return;
    const int bands = std::max(1, bandsPerPage(height, layout.bandHeight, font));
    const qreal pageHeight = bands * layout.bandHeight;
    const SceneAnchor *anchor = scene.anchorAt(options.position);
    scene.pageCount = (layout.bandCount + bands - 1) / bands;
    const qreal shift = options.paging == Paging::FromEnd ? (scene.pageCount * bands - layout.bandCount) * layout.bandHeight : 0;
    const auto pageOf = [&](qreal y) { return int((y + shift) / pageHeight); };
    int page = anchor ? pageOf(anchor->point.y()) : 0;
    if (options.paging == Paging::Decisive)
        page = pageWithMost(Tone::Bad, scene, pageOf).value_or(pageWithMost(Tone::Good, scene, pageOf).value_or(page));
    else if (options.paging == Paging::Numbered)
        page = options.page;
    scene.shapes.removeIf([&](const SceneShape &shape) { return pageOf(shape.bounds().center().y()) != page; });
    scene.anchors.removeIf([&](const SceneAnchor &one) { return pageOf(one.point.y()) != page; });
    scene.translate(std::min<qreal>(0, shift - page * pageHeight));
    scene.followsPosition = true;
    if (options.paging == Paging::Numbered)
        return scene.size.setHeight(std::min(bands, layout.bandCount - page * bands) * layout.bandHeight);
    scene.size.setHeight(pageHeight + font.em() * kPageFooter);
    const QString
        footer = TimelineText::tr("Part %1 of %2. Step through the run to see the rest.").arg(page + 1).arg(scene.pageCount);
    const QString shown = font.elided(footer, scene.size.width() - 2);
    scene.shapes << font.label(shown, Tone::Dim, scene.size.width() - 1 - font.width(shown), scene.size.height() - font.em() / 2);
}

} // namespace

QList<SequenceLayout> fitSequences(const QList<SequenceSource> &sources, const SceneFont &font, const SceneOptions &options)
{
    const auto build = [&](StepDetail detail) {
        QList<Sequence> sequences;
        for (const SequenceSource &source : sources)
            sequences << buildSequence(source, detail, options);
        return sequences;
    };
    return fitSequences(build, font, options);
}

QList<SequenceLayout> fitSequences(const SequenceFactory &build, const SceneFont &font, const SceneOptions &options)
{
    std::optional<SequenceSet> chosen;
    SequenceChoice best;
    for (const auto &[detail, weight] : kDetailWeights) {
        if (best.score >= weight * options.maxScale)
            break;
        SequenceSet set(build(detail), font, options);
        const SequenceChoice choice = bestScale(set, weight, best.score, options);
        if (choice.score > best.score)
            best = choice;
        if (choice.score > 0 || best.score == 0)
            chosen = std::move(set);
    }
    if (!chosen)
        return {};
    qreal scale = best.scale, pageHeight = 0;
    if (best.score == 0 && options.hasHeight()) {
        scale = std::max(kPagedScale, options.minScale);
        chosen = setForPages(build, font, options, scale);
        pageHeight = largestOf(chosen->layOut(kUnlimited), &SequenceLayout::bandHeight) + font.em() * kPageFooter;
        scale = std::min(scale, options.size.height() / pageHeight);
    } else if (best.score == 0) {
        scale = std::max(kMinScale, options.minScale);
    }
    const qreal height = options.hasHeight() ? options.size.height() / scale : kUnlimited;
    QList<SequenceLayout> layouts = chosen->layOut(options.size.width() / scale,
                                                   height - (options.hasHeight() ? font.em() * 0.3 : 0));
    for (SequenceLayout &layout : layouts) {
        layout.scene.scale = std::min(scale, options.size.width() / layout.scene.size.width());
        layout.scene.minHeight = pageHeight;
        keepPage(layout, height, options, font);
    }
    return layouts;
}

} // namespace retrylab
