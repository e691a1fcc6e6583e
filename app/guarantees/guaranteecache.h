#pragma once

#include "guarantees/guaranteecheck.h"

#include <QHash>

namespace retrylab {

/// The settings that could make a difference to a failure, nearest first. A row with its own receiver keeps that.
QList<GuaranteeSettings> possibleCures(const DesignGuarantees &row, const GuaranteeSettings &settings, FaultClass fault);

/// Keeps the results of checks, composes guarantees from them, and says which check is needed next. It runs nothing itself.
class GuaranteeCache
{
public:
    void insert(const GuaranteeCheck &check, const GuaranteeCheckResult &result) { m_results.insert(check, result); }
    void insert(const GuaranteeCache &other) { m_results.insert(other.m_results); }

    /// Updates every cell, and returns the checks that the table is waiting for: those of pending cells, cheapest first, and
    /// then those that look for a cure. Their results can make further checks necessary.
    QList<GuaranteeCheck> fill(GuaranteeTable &table) const;

private:
    Guarantee compose(const Design &design, const GuaranteeSettings &settings, FaultClass fault,
                      QList<GuaranteeCheck> &missing) const;
    void applyChecks(Guarantee &cell, const QList<CheckKind> &kinds, const Design &design, const GuaranteeSettings &settings,
                     QList<GuaranteeCheck> &missing) const;
    std::optional<GuaranteeSettings> findCure(const DesignGuarantees &row, const GuaranteeSettings &settings, FaultClass fault,
                                              QList<GuaranteeCheck> &missing) const;

    QHash<GuaranteeCheck, GuaranteeCheckResult> m_results;
};

} // namespace retrylab
