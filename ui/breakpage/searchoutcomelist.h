#pragma once

#include "checker/outcomeclass.h"
#include "search/sharelist.h"

namespace retrylab {

/// What a search has found, a row for each way to end.
class SearchOutcomeList : public ShareList
{
    Q_OBJECT
public:
    explicit SearchOutcomeList(QWidget *parent = nullptr);

    /// What a user has chosen stays chosen, wherever it is among the new ones. Else it is the first that has a story.
    void setSearchOutcomes(const QList<SearchOutcome> &endings);
    const QList<SearchOutcome> &endings() const { return m_outcomes; }
    /// Nullptr: none is.
    const SearchOutcome *chosen() const;
    void setTitle(const QString &title);

protected:
    QList<Row> rows() const override;
    QString title() const override { return m_title; }
    void paintSign(QPainter &painter, const Colors &colors, int row, const QPointF &at, qreal r) const override;
    QColor inkOf(int row, const Colors &colors) const override;

private:
    int usualRow() const; ///< -1: none has a story.
    static void describeAttack(const SearchOutcome &one, Row &row);
    static void describeInterleavings(const SearchOutcome &one, Row &row);
    static void describeRandom(const SearchOutcome &one, Row &row);

    QList<SearchOutcome> m_outcomes;
    QString m_title;
};

} // namespace retrylab
