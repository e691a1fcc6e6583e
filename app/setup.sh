# Sourced by app/run.sh and tests/run.sh: installs what is missing and builds. POSIX sh.
# Called with the preset (see CMakePresets.json) in $preset and the CMake targets in $targets. A function
# before_build, where there is one, is called when the packages are there.

say() { printf '%s\n' "retry-lab: $*" >&2; }

# package: what it is needed for
packages='g++: the C++ compiler
cmake: configures the build
ninja-build: runs the build
qt6-base-dev: Qt 6 (Core, Sql, Widgets, Test)
libqt6sql6-sqlite: Qt SQLite driver
qt6-tools-dev: Qt Linguist for CMake
qt6-tools-dev-tools: Qt Linguist for CMake
qt6-l10n-tools: compiling the translations
qt6-translations-l10n: Korean translations for Qt
libsqlite3-dev: SQLite C API
libmd4c-dev: Markdown in lessons
libzip-dev: reading zip files of hand-ins
zlib1g-dev: reading compressed data
python3: runs the programs that students write
fonts-noto-cjk: Korean font
fonts-dejavu-core: Latin font'

install_packages() {
    missing=''
    reasons=''
    old_ifs=$IFS
    IFS='
'
    for line in $packages ${more_packages:-}; do
        name=${line%%: *}
        if ! dpkg-query -W -f='${Status}' "$name" 2>/dev/null | grep -q 'ok installed'; then
            missing="$missing $name"
            reasons="$reasons
  $name (${line#*: })"
        fi
    done
    IFS=$old_ifs
    [ -n "$missing" ] || return 0
    say "installing missing Debian packages:$reasons"
    as_root=''
    if [ "$(id -u)" != 0 ]; then
        if ! command -v sudo >/dev/null 2>&1; then
            say "installing packages requires root, and sudo was not found. Run as root: apt-get install$missing"
            exit 1
        fi
        as_root=sudo
    fi
    log=$(mktemp)
    if ! { $as_root apt-get update && $as_root env DEBIAN_FRONTEND=noninteractive \
           apt-get -o DPkg::Lock::Timeout=300 install -y --no-install-recommends $missing; } >"$log" 2>&1; then
        tail -n 15 "$log" >&2
        say "the packages could not be installed (full log: $log)"
        exit 1
    fi
    rm -f "$log"
}

name_packages() {
    say "apt-get was not found. Install the equivalents of these Debian packages, then run this script again with"
    say "RETRYLAB_NO_INSTALL=1 set:"
    printf '%s\n' "$packages" ${more_packages:+"$more_packages"} | sed 's/^/  /' >&2
    exit 1
}

if [ -z "${RETRYLAB_NO_INSTALL:-}" ]; then
    if command -v apt-get >/dev/null 2>&1 && command -v dpkg-query >/dev/null 2>&1; then
        install_packages
    else
        name_packages
    fi
fi

if command -v before_build >/dev/null; then before_build; fi

build=build/$preset
# Decided when the build folder is made, as changing it compiles everything anew.
werror=''
[ -z "${CI:-}" ] || [ -f "$build/CMakeCache.txt" ] || werror=-DRETRYLAB_WERROR=ON
[ -n "${RETRYLAB_VERBOSE:-}" ] || quiet='--log-level=WARNING'
cmake --preset "$preset" ${werror:+"$werror"} ${quiet:-} >&2
# shellcheck disable=SC2086 # targets is a list
cmake --build "$build" ${targets:+--target $targets} >&2
