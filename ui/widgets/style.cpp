#include "widgets/style.h"

#include "widgets/theme.h"

#include <QAbstractButton>
#include <QFrame>
#include <QPainter>
#include <QPlainTextEdit>
#include <QStyleFactory>
#include <QStyleOption>

#include <cmath>

namespace retrylab {

namespace {

/// At a fractional scale, the top and left lines of a frame would be drawn outside it, so it gets one more pixel.
bool isBetweenPixels(const QWidget *widget)
{
    const qreal ratio = qobject_cast<const QFrame *>(widget) ? widget->devicePixelRatioF() : 1;
    return ratio != std::floor(ratio);
}

bool hasKeyboardFocus(const QStyleOption &option)
{
    return option.state.testFlag(QStyle::State_HasFocus) && option.state.testFlag(QStyle::State_KeyboardFocusChange);
}

/// The room for the arrow of a tool button that opens a menu. Fusion would draw the arrow in the corner, over the text.
int menuArrowWidth(const QStyleOption *option)
{
    const auto *tool = qstyleoption_cast<const QStyleOptionToolButton *>(option);
    const bool hasArrow = tool && tool->features.testFlag(QStyleOptionToolButton::HasMenu) &&
                          !tool->features.testFlag(QStyleOptionToolButton::MenuButtonPopup);
    return hasArrow ? option->fontMetrics.height() * 4 / 5 : 0;
}

void paintFocusRing(QPainter &painter, const QStyleOption &option, int width)
{
    painter.save();
    painter.setPen(QPen(option.palette.color(QPalette::Highlight), width, Qt::SolidLine, Qt::SquareCap, Qt::MiterJoin));
    painter.setBrush(Qt::NoBrush);
    painter.drawRect(option.rect.adjusted(width / 2, width / 2, -(width + 1) / 2, -(width + 1) / 2));
    painter.restore();
}

/// The fill and the text colour of a primary or checked button.
std::optional<std::pair<QColor, QColor>> accentOf(const QStyleOption &option, const QWidget *widget)
{
    const auto *button = qobject_cast<const QAbstractButton *>(widget);
    if (!button || !option.state.testFlag(QStyle::State_Enabled))
        return std::nullopt;
    if (button->property(kPrimaryProperty).toBool())
        return std::pair(colorsOf(option.palette).transaction, colorsOf(option.palette).base);
    if (button->isChecked())
        return std::pair(colorsOf(option.palette).transactionFill, colorsOf(option.palette).text);
    return std::nullopt;
}

void paintButtonPanel(QPainter &painter, const QStyleOption &option, const QWidget *widget)
{
    const Colors &colors = colorsOf(option.palette);
    const auto accent = accentOf(option, widget);
    const bool isEnabled = option.state.testFlag(QStyle::State_Enabled);
    QColor fill = accent ? accent->first : isEnabled ? option.palette.color(QPalette::Button) : colors.window;
    if (option.state.testFlag(QStyle::State_Sunken))
        fill = fill.darker(118);
    else if (isEnabled && option.state.testFlag(QStyle::State_MouseOver))
        fill = colors.dark ? fill.lighter(118) : fill.darker(106);
    const auto *push = qstyleoption_cast<const QStyleOptionButton *>(&option);
    const bool isDefault = push && push->features.testFlag(QStyleOptionButton::DefaultButton);
    const qreal width = hasKeyboardFocus(option) ? 2 : 1;
    const QColor highlight = accent ? colors.text : option.palette.color(QPalette::Highlight);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(hasKeyboardFocus(option) || isDefault ? highlight : accent ? colors.transaction : colors.line, width));
    painter.setBrush(fill);
    painter.drawRoundedRect(QRectF(option.rect).adjusted(width / 2, width / 2, -width / 2, -width / 2), 4, 4);
    painter.restore();
}

/// Returns false for elements that Fusion draws.
bool paintFlat(QStyle::ControlElement element, const QStyleOption &option, QPainter &painter)
{
    const Colors &colors = colorsOf(option.palette);
    const QRect &rect = option.rect;
    const QRect bottomLine(rect.left(), rect.bottom(), rect.width(), 1);
    const auto *header = qstyleoption_cast<const QStyleOptionHeader *>(&option);
    if (element == QStyle::CE_TabBarTabShape) {
        const bool isSelected = option.state.testFlag(QStyle::State_Selected);
        if (isSelected || option.state.testFlag(QStyle::State_MouseOver))
            painter.fillRect(bottomLine.adjusted(4, -2, -4, 0), isSelected ? colors.transaction : colors.line);
    } else if (element == QStyle::CE_Splitter) {
        if (option.state.testFlag(QStyle::State_MouseOver))
            painter.fillRect(rect, colors.line);
    } else if (element == QStyle::CE_ToolBar) {
        painter.fillRect(rect, colors.window);
        painter.fillRect(bottomLine, colors.line);
    } else if (element == QStyle::CE_HeaderSection && header) {
        painter.fillRect(rect, option.state.testFlag(QStyle::State_Sunken) ? colors.line : colors.base);
        painter.fillRect(bottomLine, colors.line);
    } else {
        return false;
    }
    return true;
}

} // namespace

