#pragma once

#include <QKeySequence>
#include <QList>

// Each command also has a shortcut without an F-key, because many laptops need the Fn key for those.
namespace retrylab::shortcuts {

inline QList<QKeySequence> run()
{
    return {Qt::Key_F5, Qt::CTRL | Qt::Key_R};
}

inline QList<QKeySequence> step()
{
    return {Qt::Key_F10, Qt::CTRL | Qt::Key_T};
}

inline QList<QKeySequence> stepBack()
{
    return {Qt::SHIFT | Qt::Key_F10, Qt::CTRL | Qt::SHIFT | Qt::Key_T};
}

inline QList<QKeySequence> kill()
{
    return {Qt::Key_F8, Qt::CTRL | Qt::Key_K};
}

inline QList<QKeySequence> present()
{
    return {Qt::Key_F11, Qt::CTRL | Qt::Key_P};
}

} // namespace retrylab::shortcuts
