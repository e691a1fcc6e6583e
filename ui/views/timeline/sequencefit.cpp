#include "views/timeline/sequencefit.h"

#include "views/timeline/sequencefold.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>
#include <optional>

namespace retrylab {

namespace {

constexpr qreal kMinScale = 0.58;
constexpr qreal kOverflowScale = 0.8;
constexpr qreal kScaleStep = 0.96;
constexpr qreal kUnlimited = 1e9;
constexpr qreal kMaxExtraGap = 3.4; ///< In lines of text.
// A layout's score is its scale times these weights.
constexpr std::array kDetailWeights{std::pair(StepDetail::OneLine, 1.0), std::pair(StepDetail::TwoLines, 0.95),
                                    std::pair(StepDetail::Folded, 0.72)};
/// A share of SceneOptions::wantedScale, and Sequence::isDense.
constexpr std::array kWantedScaleAttempts{std::pair(1.0, false), std::pair(1.0, true), std::pair(0.85, true),
                                          std::pair(0.7, true)};
constexpr qreal kWrapWeight = 0.89;
constexpr qreal kSplitTransactionWeight = 0.6; ///< Only with SceneOptions::keepsTransactionsWhole.

/// The diagrams at one level of detail.
class SequenceSet
{
public:
    SequenceSet(QList<Sequence> sequences, const SceneFont &font, const SceneOptions &options)
        : m_font(&font), m_sequences(std::move(sequences)), m_keepsTransactionsWhole(options.keepsTransactionsWhole)
    {
        for (const Sequence &sequence : std::as_const(m_sequences))
            m_titleWidth = std::max(m_titleWidth, laneTitleWidth(sequence, font));
    }

    qreal titleWidth() const { return m_titleWidth; }
    int causeEvent() const { return causeEventOf(m_sequences.constFirst()); }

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

