#pragma once

#include "widgets/fieldcolumn.h"
#include "widgets/theme.h"

#include <QBoxLayout>
#include <QPainter>

namespace retrylab {

/// A scrolling column on the background of pictures and tables.
inline QScrollArea *makeWhiteColumn(QWidget *content)
{
    content->setBackgroundRole(QPalette::Base);
    content->setAutoFillBackground(true);
    return new FieldColumn(content);
}

/// Adds a field below its title to a row or a column of fields.
inline void addTitledField(QBoxLayout &fields, QWidget *title, QWidget *field)
{
    auto *pair = new QVBoxLayout;
    pair->setSpacing(3);
    pair->addWidget(title);
    pair->addWidget(field);
    fields.addLayout(pair);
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
