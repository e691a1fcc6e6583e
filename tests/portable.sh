#!/bin/sh
# sh tests/portable.sh: compiles every source with Clang and libc++, with and without the Linux-only code. Warnings are errors.
# Nothing is linked, because a distribution's Qt is built with libstdc++. Too slow for CI; run it before a release.
# RETRYLAB_CLANG: the version of Clang and libc++ to install and use, 20 or later.
set -eu
cd "$(dirname "$0")/.."

version=${RETRYLAB_CLANG:-22}
export CXX="clang++-$version"
more_packages="clang-$version: the compiler
libc++-$version-dev: its standard library
libc++abi-$version-dev: required by libc++"
targets=mocs # Generated files that the tests include.

for preset in libcxx libcxx-portable; do
    . app/setup.sh
    objects=$(ninja -C "$build" -t targets all | sed -n 's/^\(.*\.o\): CXX_COMPILER.*/\1/p')
    [ -n "$objects" ] || { say "$preset: found nothing to compile"; exit 1; }
    # shellcheck disable=SC2086 # a list
    ninja -C "$build" -k 0 $objects
    say "$preset: compiled with $CXX and libc++"
done
