#pragma once

#include "views/timeline/scene.h"

namespace retrylab {

/// Shown before the first run: the client, the worker and the database, and what each does.
Scene layOutSystem(const SceneFont &font, SceneOptions options);

} // namespace retrylab
