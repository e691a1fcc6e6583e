#include "support/platform/pipes.h"

#include <QtGlobal>

#ifdef Q_OS_WIN
#include <mutex>
#include <windows.h>
#endif

namespace retrylab {

// QProcess starts each read on a system thread-pool thread. Wine 8 ends such a thread after five idle seconds and cancels its
// read, and Qt then stops reading that pipe. The threads take work in turn, so a no-op timer keeps them all alive.
void keepPipeNotifiersActive()
{
#ifdef Q_OS_WIN
    static std::once_flag once;
    std::call_once(once, [] {
        if (!GetProcAddress(GetModuleHandleW(L"ntdll.dll"), "wine_get_version"))
            return;
        constexpr DWORD periodMs = 50;
        FILETIME dueNow = {};
        if (const PTP_TIMER timer = CreateThreadpoolTimer([](PTP_CALLBACK_INSTANCE, void *, PTP_TIMER) {}, nullptr, nullptr))
            SetThreadpoolTimer(timer, &dueNow, periodMs, 0);
    });
#endif
}

} // namespace retrylab
