#pragma once

namespace retrylab {

/// A top-level statement of a Python file that is not executed when its submit() is called directly.
struct SkippedStatement
{
    int firstLine = 0;
    int lastLine = 0;
    bool mayMatter = false; ///< It uses something that submit() also uses.
};

} // namespace retrylab
