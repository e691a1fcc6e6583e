#include "support/platform/console.h"

#include <QtGlobal>

#ifdef Q_OS_WIN
#include <cstdio>
#include <cstdlib>
#include <fcntl.h>
#include <io.h>
#include <windows.h>
#endif

namespace retrylab {

#ifdef Q_OS_WIN

void useUtf8Console()
{
    static const UINT before = GetConsoleOutputCP();
    if (before == 0) // No console is attached.
        return;
    SetConsoleOutputCP(CP_UTF8);
    // By default, console streams are unbuffered and in text mode, so each byte would be decoded as a separate character.
    for (FILE *stream : {stdout, stderr}) {
        if (_isatty(_fileno(stream))) {
            _setmode(_fileno(stream), _O_BINARY);
            std::setvbuf(stream, nullptr, _IOFBF, 1 << 16);
        }
    }
    std::atexit([] { SetConsoleOutputCP(before); });
    // Ctrl+C skips atexit(). Returning FALSE lets the default handler end the process.
    const auto restore = [](DWORD) -> BOOL {
        SetConsoleOutputCP(before);
        return FALSE;
    };
    SetConsoleCtrlHandler(restore, TRUE);
}

#else

void useUtf8Console() {}

#endif

} // namespace retrylab
