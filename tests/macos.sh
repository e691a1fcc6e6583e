#!/bin/sh
# sh tests/macos.sh: compiles the platform-dependent sources for macOS, with the system headers that come with Zig.
# Nothing is linked or run, because that needs a Qt for macOS. tests/portable.sh calls it.
set -eu
cd "$(dirname "$0")/.."

preset=lint # Only for its list of Qt's folders.
targets=mocs
. app/setup.sh

out=$PWD/build/macos
mkdir -p "$out/include"
export PATH="$out/zig/bin:$PATH" ZIG_GLOBAL_CACHE_DIR="$out/cache" ZIG_LOCAL_CACHE_DIR="$out/cache"
if ! command -v zig >/dev/null; then
    conda=$(find_conda) || { say "install Zig 0.15, or conda, mamba or micromamba"; exit 1; }
    "$conda" create --yes --quiet --prefix "$out/zig" --override-channels --channel conda-forge zig=0.15
fi
cp /usr/include/sqlite3.h "$out/include" # The rest of that folder is for Linux.
printf '#include <QtGlobal>\n#ifndef Q_OS_MACOS\n#error The target is not macOS\n#endif\n' >"$out/include/target.h"
qt=$(grep -o -- '-isystem [^ ]*/qt6[^ ]*' "$build/compile_commands.json" | grep -v mkspecs | sort -u)

# The excluded sources are built only on Linux; see app/CMakeLists.txt.
grep -rlE --include='*.cpp' 'Q_OS_|QOperatingSystemVersion|#include <(sys/|unistd|fcntl|c?signal|poll|dlfcn)' app ui |
    grep -vE '/preload/|/(lockrequest|syscallfilter|processsupervisor|seccomptracer)\.' >"$out/sources"
# shellcheck disable=SC2086 # qt is a list
xargs -n 1 zig c++ -target aarch64-macos.14.0 -std=c++20 -Wall -Wextra -Werror -DQT_NO_KEYWORDS -DRETRYLAB_VERSION='""' \
    -DRETRYLAB_ID='""' -I app -I ui -isystem "$out/include" $qt -include target.h -o "$out/source.o" -c <"$out/sources"
say "macOS: compiled $(wc -l <"$out/sources") sources"