    const SceneFont *m_font;
    QList<Sequence> m_sequences;
    bool m_keepsTransactionsWhole;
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

/// The most detailed set of which one band fits the height, or else the lowest.
SequenceSet setForScrolling(const SequenceFactory &build, const SceneFont &font, const SceneOptions &options, qreal scale)
{
    QList<Sequence> sequences;
    for (const StepDetail detail : {StepDetail::TwoLines, StepDetail::OneLine}) {
        sequences = build(detail);
        SequenceSet set(sequences, font, options);
        if (largestOf(set.layOut(kUnlimited), &SequenceLayout::bandHeight) * scale <= options.size.height())
            return set;
    }
    std::ranges::transform(sequences, sequences.begin(), withTightLanes);
    return {sequences, font, options};
}

/// The set that fits with the fewest folded items.
std::optional<SequenceSet> foldedSet(const SequenceFactory &build, const SceneFont &font, const SceneOptions &options,
                                     qreal scale)
{
    const QSizeF room = options.size / scale;
    const auto fits = [&room](const SequenceLayout &one) { return one.scene.size.boundedTo(room) == one.scene.size; };
    std::optional<SequenceSet> best;
    int fitting = -1; // The number of items shown besides the essential ones.
    for (const StepDetail detail : {StepDetail::TwoLines, StepDetail::OneLine}) {
        QList<SequenceFolder> folders;
        int tooMany = 0;
        for (const Sequence &sequence : build(detail)) {
            const SequenceFolder &folder = folders.emplace_back(sequence);
            tooMany = std::max(tooMany, folder.itemCount() - folder.essentialCount() + 1);
            if (options.overflow == Overflow::Fold && !best)
                fitting = std::min(fitting, -folder.essentialCount() - 1);
        }
        while (tooMany - fitting > 1) {
            const int extra = std::midpoint(fitting, tooMany);
            QList<Sequence> sequences;
            for (const SequenceFolder &folder : std::as_const(folders))
                sequences << folder.folded(folder.essentialCount() + extra);
            SequenceSet set(sequences, font, options);
            const bool isFitting = std::ranges::all_of(set.layOut(room.width()), fits);
            (isFitting ? fitting : tooMany) = extra;
            if (isFitting)
                best = std::move(set);
        }
    }
    return best;
}

/// The best layout that shows every item, with the scale of its set. With a score of 0, none is legible.
std::pair<std::optional<SequenceSet>, SequenceChoice> bestUnfolded(const SequenceFactory &build, const SceneFont &font,
                                                                   const SceneOptions &options)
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
    return {chosen, best};
}

QList<SequenceLayout> layOutAt(const SequenceSet &set, qreal scale, QSizeF size, const SceneFont &font)
{
    QList<SequenceLayout> layouts = set.layOut(size.width() / scale,
                                               size.height() > 0 ? size.height() / scale - font.em() * 0.3 : kUnlimited);
    for (SequenceLayout &layout : layouts)
        layout.scene.scale = std::min(scale, size.width() / layout.scene.size.width());
    return layouts;
}

/// Gives up spacing for SceneOptions::wantedScale. Nothing if that is not enough.
std::optional<QList<SequenceLayout>> layOutAtWantedScale(const SequenceFactory &build, const SceneFont &font,
                                                         const SceneOptions &options)
{
    if (options.wantedScale <= 0)
        return std::nullopt;
    for (const auto &[share, isDense] : kWantedScaleAttempts) {
        SceneOptions wanted = options;
        wanted.minScale = std::max(options.minScale, share * options.wantedScale);
        wanted.maxScale = std::max(options.maxScale, wanted.minScale);
        wanted.size.rheight() += font.em() * 0.9 * wanted.minScale; // The last band needs no distance to another.
        const auto buildTight = [&build, dense = isDense](StepDetail detail) {
            QList<Sequence> sequences = build(detail);
            for (Sequence &sequence : sequences) {
                sequence = withTightLanes(sequence);
                sequence.isDense = dense;
            }
            return sequences;
        };
        if (const auto [set, choice] = bestUnfolded(buildTight, font, wanted); set && choice.score > 0)
            return layOutAt(*set, choice.scale, options.size, font);
    }
    return std::nullopt;
}

/// For diagrams that do not fit at any legible scale.
QList<SequenceLayout> layOutOverflow(const SequenceFactory &build, const SceneFont &font, const SceneOptions &options)
{
    qreal scale = std::max(kOverflowScale, options.minScale);
    const bool mayFold = options.overflow != Overflow::Scroll;
    if (const auto folded = options.overflow == Overflow::FoldOrScroll ? foldedSet(build, font, options, scale) : std::nullopt)
        return layOutAt(*folded, scale, options.size, font);

    const SequenceSet set = setForScrolling(build, font, options, scale);
    const QList<SequenceLayout> natural = set.layOut(kUnlimited);
    const qreal bandHeight = largestOf(natural, &SequenceLayout::bandHeight);
    scale = std::min(scale, options.size.height() / bandHeight);
    const auto folded = mayFold ? foldedSet(build, font, options, scale) : std::nullopt;
    QSizeF size = options.size;
    if (!folded) { // The distance after the band holds the scroll bar.
        size.setWidth(std::max(size.width(), (largestOf(natural, &SequenceLayout::usedWidth) + 2 * font.em()) * scale));
        size.rheight() -= font.em() * 0.6 * scale;
    }
    QList<SequenceLayout> layouts = layOutAt(folded.value_or(set), scale, size, font);
    for (SequenceLayout &layout : layouts) {
        Scene &scene = layout.scene;
        scene.minHeight = bandHeight;
        scene.causeEvent = set.causeEvent();
        if (size.width() > options.size.width())
            scene.scrollArea = QRectF({}, scene.size).adjusted(set.titleWidth(), 0, 0, font.em());
    }
    return layouts;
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
    if (const auto layouts = layOutAtWantedScale(build, font, options))
        return *layouts;
    const auto [chosen, best] = bestUnfolded(build, font, options);
    if (!chosen)
        return {};
    if (best.score == 0 && options.hasHeight())
        return layOutOverflow(build, font, options);
    return layOutAt(*chosen, best.score > 0 ? best.scale : std::max(kMinScale, options.minScale), options.size, font);
}

} // namespace retrylab
