#include "widgets/segmentedcontrol.h"

#include "widgets/theme.h"

#include <QBoxLayout>
#include <QButtonGroup>
#include <QPainter>
#include <QRadioButton>

namespace retrylab {

namespace {

class Segment : public QRadioButton
{
public:
    Segment()
    {
        setSizePolicy(QSizePolicy::MinimumExpanding, QSizePolicy::Fixed);
        setFocusPolicy(Qt::TabFocus); // After a click, the presenter's keys must still reach the window.
    }
    QSize sizeHint() const override
    {
        const int em = fontMetrics().height();
        return {QFontMetrics(boldFont()).horizontalAdvance(text()) + em / 2, em * 3 / 2};
    }
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    bool hitButton(const QPoint &at) const override { return rect().contains(at); }
    void paintEvent(QPaintEvent *) override
    {
        const Colors &colors = colorsOf(palette());
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        if (isChecked() || hasFocus()) {
            painter.setPen(hasFocus() ? QPen(palette().color(QPalette::Highlight), 2) : QPen(colors.ghost));
            painter.setBrush(colors.base);
            const qreal inset = painter.pen().widthF() / 2;
            painter.drawRoundedRect(QRectF(rect()).adjusted(inset, inset, -inset, -inset), 4, 4);
        }
        painter.setPen(isChecked() || underMouse() ? colors.text : colors.dim);
        painter.setFont(isChecked() ? boldFont() : font());
        painter.drawText(rect(), Qt::AlignCenter, text());
    }

private:
    QFont boldFont() const
    {
        QFont bold = font();
        bold.setBold(true);
        return bold;
    }
};

} // namespace

SegmentedControl::SegmentedControl(const char *name, int count) : m_group(new QButtonGroup(this))
{
    setObjectName(QString::fromLatin1(name));
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(2, 2, 2, 2);
    row->setSpacing(0);
    for (int index = 0; index < count; ++index) {
        auto *button = new Segment;
        m_group->addButton(button, index);
        row->addWidget(button);
    }
    // An arrow key toggles the next button without clicking it.
    connect(m_group, &QButtonGroup::idToggled, this, [this](int index, bool isChecked) {
        keepFocusOnCurrent();
        if (isChecked)
            Q_EMIT picked(index);
    });
}

/// A focus ring on another segment would look like a second choice.
void SegmentedControl::keepFocusOnCurrent()
{
    QAbstractButton *checked = m_group->checkedButton();
    for (QAbstractButton *button : m_group->buttons()) {
        if (checked && button->hasFocus())
            checked->setFocus();
    }
    for (QAbstractButton *button : m_group->buttons())
        button->setFocusPolicy(!checked || button == checked ? Qt::TabFocus : Qt::NoFocus);
}

void SegmentedControl::setSegment(int index, const QString &text, const QString &toolTip)
{
    segment(index)->setText(text);
    segment(index)->setToolTip(toolTip);
    segment(index)->setAccessibleDescription(toolTip);
}

QAbstractButton *SegmentedControl::segment(int index) const
{
    return m_group->button(index);
}

int SegmentedControl::current() const
{
    return m_group->checkedId();
}

void SegmentedControl::setCurrent(int index)
{
    const QSignalBlocker blocker(this);
    m_group->setExclusive(index >= 0); // An exclusive group cannot be cleared.
    if (QAbstractButton *button = index >= 0 ? segment(index) : m_group->checkedButton())
        button->setChecked(index >= 0);
    m_group->setExclusive(true);
}

void SegmentedControl::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(palette().color(QPalette::Midlight).darker(colorsOf(palette()).dark ? 100 : 103));
    painter.drawRoundedRect(rect(), 5, 5);
}

} // namespace retrylab
