#pragma once

#include "guarantees/guarantee.h"
#include "model/history/moment.h"

// The texts about guarantees, in the current language.
namespace retrylab {

/// "Reused ID"
QString faultClassTitle(FaultClass fault);
/// "another payload"
QString faultClassSubtitle(FaultClass fault, const GuaranteeSettings &settings);

/// The verdict whose colour the cell has.
Judgement guaranteeTone(const Guarantee &cell);
/// "✓", "×2", "…"
QString guaranteeSign(const Guarantee &cell);
/// "✓ holds", "×2 duplicate"
QString guaranteeLabel(const Guarantee &cell);
/// "holds with EXTRA", naming what the cure changes in `settings`. Empty if no cure is known.
QString cureText(const Guarantee &cell, const GuaranteeSettings &settings);
/// The design's title. A second line says what the row assumes about an external service: "(receiver deduplicates by key)".
QString guaranteeRowTitle(const GuaranteeTable &table, const DesignGuarantees &row);
/// Names the faults under which a design holds, and fails once its primary key is removed. Empty if there are none.
QString primaryKeyText(const DesignGuarantees &withKey, const DesignGuarantees &withoutKey);
/// One line with the result, such as "Power cut: fails (lost); holds with EXTRA."
QString guaranteeSummary(const Guarantee &cell, FaultClass fault, const GuaranteeSettings &settings);
/// The fault of the counterexample, or else what the search has covered and what it has not.
QString guaranteeBounds(const Guarantee &cell, FaultClass fault);

/// "journal DELETE, synchronous FULL"
QString guaranteeSettingsText(const GuaranteeSettings &settings);
/// The footnote of a table: its settings, and what a tick means.
QString guaranteeLegend(const GuaranteeTable &table);
/// Says which of the run's faults no guarantee covers. Empty if there is none.
QString uncoveredFaultsText(const Moment &run);

} // namespace retrylab
