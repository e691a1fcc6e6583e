#pragma once

#include "views/tables/showntable.h"

#include <QMap>
#include <QWidget>

#include <functional>
#include <optional>

namespace retrylab {

class TablePanel;

/// The tables of a run, including those of external services. It shows the ones that the run uses, and outlines the rows that
/// belong to the selected one.
class RunTables : public QWidget
{
    Q_OBJECT
public:
    enum class Arrangement {
        Column,  ///< One above the other, with every column, in one type size.
        Compact, ///< Side by side where they fit, without unused tables, and with larger rows if there is room.
        Paired,  ///< Like Compact, in one type size, so that two runs match.
    };
    explicit RunTables(Arrangement arrangement);

    /// For a slide: only the tables that the question is about, and only the columns that matter. Nothing returns to all.
    void setSlideQuestion(std::optional<Counted> counted);
    /// Reserves the room that the rows of this run need. One without events reserves none.
    void setExpectedRun(const Recording &run);
    void showMoment(const Moment &moment);
    void showData(const QList<TableData> &tables);
    /// Until there is a run, this experiment decides which tables are unused.
    void setNextExperiment(const Experiment &experiment);
    /// A narrow compact arrangement leaves out the scope and the payload of records, unless they differ between requests.
    void findVaryingColumns(const Recording &run);
    /// Outlines the rows whose origin matches, and clears the selection. Empty: none.
    void highlight(const std::function<bool(const Origin &)> &matches);
    void scrollToNewest();
    void setAnimated(bool animated);

    TablePanel &table(ShownTable::Which which) { return panelAt(int(which)); }
    /// Its width shortens no cell, and its height shows the rows that the run is expected to write.
    QSize sizeHint() const override { return m_wanted; }
    QSize minimumSizeHint() const override { return {0, m_minHeight}; }

Q_SIGNALS:
    /// The origin of the row that the user has selected; a default one if there is none.
    void rowSelected(const retrylab::Origin &origin);
    void wantedSizeChanged();

protected:
    bool event(QEvent *event) override;

private:
    using Line = QList<TablePanel *>;

    TablePanel &panelAt(int place);
    void select(TablePanel &source, const std::optional<ShownTable::Row> &selected);
    void markUnused(const Experiment &experiment);
    int expectedRows(const TablePanel &panel) const;
    QList<Line> lines(qreal scale) const;
    int heightOf(const QList<Line> &lines, qreal scale, bool isMinimum = false) const;
    void arrange();
    void place(const QList<Line> &lines, qreal scale);

    bool m_isCompact, m_isPaired;
    QMap<int, TablePanel *> m_panels; ///< By ShownTable::Which, then the custom ones. Each is created on first use.
    QList<TablePanel *> m_used;
    std::optional<Counted> m_slideQuestion;
    Recording m_expectedRun;
    Experiment m_next;
    int m_requestCount = 0;
    bool m_scopesVary = false, m_payloadsVary = false;
    bool m_clientsHaveOwnScopes = false; ///< Also known for a run that is too large to be expected.
    QList<int> m_arranged;               ///< Everything that the last arrangement depended on.
    QSize m_wanted{0, 0};
    int m_minHeight = 0;
};

} // namespace retrylab
