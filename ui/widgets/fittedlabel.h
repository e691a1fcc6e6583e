#pragma once

#include <QLabel>

namespace retrylab {

/// Plain text in the largest font that fits, wrapped if that helps. It never requests space, so the layout does not shift when
/// the text changes.
class FittedLabel : public QLabel
{
    Q_OBJECT
public:
    explicit FittedLabel(QWidget *parent = nullptr);

    /// The smallest and the largest font size to use.
    void setPixelRange(int least, int most);
    /// Hides QLabel::setText(), which is not virtual. Call it through this type.
    void setText(const QString &text);
    /// Whether all the text is visible.
    bool isWhole() const { return m_isWhole || text().isEmpty(); }

    bool hasHeightForWidth() const override { return false; }
    QSize sizeHint() const override { return {0, 0}; }
    QSize minimumSizeHint() const override { return {0, 0}; }

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void showEvent(QShowEvent *event) override;

private:
    void fit();

    int m_minPixels = 8, m_maxPixels = 40;
    bool m_isWhole = true;
};

} // namespace retrylab
