#pragma once

#include "session/showncommit.h"
#include "widgets/accessibleitemlist.h"

#include <QWidget>

namespace retrylab {

/// The worst outcome of a power cut and the cost of a commit, with the levels down and the journal modes across.
class SettingsGrid : public QWidget, public AccessibleItemList
{
    Q_OBJECT
public:
    SettingsGrid();

    /// Every level of one journal mode, and then those of the next.
    void setResults(const QList<SettingResult> &results);
    const QList<SettingResult> &results() const { return m_results; }
    /// Draws a frame around this cell, if the grid has it.
    void setChosen(const FileSettings &settings);
    QRectF cellRect(int item) const;
    /// The titles of the columns, then each row with its title.
    QList<QStringList> cellTexts() const;
    /// What the cells are, for a copy.
    static QString footnote();

    int itemCount() const override { return int(m_results.size()); }
    int currentItem() const override { return m_current; }
    QString itemText(int item) const override;
    int heightForWidth(int width) const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void picked(const retrylab::FileSettings &settings);

protected:
    void changeEvent(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    int columnCount() const;
    qreal titleWidth() const;
    qreal rowHeight(qreal width) const;
    void paintCell(QPainter &painter, int item) const;

    QList<SettingResult> m_results;
    int m_chosen = -1, m_current = 0;
};

} // namespace retrylab
