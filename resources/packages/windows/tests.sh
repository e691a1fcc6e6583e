# Sourced by tests/run.sh: the tests that run on Windows, too. POSIX sh.

case $#${2:-} in
1) windows_qt='' ;;
3--qt) windows_qt=$(cd "$3" && pwd) ;;
*)
    echo "usage: sh tests/run.sh windows [--qt FOLDER]" >&2
    exit 2
    ;;
esac
# shellcheck disable=SC2034 # app/setup.sh reads it
targets=retrylab-tests
. resources/packages/windows/libraries.sh

run_in_wine() {
    folder=$(mktemp -d)
    . resources/packages/windows/wine.sh
    trap 'end_windows; rm -rf --one-file-system "$folder"' EXIT
    trap 'exit 1' INT TERM
    start_windows
    # The tests start thousands of workers, and Wine reads each library whole for each of them, unless its parts begin with a page.
    mkdir "$folder/libraries"
    for library in "$windows_qt"/bin/*.dll $(runtime_libraries); do
        x86_64-w64-mingw32-objcopy --strip-unneeded --file-alignment 4096 "$library" "$folder/libraries/$(basename "$library")"
    done
    # Wine keeps PATH and what begins with QT_ to itself, and hands on what follows WINE.
    export WINEPATH="Z:$folder/libraries" WINEQT_PLUGIN_PATH="Z:$windows_qt/plugins"
    export WINEQT_FORCE_STDERR_LOGGING=1 # Else what a test says goes to a debugger.
    ctest --preset windows
    exit
}
