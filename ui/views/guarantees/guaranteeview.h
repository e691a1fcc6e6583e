#pragma once

#include "views/guarantees/guaranteemodel.h"

#include <QTableView>

namespace retrylab {

/// Shows a table of guarantees, with its columns fitted to the width. A click or Enter chooses a failure.
class GuaranteeView : public QTableView
{
    Q_OBJECT
public:
    /// Only an interactive view marks its failures as playable.
    explicit GuaranteeView(bool isInteractive = true);

    void setTable(const GuaranteeTable &table);
    const GuaranteeTable &table() const { return m_model.table(); }
    /// Lays out the table for its current width and font, and returns the height at which it needs no scrolling.
    int fitCells();
    /// The rows then share any height that they do not need.
    void setFillsHeight(bool fills) { m_fillsHeight = fills; }
    /// Lets a narrow view, or that of a figure, use GuaranteeModel::setCompact().
    void allowCompact() { m_mayBeCompact = true; }
    /// Whether no title or result is wrapped.
    bool hasRoomForLabels() const;

Q_SIGNALS:
    void counterexampleChosen(const retrylab::Experiment &experiment);

protected:
    void resizeEvent(QResizeEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void choose(const QModelIndex &index);
    int naturalWidth(int column) const;

    GuaranteeModel m_model;
    bool m_isInteractive;
    bool m_fillsHeight = false, m_mayBeCompact = false;
};

} // namespace retrylab
