// MinGW frees a thread's thread_local variables before it runs their destructors. A std::thread that has used
// QRegularExpression or QCollator could therefore crash when it ends.
//
// Each of the two steps is the destructor of a pthread key, and they run in the order in which the keys were created. Registering
// a destructor before the first use of any thread_local variable puts them in the right order.
#include <windows.h>

namespace {

[[gnu::constructor(101)]] void runDestructorsBeforeFreeing()
{
    // Qt calls the function in libstdc++. A direct call could be linked to the C runtime's function of the same name.
    using Register = int (*)(void (*)(void *), void *, void *);
    if (const FARPROC address = GetProcAddress(GetModuleHandleW(L"libstdc++-6.dll"), "__cxa_thread_atexit"))
        reinterpret_cast<Register>(reinterpret_cast<void *>(address))([](void *) {}, nullptr, nullptr);
}

} // namespace
