#pragma once

// The libcxx-portable preset includes this before every source, so that each file takes the branches for other Unix systems.
#if __has_include(<QtGlobal>)
#include <QtGlobal>
#undef Q_OS_LINUX
#endif
