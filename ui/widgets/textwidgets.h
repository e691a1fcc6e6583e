#pragma once

#include "widgets/theme.h"

#include <QLabel>
#include <QPainter>
#include <QToolButton>

namespace retrylab {

/// The bold title of a group of controls.
class SectionTitle : public QLabel
{
public:
    SectionTitle()
    {
        QFont bold;
        bold.setBold(true);
        setFont(bold);
        setTextFormat(Qt::PlainText);
    }
};

/// Secondary text, in the theme's dim colour.
class NoteLabel : public QLabel
{
public:
    NoteLabel()
    {
        setTextFormat(Qt::PlainText);
        setForegroundRole(QPalette::PlaceholderText);
    }
};

/// A minor action, drawn as a link so that it does not compete with the page's primary button.
class LinkButton : public QToolButton
{
public:
    explicit LinkButton(const char *name)
    {
        setObjectName(QString::fromLatin1(name));
        setCursor(Qt::PointingHandCursor);
        setFocusPolicy(Qt::TabFocus); // After a click, Space must not repeat it.
    }
    QSize sizeHint() const override { return fontMetrics().size(0, text()) + QSize(4, 4); }
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        QFont link = font();
        link.setUnderline(isEnabled() && (underMouse() || isChecked()));
        painter.setFont(link);
        painter.setPen(palette().color(isEnabled() ? QPalette::Link : QPalette::WindowText));
        painter.drawText(rect().adjusted(1, 0, 0, 0), Qt::AlignVCenter, text());
        if (hasFocus())
            painter.drawRect(rect().adjusted(0, 0, -1, -1));
    }
};

} // namespace retrylab
