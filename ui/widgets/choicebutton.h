#pragma once

#include <QActionGroup>
#include <QStyleOptionComboBox>
#include <QStylePainter>
#include <QToolButton>

#include <algorithm>
#include <optional>

namespace retrylab {

/// Makes a menu draw the action as a radio button. The menu must be filled anew each time that it opens.
inline void makeExclusive(QAction &action, bool isChosen)
{
    action.setCheckable(true);
    action.setChecked(isChosen);
    (new QActionGroup(&action))->addAction(&action);
}

/// Looks like a combo box, but opens a menu, which can have submenus. Only a long text widens it, if there is room.
class ChoiceButton : public QToolButton
{
public:
    ChoiceButton()
    {
        setPopupMode(QToolButton::InstantPopup);
        setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    }

    /// Makes it exactly wide enough for a text of this width, in pixels.
    void setTextWidth(int width)
    {
        m_textWidth = width + 6;
        updateGeometry();
    }
    QSize sizeHint() const override
    {
        const int em = fontMetrics().height();
        return sizeFor(m_textWidth.value_or(std::clamp(fontMetrics().horizontalAdvance(text()) + 6, 15 * em, 30 * em)));
    }
    QSize minimumSizeHint() const override { return sizeFor(m_textWidth.value_or(3 * fontMetrics().height())); }
    /// The text, elided if it does not fit.
    QString shownText() const
    {
        const QStyleOptionComboBox option = comboOption();
        const int room = style()->subControlRect(QStyle::CC_ComboBox, &option, QStyle::SC_ComboBoxEditField, this).width();
        return fontMetrics().elidedText(text(), Qt::ElideRight, room - 4);
    }

protected:
    void paintEvent(QPaintEvent *) override
    {
        QStylePainter painter(this);
        QStyleOptionComboBox option = comboOption();
        option.currentText = shownText();
        painter.drawComplexControl(QStyle::CC_ComboBox, option);
        painter.drawControl(QStyle::CE_ComboBoxLabel, option);
    }

private:
    QStyleOptionComboBox comboOption() const
    {
        QStyleOptionComboBox option;
        option.initFrom(this);
        return option;
    }
    /// `width` is that of the text.
    QSize sizeFor(int width) const
    {
        const QStyleOptionComboBox option = comboOption();
        const int em = fontMetrics().height();
        return style()->sizeFromContents(QStyle::CT_ComboBox, &option, {width, em + 2}, this);
    }

    std::optional<int> m_textWidth;
};

} // namespace retrylab
