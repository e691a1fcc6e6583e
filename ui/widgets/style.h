#pragma once

#include <QProxyStyle>
#include <QStyleOption>

namespace retrylab {

/// Set this property to true on the button that starts a page's work.
inline constexpr char kPrimaryProperty[] = "primary";
/// Set this property to true on a view whose frame should appear only as its focus ring.
inline constexpr char kFramelessProperty[] = "frameless";

/// The look of all standard widgets: Fusion, but flat, with visible focus rings and check boxes. Colours come from the theme.
///
/// Flat fills are also faster. Qt wakes other threads to draw Fusion's gradients.
class Style : public QProxyStyle
{
public:
    Style();

    QIcon standardIcon(StandardPixmap which, const QStyleOption *option, const QWidget *widget) const override;
    int pixelMetric(PixelMetric metric, const QStyleOption *option, const QWidget *widget) const override;
    QSize sizeFromContents(ContentsType type, const QStyleOption *option, const QSize &size,
                           const QWidget *widget) const override;
    void drawControl(ControlElement element, const QStyleOption *option, QPainter *painter, const QWidget *widget) const override;
    void drawComplexControl(ComplexControl control, const QStyleOptionComplex *option, QPainter *painter,
                            const QWidget *widget) const override;
    void drawPrimitive(PrimitiveElement element, const QStyleOption *option, QPainter *painter,
                       const QWidget *widget) const override;

private:
    void drawMenuButton(QStyleOptionToolButton button, QPainter &painter, const QWidget *widget) const;
    void drawScrollBar(const QStyleOptionSlider &bar, QPainter &painter, const QWidget *widget) const;
    template<typename Option>
    void drawLabel(ControlElement element, const QStyleOption *option, QPainter *painter, const QWidget *widget) const;
};

} // namespace retrylab
