#include "views/timeline/messageanimation.h"

#include "views/timeline/scene.h"

#include <QWidget>

#include <algorithm>

namespace retrylab {

namespace {

constexpr int kTravelMs = 240;
constexpr int kMaxEventsPerStep = 8; ///< A longer jump is not animated.

} // namespace

MessageAnimation::MessageAnimation(QWidget &view, std::function<const Scene &()> scene) : m_view(view), m_scene(std::move(scene))
{
    m_progress.setStartValue(0.0);
    m_progress.setEndValue(1.0);
    m_progress.setDuration(kTravelMs);
    QObject::connect(&m_progress, &QVariantAnimation::valueChanged, &view, qOverload<>(&QWidget::update));
    QObject::connect(&m_progress, &QVariantAnimation::stateChanged, &view, qOverload<>(&QWidget::update));
}

void MessageAnimation::setEnabled(bool isEnabled)
{
    m_isEnabled = isEnabled;
    stop();
}

void MessageAnimation::follow(qsizetype from, qsizetype to)
{
    if (!m_isEnabled || !m_view.isVisible() || to == from)
        return;
    if (to < from || to - from > kMaxEventsPerStep)
        return stop();
    const auto travels = [&](const SceneShape &shape) {
        return shape.kind == SceneShape::Kind::Arrow && shape.source.event >= from && shape.source.event < to;
    };
    if (std::ranges::any_of(m_scene().shapes, travels)) {
        stop();
        m_from = from;
        m_progress.start();
    }
}

void MessageAnimation::applyTo(SceneState &state) const
{
    state.travelFrom = isRunning() ? m_from : SceneState::end;
    state.travelled = m_progress.currentValue().toReal();
}

} // namespace retrylab
