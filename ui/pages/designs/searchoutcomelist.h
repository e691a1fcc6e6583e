#pragma once

#include "simulation/search/searchoutcome.h"
#include "views/search/sharelist.h"

namespace retrylab {

/// The results of a search, with one row for each class of outcome.
class SearchOutcomeList : public ShareList
{
    Q_OBJECT
public:
    explicit SearchOutcomeList(QWidget *parent = nullptr);

    /// Keeps the user's selection, even if its row moves. Otherwise selects the first outcome that has a trace.
    void setSearchOutcomes(const QList<SearchOutcome> &endings);
    const QList<SearchOutcome> &endings() const { return m_outcomes; }
    /// Returns nullptr if nothing is selected.
    const SearchOutcome *chosen() const;
    void setTitle(const QString &title);

protected:
    QList<Row> rows() const override;
    QString title() const override { return m_title; }
    void paintSign(QPainter &painter, const Colors &colors, int row, const QPointF &at, qreal r) const override;
    QColor inkOf(int row, const Colors &colors) const override;

private:
    int defaultRow() const; ///< The first row with a trace, or -1.
    static void describeAttack(const SearchOutcome &one, Row &row);
    static void describeInterleavings(const SearchOutcome &one, Row &row);
    static void describeRandom(const SearchOutcome &one, Row &row);

    QList<SearchOutcome> m_outcomes;
    QString m_title;
};

} // namespace retrylab
