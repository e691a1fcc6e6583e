#pragma once

#include "views/timeline/scenepainter.h"

#include <QVariantAnimation>

#include <functional>

namespace retrylab {

/// Moves the messages of a step along their arrows.
class MessageAnimation
{
public:
    /// Repaints `view` while it runs. `scene` is called only when there may be something to animate.
    MessageAnimation(QWidget &view, std::function<const Scene &()> scene);

    void setEnabled(bool isEnabled);
    bool isRunning() const { return m_progress.state() == QAbstractAnimation::Running; }
    /// Call when the view's position has changed.
    void follow(qsizetype from, qsizetype to);
    void stop() { m_progress.stop(); }
    void applyTo(SceneState &state) const;

private:
    QWidget &m_view;
    std::function<const Scene &()> m_scene;
    QVariantAnimation m_progress;
    qsizetype m_from = 0;
    bool m_isEnabled = false;
};

} // namespace retrylab
