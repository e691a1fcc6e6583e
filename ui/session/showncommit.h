#pragma once

#include "model/history/commitanalysis.h"

#include <memory>

namespace retrylab {

/// What the picture of a commit shows.
struct ShownCommit
{
    enum class Outcomes {
        OfEveryCut,
        OfThisCut,
        Hidden, ///< A lesson is about to ask for them.
    };

    std::shared_ptr<const CommitAnalysis> analysis = {}; ///< Null until it has been computed.
    int cut = 0;
    int outcome = -1; ///< The one whose disk state is drawn, if any.
    Outcomes outcomes = Outcomes::OfEveryCut;
    bool listsOperations = false; ///< Instead of steps.
    /// While the commit plays up to `cut`, the one of its cuts that it has reached. The power is still on.
    std::optional<int> moment = {};

    /// The picture of a slide.
    static ShownCommit at(const std::shared_ptr<const CommitAnalysis> &analysis, const CommitCut &stored)
    {
        const int cut = analysis ? analysis->indexOf(stored) : 0;
        return {analysis, cut, -1, Outcomes::OfThisCut, analysis && analysis->cuts[cut].operations > 0};
    }
    bool operator==(const ShownCommit &) const = default;
};

/// A cell of the grid of settings.
struct SettingResult
{
    FileSettings settings;
    std::optional<PowerCutRisk> risk = {}; ///< Nothing until it is known.
    int syncs = 0;
    qint64 microseconds = 0; ///< The median time of COMMIT, or 0 if it has not been measured.
    bool operator==(const SettingResult &) const = default;
};

} // namespace retrylab
