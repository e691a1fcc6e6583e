#pragma once

#include "checker/outcomeclass.h"
#include "search/sharelist.h"

namespace retrylab {

/// What a search has found, a row for each way to end.
class EndingList : public ShareList
{
    Q_OBJECT
public:
    explicit EndingList(QWidget *parent = nullptr);

    /// What a user has chosen stays chosen, wherever it is among the new ones. Else it is the first that has a story.
    void setEndings(const QList<Ending> &endings);
    const QList<Ending> &endings() const { return m_endings; }
    /// Nullptr: none is.
    const Ending *chosen() const;
    void setTitle(const QString &title);

protected:
    QList<Row> rows() const override;
    QString title() const override { return m_title; }
    void paintSign(QPainter &painter, const Colors &colors, int row, const QPointF &at, qreal r) const override;
    QColor inkOf(int row, const Colors &colors) const override;

private:
    int usualRow() const; ///< -1: none has a story.
    static void tellAttack(const Ending &one, Row &row);
    static void tellOrders(const Ending &one, Row &row);
    static void tellChance(const Ending &one, Row &row);

    QList<Ending> m_endings;
    QString m_title;
};

} // namespace retrylab
