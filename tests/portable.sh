#!/bin/sh
# sh tests/portable.sh: compiles every source with Clang and libc++, with and without the Linux-only code. Warnings are errors.
# It first compiles the macOS branches for macOS.
# The programs do not run, because a distribution's Qt is built with libstdc++. Too slow for CI; run it before a release.
# RETRYLAB_CLANG: the version of Clang and libc++ to install and use, 20 or later.
set -eu
cd "$(dirname "$0")/.."

sh tests/macos.sh

version=${RETRYLAB_CLANG:-22}
export CXX="clang++-$version"
more_packages="clang-$version: the compiler
libc++-$version-dev: its standard library
libc++abi-$version-dev: required by libc++"

for preset in libcxx libcxx-portable; do
    targets=all
    [ "$preset" != libcxx ] || targets='all benches'
    . app/setup.sh
    # The presets ignore undefined symbols, because Qt lacks those that mention libc++'s types. None of ours may be undefined.
    symbols=$(nm --undefined-only --demangle "$build"/bin/*)
    if printf '%s\n' "$symbols" | grep 'retrylab::' >&2; then
        say "$preset: the symbols above are not defined"
        exit 1
    fi
    say "$preset: compiled with $CXX and libc++"
done
