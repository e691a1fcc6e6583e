#pragma once

#include "narration/claim.h"
#include "narration/headline.h"

#include <QMap>
#include <QSet>

#include <array>

namespace retrylab {

/// Judges a settled run from its SQLite files, the replies and the injected faults, without Moment, Evidence or judge().
/// Expects one request per scope.
class VerdictOracle
{
public:
    /// What the files hold for one request.
    struct Rows
    {
        QMap<QString, int> jobsByItem;
        int records = 0, inProgress = 0, cached = 0, emails = 0, unsent = 0, marked = 0, charges = 0, refunds = 0;

        int jobs() const; ///< The maximum over all items.
        bool operator==(const Rows &) const = default;
    };

    explicit VerdictOracle(const Recording &run);

    const QMap<QString, Rows> &rows() const { return m_rows; } ///< By scope.
    /// The number of requests with each verdict.
    std::array<int, kVerdicts> endings() const;
    /// False if the files or replies contradict it. Sentences about single steps are checked by tst_why.
    bool allows(const Claim &claim) const;
    bool allows(const Headline &headline) const;
    QString summary() const;

private:
    void readFiles(const QString &labFile, const QMap<qint64, QString> &scopeOfJob);
    Verdict verdictOf(const QString &scope) const;
    bool isAcknowledged(const QString &scope) const;
    bool isOnce() const;

    Design m_design;
    QMap<QString, Rows> m_rows;
    QMap<QString, QList<ReplyKind>> m_replies; ///< Delivered, by scope.
    QSet<QString> m_deleted;                   ///< The scopes whose records were deleted at some point.
    bool m_fault = false, m_retried = false, m_reconciled = false;
};

} // namespace retrylab
