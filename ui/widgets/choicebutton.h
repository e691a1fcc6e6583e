#pragma once

#include <QStyleOptionComboBox>
#include <QStylePainter>
#include <QToolButton>

namespace retrylab {

/// Looks like a combo box, but opens a menu, which can have submenus. Its width does not depend on its text.
class ChoiceButton : public QToolButton
{
public:
    ChoiceButton()
    {
        setPopupMode(QToolButton::InstantPopup);
        setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    }

    QSize sizeHint() const override { return sizeFor(15); }
    QSize minimumSizeHint() const override { return sizeFor(3); }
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
    /// `width` is that of the text, in line heights.
    QSize sizeFor(int width) const
    {
        const QStyleOptionComboBox option = comboOption();
        const int em = fontMetrics().height();
        return style()->sizeFromContents(QStyle::CT_ComboBox, &option, {width * em, em + 2}, this);
    }
};

} // namespace retrylab
