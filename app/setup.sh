# Sourced by app/run.sh and tests/run.sh: installs what is missing and builds. POSIX sh.
# Called with the preset (see CMakePresets.json) in $preset and the CMake targets in $targets. A function
# before_build, where there is one, is called when the packages are there. A caller that can also use conda-forge lists
# its environment files in $conda_files. Afterwards, $preset and $build name the preset and the folder that were used.
# $install_wrapper, if set, is a command that runs the installation, which it gets as its arguments.

say() { printf '%s\n' "retry-lab: $*" >&2; }

# package: what it is needed for
packages='g++: the C++ compiler
cmake: configures the build
ninja-build: runs the build
qt6-base-dev: Qt 6 (Core, Sql, Widgets, DBus, Test)
libqt6sql6-sqlite: Qt SQLite driver
qt6-wayland: Wayland support
fcitx5-frontend-qt6: typing Korean with fcitx5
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

is_older() { [ "$(printf '%s\n' "$1" "$2" | sort -V | head -n 1)" != "$2" ]; } # VERSION MINIMUM

# Fails if apt offers only a version that is too old. A package that apt does not know yet passes.
check_apt_versions() {
    for requirement in cmake:3.25 qt6-base-dev:6.4 g++:12; do
        offered=$(LC_ALL=C apt-cache policy "${requirement%:*}" 2>/dev/null |
            sed -n 's/^ *Candidate: \([0-9]*:\)\{0,1\}\([0-9][0-9.]*\).*/\2/p' | head -n 1)
        if [ -n "$offered" ] && is_older "$offered" "${requirement#*:}"; then
            say "this system's ${requirement%:*} is version $offered, but Retry Lab needs ${requirement#*:} or later"
            return 1
        fi
    done
}

install_packages() {
    check_apt_versions || return 1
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
    # Do not ask for a password at every start once conda-forge has been used.
    if can_use_conda && [ -d build/conda ]; then return 1; fi
    say "installing missing Debian packages:$reasons"
    as_root=''
    if [ "$(id -u)" != 0 ]; then
        if ! command -v sudo >/dev/null 2>&1; then
            say "installing packages requires root, and sudo was not found. Run as root: apt-get update && apt-get install$missing"
            return 1
        fi
        as_root=sudo
    fi
    log=$(mktemp)
    $as_root apt-get update >"$log" 2>&1 || true # One broken repository need not prevent the installation.
    check_apt_versions || return 1
    if ! $as_root env DEBIAN_FRONTEND=noninteractive ${install_wrapper:-} \
         apt-get -o DPkg::Lock::Timeout=300 install -y --no-install-recommends $missing >>"$log" 2>&1; then
        tail -n 15 "$log" >&2
        say "the packages could not be installed (full log: $log)"
        return 1
    fi
    rm -f "$log"
}

name_packages() {
    say "apt-get was not found. Install the equivalents of these Debian packages, then run this script again with"
    say "RETRYLAB_NO_INSTALL=1 set:"
    printf '%s\n' "$packages" ${more_packages:+"$more_packages"} | sed 's/^/  /' >&2
}

. app/conda.sh
has_apt() { command -v apt-get >/dev/null && command -v dpkg-query >/dev/null; }
conda_applies() { [ -n "${conda_files:-}" ] && conda_supports_system; }
can_use_conda() { conda_applies && { [ -d "$conda_prefix" ] || find_conda >/dev/null; }; }

[ -n "${RETRYLAB_NO_INSTALL:-}" ] || case $(uname -s) in
Darwin)
    say "macOS is not supported yet. Use Linux, for example in a virtual machine, or the package for Windows."
    exit 1
    ;;
MINGW* | MSYS* | CYGWIN*)
    say "this script needs Linux. On Windows, extract the zip file and open retrylab-window.exe; see README.md."
    exit 1
    ;;
esac

if [ "${RETRYLAB_CONDA:-}" = 1 ]; then
    if [ -z "${conda_files:-}" ]; then
        say "RETRYLAB_CONDA=1 applies only to app/run.sh, and to tests/run.sh with the default preset"
        exit 2
    fi
    if ! conda_supports_system; then
        say "RETRYLAB_CONDA=1 needs Linux with glibc, on x86-64 or AArch64"
        exit 1
    fi
    preset=conda
elif [ -n "${RETRYLAB_NO_INSTALL:-}" ] || { has_apt && install_packages; }; then
    :
elif can_use_conda; then
    [ -d build/conda ] || say "using conda-forge instead of Debian's packages"
    preset=conda
else
    has_apt || name_packages
    if conda_applies; then
        say "to use conda-forge instead, which needs no root, install Miniforge or micromamba and run this script again"
    fi
    exit 1
fi
# shellcheck disable=SC2086 # conda_files is a list
[ "$preset" != conda ] || use_conda $conda_files

# An older CMake would only report that it cannot read CMakePresets.json.
cmake_version=$(cmake --version 2>/dev/null | sed -n '1s/^cmake[0-9]* version //p')
if is_older "${cmake_version:-0}" 3.25; then
    found=${cmake_version:+$(command -v cmake) is version $cmake_version}
    say "Retry Lab needs CMake 3.25 or later, but ${found:-none was found on PATH}"
    exit 1
fi

if command -v before_build >/dev/null; then before_build; fi

build=build/$preset
# Decided when the build folder is made, as changing it compiles everything anew.
werror=''
[ -z "${CI:-}" ] || [ -f "$build/CMakeCache.txt" ] || werror=-DRETRYLAB_WERROR=ON
[ -n "${RETRYLAB_VERBOSE:-}" ] || quiet='--log-level=WARNING'
cmake --preset "$preset" ${werror:+"$werror"} ${quiet:-} >&2
# With huge pages, compilers spend less time on page faults. Other C libraries ignore the variable.
compiler_tunables=glibc.malloc.hugetlb=1${GLIBC_TUNABLES:+:$GLIBC_TUNABLES}
# shellcheck disable=SC2086 # targets is a list
GLIBC_TUNABLES=$compiler_tunables cmake --build "$build" ${targets:+--target $targets} >&2