Style::Style() : QProxyStyle(QStyleFactory::create(QStringLiteral("Fusion"))) {}

/// Fusion reads the overflow icon from an image file, which makes Qt load every image plugin at start-up.
QIcon Style::standardIcon(StandardPixmap which, const QStyleOption *option, const QWidget *widget) const
{
    return which == SP_ToolBarHorizontalExtensionButton ? glyphIcon(Glyph::More)
                                                        : QProxyStyle::standardIcon(which, option, widget);
}

int Style::pixelMetric(PixelMetric metric, const QStyleOption *option, const QWidget *widget) const
{
    if (metric == PM_TabBarTabHSpace && widget && widget->property("narrowTabs").toBool())
        return 14;
    if (metric == PM_SplitterWidth)
        return 6;
    return QProxyStyle::pixelMetric(metric, option, widget) + (metric == PM_DefaultFrameWidth && isBetweenPixels(widget));
}

QSize Style::sizeFromContents(ContentsType type, const QStyleOption *option, const QSize &size, const QWidget *widget) const
{
    // The language switch uses a taller font. If the menu bar had to grow for it, the bar could hide it behind a button.
    if (type == CT_MenuBarItem)
        return QProxyStyle::sizeFromContents(type, option, {size.width(), option->fontMetrics.height()}, widget);
    return QProxyStyle::sizeFromContents(type, option, size, widget) + QSize(menuArrowWidth(option), 0);
}

void Style::drawMenuButton(QStyleOptionToolButton button, QPainter &painter, const QWidget *widget) const
{
    const int arrowWidth = menuArrowWidth(&button);
    button.features.setFlag(QStyleOptionToolButton::HasMenu, false);
    QStyleOptionToolButton panel = button;
    panel.text.clear();
    panel.icon = {};
    drawComplexControl(CC_ToolButton, &panel, &painter, widget);
    button.rect.adjust(2, 0, -arrowWidth, 0);
    drawControl(CE_ToolButtonLabel, &button, &painter, widget);
    panel.rect = QRect(button.rect.right() - 3, 0, arrowWidth, panel.rect.height());
    drawPrimitive(PE_IndicatorArrowDown, &panel, &painter, widget);
}

template<typename Option>
void Style::drawLabel(ControlElement element, const QStyleOption *option, QPainter *painter, const QWidget *widget) const
{
    const auto *typed = qstyleoption_cast<const Option *>(option);
    const auto accent = accentOf(*option, widget);
    if (!typed || !accent)
        return QProxyStyle::drawControl(element, option, painter, widget);
    Option recoloured = *typed;
    recoloured.palette.setColor(QPalette::ButtonText, accent->second);
    recoloured.palette.setColor(QPalette::WindowText, accent->second); // Of an arrow.
    if (!typed->icon.isNull() && widget->property(kPrimaryProperty).toBool())
        recoloured.icon = typed->icon.pixmap(typed->iconSize, widget->devicePixelRatioF(), QIcon::Selected);
    QProxyStyle::drawControl(element, &recoloured, painter, widget);
}

void Style::drawControl(ControlElement element, const QStyleOption *option, QPainter *painter, const QWidget *widget) const
{
    if (element == CE_PushButtonLabel)
        return drawLabel<QStyleOptionButton>(element, option, painter, widget);
    if (element == CE_ToolButtonLabel)
        return drawLabel<QStyleOptionToolButton>(element, option, painter, widget);
    if (element == CE_PushButtonBevel && hasKeyboardFocus(*option)) // A flat button has no panel otherwise.
        paintButtonPanel(*painter, *option, widget);
    if (paintFlat(element, *option, *painter))
        return;
    const auto *frame = qstyleoption_cast<const QStyleOptionFrame *>(option);
    const bool isFrameless = element == CE_ShapedFrame && widget && widget->property(kFramelessProperty).toBool();
    if (element == CE_ShapedFrame && frame && !isFrameless && isBetweenPixels(widget)) {
        QStyleOptionFrame within = *frame;
        within.rect.adjust(1, 1, 0, 0);
        QProxyStyle::drawControl(element, &within, painter, widget);
    } else if (!isFrameless) {
        QProxyStyle::drawControl(element, option, painter, widget);
    }
    if (element == CE_ShapedFrame && hasKeyboardFocus(*option))
        paintFocusRing(*painter, *option, 1);
}

