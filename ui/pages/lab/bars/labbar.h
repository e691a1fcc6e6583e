#pragma once

#include "widgets/card.h"

#include <QHBoxLayout>

namespace retrylab {

/// A tinted strip above the Lab's trace, which says where the run on the page comes from.
class LabBar : public QWidget
{
protected:
    LabBar() : m_row(new QHBoxLayout(this)) { m_row->setContentsMargins(kPageSpacing, 3, kPageSpacing, 4); }

    QHBoxLayout &row() const { return *m_row; }
    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        painter.fillRect(rect(), colorsOf(palette()).transactionFill);
        painter.fillRect(0, height() - 1, width(), 1, colorsOf(palette()).line);
    }

private:
    QHBoxLayout *m_row;
};

} // namespace retrylab
