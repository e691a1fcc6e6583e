#!/bin/sh
# sh tests/valgrind.sh [TEST [FUNCTION…]]: runs a window session under Valgrind. Fails on leaks and invalid memory accesses.
# RETRYLAB_BUILD: an existing build directory to use instead of build/dev.
set -eu
cd "$(dirname "$0")/.."

test=${1:-tst_wholesession}
[ $# -eq 0 ] || shift
program=retrylab-tests
[ -z "$(find tests/ui -name "$test.cpp")" ] || program=retrylab-ui-tests
if [ -z "${RETRYLAB_BUILD:-}" ]; then
    preset=dev
    targets="$program retrylab-worker"
    more_packages='valgrind: detects memory leaks'
    . app/setup.sh
fi

# Code that PCRE makes at run time reads ahead, which valgrind cannot know to be harmless: without it.
# Without GLib's event loop the stack of a leak is ours down to main().
# The workers are left out: they are killed, and take their memory with them.
QT_ENABLE_REGEXP_JIT=0 QT_NO_GLIB=1 QT_QPA_PLATFORM=offscreen LANG=C.UTF-8 exec valgrind --quiet --error-exitcode=1 --leak-check=full --errors-for-leak-kinds=definite \
    --show-leak-kinds=definite --num-callers=30 --suppressions=tests/support/valgrind.supp --trace-children=no \
    "${RETRYLAB_BUILD:-build/dev}/bin/$program" "$test" -nocrashhandler "$@"
