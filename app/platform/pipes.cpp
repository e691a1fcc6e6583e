#include "platform/pipes.h"

#include <QtGlobal>

#ifdef Q_OS_WIN
#include <mutex>
#include <windows.h>
#endif

namespace retrylab {

// QProcess begins each read in a thread of the system's pool. Wine 8 ends such a thread after five idle seconds and cancels its
// read, after which Qt reads that pipe no more. The threads take work in turn, so a timer that does nothing keeps them all.
void keepPipeNotifiersActive()
{
#ifdef Q_OS_WIN
    static std::once_flag once;
    std::call_once(once, [] {
        if (!GetProcAddress(GetModuleHandleW(L"ntdll.dll"), "wine_get_version"))
            return;
        constexpr DWORD everyMs = 50;
        FILETIME atOnce = {};
        if (const PTP_TIMER timer = CreateThreadpoolTimer([](PTP_CALLBACK_INSTANCE, void *, PTP_TIMER) {}, nullptr, nullptr))
            SetThreadpoolTimer(timer, &atOnce, everyMs, 0);
    });
#endif
}

} // namespace retrylab
