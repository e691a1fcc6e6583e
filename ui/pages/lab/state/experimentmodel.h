#pragma once

#include "model/experiment/experiment.h"

#include <QObject>

#include <functional>
#include <optional>

namespace retrylab {

/// The experiment that Run would start. Panels subscribe to changed() and report edits with edit(); there are no widgets here.
///
/// A lesson, a saved run or another page can lend it an experiment. The user's own one is then set aside until giveBack().
class ExperimentModel : public QObject
{
    Q_OBJECT
public:
    /// Returns the name of the lender in the current language.
    using Origin = std::function<QString()>;

    using QObject::QObject;

    /// The settings at the first start.
    static Experiment defaults();

    const Experiment &current() const { return m_current; }
    /// The user's own experiment, which is the one that is saved between sessions.
    const Experiment &own() const { return m_loan ? m_loan->own : m_current; }
    /// Replaces the experiment without checking its schedule, and without emitting edited().
    void set(const Experiment &experiment);

    /// Applies a change by the user. Drops the recorded schedule if it no longer fits, and keeps a default target the default.
    void edit(const std::function<void(Experiment &)> &change);
    /// A counterexample has hidden settings that apply only to its own design, so they are undone first.
    void chooseDesign(Design design);
    void dropSchedule();

    const QList<Design> &ownDesigns() const { return m_ownDesigns; }
    /// If the experiment uses one of these designs, it gets the new version.
    void setOwnDesigns(const QList<Design> &designs);

    void borrow(const Experiment &experiment, const Origin &origin);
    /// Borrows a counterexample, and remembers the current settings even if they are borrowed too. Those from before the first of
    /// several counterexamples are kept.
    void tryOut(const Experiment &experiment, const Origin &origin);
    bool isTryingOut() const { return m_loan && m_loan->earlier; }
    /// Returns to the settings from before tryOut(), or else to the user's own.
    void goBack();
    /// Whether goBack() leads to other borrowed settings.
    bool hasBorrowedBefore() const { return isTryingOut() && m_loan->earlierOrigin; }
    void giveBack();
    bool isBorrowed() const { return m_loan.has_value(); }
    /// Empty unless the experiment is borrowed.
    QString origin() const { return m_loan ? m_loan->origin() : QString(); }

Q_SIGNALS:
    /// Emitted for every change.
    void changed(const retrylab::Experiment &experiment);
    /// Follows changed() after an edit and after giveBack().
    void edited(const retrylab::Experiment &experiment);
    /// Precedes changed() in borrow() and giveBack().
    void originChanged();
    void ownDesignsChanged(const QList<retrylab::Design> &designs);

private:
    struct Loan
    {
        Experiment own;
        Origin origin;
        std::optional<Experiment> earlier = {}; ///< Set by tryOut().
        Origin earlierOrigin = {};              ///< Null if those were the user's own.
    };

    Experiment m_current;
    std::optional<Loan> m_loan;
    QList<Design> m_ownDesigns;
};

} // namespace retrylab
