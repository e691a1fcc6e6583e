#pragma once

#include "widgets/fieldcolumn.h"
#include "widgets/theme.h"

#include <QPainter>

namespace retrylab {

/// A scrolling column on the background of pictures and tables.
inline QScrollArea *makeWhiteColumn(QWidget *content)
{
    content->setBackgroundRole(QPalette::Base);
    content->setAutoFillBackground(true);
    return new FieldColumn(content);
}

/// The line between two columns.
class ColumnLine : public QWidget
{
public:
    ColumnLine() { setFixedWidth(1); }

protected:
    void paintEvent(QPaintEvent *) override { QPainter(this).fillRect(rect(), colorsOf(palette()).line); }
};

} // namespace retrylab
