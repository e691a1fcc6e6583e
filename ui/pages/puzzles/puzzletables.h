#pragma once

#include "views/tables/tablepanel.h"

#include <QMap>

#include <optional>

namespace retrylab {

/// The columns of the requests table that puzzles hide.
inline constexpr int kRequestScopeColumn = 1, kRequestPayloadColumn = 3;

/// The live tables that a run's design uses, one above the other.
class PuzzleTables : public QWidget
{
    Q_OBJECT
public:
    PuzzleTables();

    void setMoment(const Moment &moment);
    /// The height at which every row is in view.
    int neededHeight() const;
    /// The same, but only if there are so few tables that they need no column of their own.
    std::optional<int> compactHeight() const;
    /// The tables share the height that is available, so that none is scrolled out of view.
    QSize sizeHint() const override { return minimumSizeHint(); }

private:
    QMap<RowsModel::Table, TablePanel *> m_tables;
};

} // namespace retrylab
