#include "support/testprogram.h"

#include "support/assertionreport.h"

#include <cstdio>
#include <map>
#include <string>

namespace retrylab {

namespace {

/// A function-local static, because entries register themselves during static initialisation, in any order.
std::map<std::string, TestEntry::Main> &entries()
{
    static std::map<std::string, TestEntry::Main> all;
    return all;
}

} // namespace

TestEntry::TestEntry(const char *sourceFile, Main main)
{
    std::string name(sourceFile);
    name.erase(0, name.find_last_of("/\\") + 1);
    entries()[name.substr(0, name.find('.'))] = main;
}

int TestEntry::run(int argc, char *argv[])
{
    const auto entry = argc > 1 ? entries().find(argv[1]) : entries().end();
    if (entry == entries().end()) {
        std::fprintf(stderr, "usage: %s TEST [FUNCTION…], where TEST is one of\n", argv[0]);
        for (const auto &[name, main] : entries())
            std::fprintf(stderr, "  %s\n", name.c_str());
        return 2;
    }
    argv[1] = argv[0];
    return runWithFatalAssertions([&] { return entry->second(argc - 1, argv + 1); });
}

} // namespace retrylab
