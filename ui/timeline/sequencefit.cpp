#include "timeline/sequencefit.h"

#include "i18n/contexts.h"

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
constexpr qreal kPageFooter = 1.2;  ///< In lines of text.
// A layout's score is its scale times these weights.
constexpr std::array kDetailWeights{std::pair(StepDetail::OneLine, 1.0), std::pair(StepDetail::TwoLines, 0.95),
                                    std::pair(StepDetail::Folded, 0.72)};
constexpr qreal kWrapWeight = 0.89;

/// The diagrams at one level of detail.
class SequenceSet
{
public:
    SequenceSet(const QList<SequenceSource> &sources, StepDetail detail, const SceneFont &font, const SceneOptions &options)
        : m_font(&font)
    {
        for (const SequenceSource &source : sources) {
            m_sequences << buildSequence(source, detail, options);
            m_titleWidth = std::max(m_titleWidth, laneTitleWidth(m_sequences.constLast(), font));
        }
    }

    /// With a `height`, the lanes spread out to fill it.
    QList<SequenceLayout> layOut(qreal width, std::optional<qreal> height = {}) const
    {
        QList<SequenceLayout> layouts;
        qreal divergenceX = 0;
        for (const Sequence &sequence : m_sequences) {
            layouts << layOutSequence(sequence, *m_font, {width, m_titleWidth});
            divergenceX = std::max(divergenceX, layouts.constLast().divergenceX);
        }
        for (qsizetype i = 0; i < layouts.size(); ++i) {
            SequenceFrame frame{width, m_titleWidth, 0, divergenceX};
            if (divergenceX > 0)
                layouts[i] = layOutSequence(m_sequences[i], *m_font, frame);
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
    const SceneFont *m_font;
    QList<Sequence> m_sequences;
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
        const qreal minScale = std::max(kMinScale, std::max(scoreToBeat, best.score) / bandWeight + 0.001);
        // With unlimited height, stop once every item could have its own band.
        if (limit < minScale || bands > natural.constFirst().scene.anchors.size() + natural.constLast().scene.anchors.size() + 1)
            return best;
        qreal scale = std::min(limit, bands * width / naturalWidth);
        while (scale >= minScale) {
            const QList<SequenceLayout> layouts = bands == 1 ? natural : set.layOut(width / scale);
            if (largestOf(layouts, &SequenceLayout::bandCount) <= bands &&
                largestOf(layouts, &SequenceLayout::usedWidth) <= width / scale) {
                best = {scale, scale * bandWeight};
                break;
            }
            scale *= kScaleStep;
        }
    }
}

/// Keeps as many bands as fit into `height`, including the one with the position, and says which part that is.
void keepPage(SequenceLayout &layout, qreal height, qsizetype position, const SceneFont &font)
{
    Scene &scene = layout.scene;
    if (scene.size.height() <= height)
        return;
    const int bands = std::max(1, int((height - font.em() * kPageFooter) / layout.bandHeight));
    const qreal pageHeight = bands * layout.bandHeight;
    const SceneAnchor *anchor = scene.anchorAt(position);
    const int page = anchor ? int(anchor->point.y() / pageHeight) : 0;
    const auto isElsewhere = [&](qreal y) { return int(y / pageHeight) != page; };
    scene.shapes.removeIf([&](const SceneShape &shape) { return isElsewhere(shape.bounds().center().y()); });
    scene.anchors.removeIf([&](const SceneAnchor &one) { return isElsewhere(one.point.y()); });
    scene.translate(-page * pageHeight);
    scene.pageCount = (layout.bandCount + bands - 1) / bands;
    scene.followsPosition = true;
    scene.size.setHeight(pageHeight + font.em() * kPageFooter);
    const QString footer = TimelineText::tr("Part %1 of %2. Move the slider to see the rest.").arg(page + 1).arg(scene.pageCount);
    const QString shown = font.elided(footer, scene.size.width() - 2);
    scene.shapes << font.label(shown, Tone::Dim, scene.size.width() - 1 - font.width(shown), pageHeight + font.em() / 2);
}

} // namespace

QList<SequenceLayout> fitSequences(const QList<SequenceSource> &sources, const SceneFont &font, const SceneOptions &options)
{
    std::optional<SequenceSet> chosen;
    SequenceChoice best;
    for (const auto &[detail, weight] : kDetailWeights) {
        if (best.score >= weight * options.maxScale)
            break;
        SequenceSet set(sources, detail, font, options);
        const SequenceChoice choice = bestScale(set, weight, best.score, options);
        if (choice.score > best.score)
            best = choice;
        if (choice.score > 0 || best.score == 0)
            chosen = std::move(set);
    }
    if (!chosen)
        return {};
    qreal scale = best.scale;
    if (best.score == 0) {
        const qreal pageHeight = largestOf(chosen->layOut(kUnlimited), &SequenceLayout::bandHeight) + font.em() * kPageFooter;
        scale = options.hasHeight() ? std::min(kPagedScale, options.size.height() / pageHeight) : kMinScale;
    }
    const qreal height = options.hasHeight() ? options.size.height() / scale : kUnlimited;
    QList<SequenceLayout> layouts = chosen->layOut(options.size.width() / scale,
                                                   height - (options.hasHeight() ? font.em() * 0.3 : 0));
    for (SequenceLayout &layout : layouts) {
        layout.scene.scale = std::min(scale, options.size.width() / layout.scene.size.width());
        keepPage(layout, height, options.position, font);
    }
    return layouts;
}

} // namespace retrylab
