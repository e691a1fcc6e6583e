#pragma once

#include <QWidget>

class QAbstractButton;
class QButtonGroup;

namespace retrylab {

/// A row of exclusive choices that are all visible. For the keyboard and screen readers, it is a group of radio buttons.
class SegmentedControl : public QWidget
{
    Q_OBJECT

public:
    SegmentedControl(const char *name, int count);

    void setSegment(int index, const QString &text, const QString &toolTip);
    QAbstractButton *segment(int index) const;
    int current() const;
    /// Emits no signal. With -1, no segment is chosen.
    void setCurrent(int index);

Q_SIGNALS:
    void picked(int index);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void keepFocusOnCurrent();

    QButtonGroup *m_group;
};

} // namespace retrylab
