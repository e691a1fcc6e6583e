#pragma once

#include "widgets/theme.h"

#include <QPainter>
#include <QVBoxLayout>
#include <QWidget>

namespace retrylab {

/// The distance between the panels of a page.
constexpr int kPageSpacing = 6;

/// The distance between the edge of a page or column and its contents.
constexpr int kPageMargin = 2 * kPageSpacing;

/// The outermost layout of a page.
inline QVBoxLayout *makePageLayout(QWidget &page)
{
    auto *layout = new QVBoxLayout(&page);
    layout->setContentsMargins(kPageMargin, kPageSpacing, kPageMargin, 2);
    layout->setSpacing(kPageSpacing);
    return layout;
}

/// Stacks the parts of a panel, without margins.
inline QVBoxLayout *makeColumnLayout(QWidget &column)
{
    auto *layout = new QVBoxLayout(&column);
    layout->setContentsMargins({});
    layout->setSpacing(kPageSpacing);
    return layout;
}

/// A rounded panel that stacks its contents vertically.
class Card : public QWidget
{
public:
    explicit Card(const QList<QWidget *> &widgets)
    {
        auto *layout = new QVBoxLayout(this);
        layout->setContentsMargins(kPageSpacing, 4, kPageSpacing, 4);
        layout->setSpacing(4);
        for (QWidget *widget : widgets)
            layout->addWidget(widget);
    }
    QVBoxLayout &contents() { return *static_cast<QVBoxLayout *>(layout()); }

protected:
    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(colorsOf(palette()).line);
        painter.setBrush(colorsOf(palette()).base);
        painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 6, 6);
    }
};

} // namespace retrylab
