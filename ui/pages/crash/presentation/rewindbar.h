#pragma once

#include <QWidget>

#include <functional>

class QSlider;
class QToolButton;

namespace retrylab {

/// A slider for the playback position, with a step button at each end.
class RewindBar : public QWidget
{
    Q_OBJECT
public:
    /// `words` describes a position for screen readers.
    explicit RewindBar(std::function<QString(int)> words, QWidget *parent = nullptr);

    QSlider &slider() { return *m_slider; }
    /// Positions start at 0. Neither setCount() nor setPosition() emits picked().
    void setCount(int count);
    void setPosition(int position);

Q_SIGNALS:
    void picked(int position);

protected:
    void changeEvent(QEvent *event) override;

private:
    void retranslate();
    void updateEnds();

    QToolButton *m_earlier;
    QSlider *m_slider;
    QToolButton *m_later;
};

} // namespace retrylab
