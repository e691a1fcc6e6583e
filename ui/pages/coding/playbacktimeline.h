#pragma once

#include "views/timeline/scene.h"

#include <QWidget>

#include <memory>
#include <optional>

namespace retrylab {

struct Playback;

/// The sequence diagram of a Playback, up to a position.
class PlaybackTimeline : public QWidget
{
    Q_OBJECT
public:
    PlaybackTimeline();

    /// `position` is the number of events that have happened.
    void showPlayback(std::shared_ptr<const Playback> playback, int position);
    const Scene &scene();

Q_SIGNALS:
    void positionPicked(int position);

protected:
    void paintEvent(QPaintEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    bool event(QEvent *event) override;

private:
    QPointF origin();

    std::shared_ptr<const Playback> m_playback;
    int m_position = 0;
    SceneFont m_font;
    std::optional<Scene> m_scene; ///< Laid out when it is needed.
};

} // namespace retrylab
