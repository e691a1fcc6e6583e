#pragma once

#include "pages/durability/commitmodel.h"

#include <QTreeWidget>

namespace retrylab {

/// Lists the phases of a commit, each with the verdicts of a power cut just after it. A phase expands to its file operations.
class PhaseTree : public QTreeWidget
{
    Q_OBJECT
public:
    explicit PhaseTree(CommitModel &model, QWidget *parent = nullptr);

    /// The cut after the selected row.
    std::optional<CommitModel::CutPoint> selectedCut() const;

Q_SIGNALS:
    void cutSelected();

protected:
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;
    void drawRow(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override;

private:
    void rebuild();
    void updateTexts();
    void fitRows();
    void fitColumns();
    CommitModel::CutPoint cutOf(const QTreeWidgetItem &item) const;

    CommitModel &m_model;
};

} // namespace retrylab