void Style::drawComplexControl(ComplexControl control, const QStyleOptionComplex *option, QPainter *painter,
                               const QWidget *widget) const
{
    const auto *slider = qstyleoption_cast<const QStyleOptionSlider *>(option);
    if (control == CC_ScrollBar && slider)
        return drawScrollBar(*slider, *painter, widget);
    if (control == CC_ToolButton && menuArrowWidth(option) > 0)
        return drawMenuButton(*qstyleoption_cast<const QStyleOptionToolButton *>(option), *painter, widget);
    if (control == CC_ToolButton && accentOf(*option, widget)) // A tool bar draws no panel until the pointer is over it.
        paintButtonPanel(*painter, *option, widget);
    QProxyStyle::drawComplexControl(control, option, painter, widget);
    if (control == CC_Slider && hasKeyboardFocus(*option))
        paintFocusRing(*painter, *option, 2);
}

void Style::drawScrollBar(const QStyleOptionSlider &bar, QPainter &painter, const QWidget *widget) const
{
    const Colors &colors = colorsOf(bar.palette);
    const bool isVertical = bar.orientation == Qt::Vertical;
    painter.fillRect(bar.rect, colors.window);
    if (!bar.state.testFlag(State_Enabled) || bar.maximum == bar.minimum)
        return;
    const bool isHeld = bar.activeSubControls.testFlag(SC_ScrollBarSlider) &&
                        bar.state.testAnyFlags(State_Sunken | State_MouseOver);
    const QRect slider = subControlRect(CC_ScrollBar, &bar, SC_ScrollBarSlider, widget);
    painter.fillRect(isVertical ? slider.adjusted(3, 1, -3, -1) : slider.adjusted(1, 3, -1, -3),
                     isHeld ? colors.dim : colors.line);
    for (const SubControl end : {SC_ScrollBarSubLine, SC_ScrollBarAddLine}) {
        QStyleOptionSlider arrow = bar;
        arrow.rect = subControlRect(CC_ScrollBar, &bar, end, widget).adjusted(3, 3, -3, -3);
        proxy()->drawPrimitive(end == SC_ScrollBarSubLine ? (isVertical ? PE_IndicatorArrowUp : PE_IndicatorArrowLeft)
                                                          : (isVertical ? PE_IndicatorArrowDown : PE_IndicatorArrowRight),
                               &arrow, &painter, widget);
    }
}

void Style::drawPrimitive(PrimitiveElement element, const QStyleOption *option, QPainter *painter, const QWidget *widget) const
{
    if (element == PE_PanelButtonCommand)
        return paintButtonPanel(*painter, *option, widget);
    QProxyStyle::drawPrimitive(element, option, painter, widget);
    const Colors &colors = colorsOf(option->palette);
    const bool isTextField = element == PE_FrameLineEdit || (element == PE_Frame && qobject_cast<const QPlainTextEdit *>(widget));
    if (colors.dark && isTextField && !option->state.testFlag(State_HasFocus)) {
        painter->save();
        painter->setPen(colors.line);
        painter->setBrush(Qt::NoBrush);
        painter->drawRect(option->rect.adjusted(0, 0, -1, -1));
        painter->restore();
    }
    if (!colors.dark || (element != PE_IndicatorCheckBox && element != PE_IndicatorRadioButton))
        return;
    // Fusion's outline is darker than a dark window.
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(option->state.testFlag(State_HasFocus) ? option->palette.color(QPalette::Highlight) : colors.dim);
    painter->setBrush(Qt::NoBrush);
    const QRectF frame = QRectF(option->rect).adjusted(0.5, 0.5, -0.5, -0.5);
    if (element == PE_IndicatorCheckBox)
        painter->drawRoundedRect(frame, 2, 2);
    else
        painter->drawEllipse(frame);
    painter->restore();
}

} // namespace retrylab
