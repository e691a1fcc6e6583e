#pragma once

#include <QPushButton>

namespace retrylab {

/// A small button that is tinted by a result, or looks like a link. Its owner decides whether it is checked.
class ChipButton : public QPushButton
{
public:
    enum class Look { Plain, Good, Warning, Bad, Link };

    ChipButton(const char *name, Look look);

    void setLook(Look look);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void nextCheckState() override {}
    void paintEvent(QPaintEvent *event) override;

private:
    Look m_look;
};

} // namespace retrylab
