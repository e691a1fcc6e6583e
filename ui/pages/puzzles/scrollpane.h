#pragma once

#include <QEvent>
#include <QScrollArea>
#include <QVBoxLayout>

#include <algorithm>

namespace retrylab {

/// Stacks widgets, and is as high as they need, up to a percentage of its parent's height. Beyond that, it scrolls.
class ScrollPane : public QScrollArea
{
public:
    ScrollPane(QWidget *parent, int maxPercent, const QList<QWidget *> &parts) : QScrollArea(parent), m_maxPercent(maxPercent)
    {
        auto *content = new QWidget;
        auto *column = new QVBoxLayout(content);
        column->setContentsMargins({});
        column->setSpacing(3);
        for (QWidget *part : parts)
            column->addWidget(part);
        setWidget(content);
        content->setAutoFillBackground(false);
        viewport()->setAutoFillBackground(false);
        setWidgetResizable(true);
        setFrameShape(QFrame::NoFrame);
        setFocusPolicy(Qt::NoFocus);
        setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Maximum);
        parent->installEventFilter(this);
    }

    void setMaxPercent(int percent)
    {
        m_maxPercent = percent;
        updateGeometry();
    }

    QSize minimumSizeHint() const override { return {0, 0}; }
    QSize sizeHint() const override { return {0, std::min(neededHeight(), parentWidget()->height() * m_maxPercent / 100)}; }

protected:
    bool event(QEvent *event) override
    {
        if (event->type() == QEvent::Resize)
            fit();
        return QScrollArea::event(event);
    }

    bool eventFilter(QObject *watched, QEvent *event) override
    {
        if (event->type() == (watched == widget() ? QEvent::LayoutRequest : QEvent::Resize))
            fit();
        return QScrollArea::eventFilter(watched, event);
    }

private:
    int neededHeight() const
    {
        return widget()->hasHeightForWidth() ? widget()->heightForWidth(width()) : widget()->sizeHint().height();
    }

    /// An automatic scroll bar narrows the text, and so can keep itself needed.
    void fit()
    {
        updateGeometry();
        const Qt::ScrollBarPolicy policy = neededHeight() > height() ? Qt::ScrollBarAlwaysOn : Qt::ScrollBarAlwaysOff;
        if (policy != verticalScrollBarPolicy())
            setVerticalScrollBarPolicy(policy);
    }

    int m_maxPercent;
};

} // namespace retrylab
