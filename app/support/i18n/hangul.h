#pragma once

#include <QStringView>

#include <algorithm>

namespace retrylab {

/// Korean fonts have no italics, and the slant that is drawn instead is hard to read. Text with Hangul stays upright.
inline bool containsHangul(QStringView text)
{
    return std::ranges::any_of(text, [](QChar c) { return c.script() == QChar::Script_Hangul; });
}

} // namespace retrylab
