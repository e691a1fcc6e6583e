# shellcheck shell=sh
# Sourced by app/setup.sh: provides the build's dependencies from conda-forge, which needs no root.

# Outside the clone, whose path may contain spaces, which conda's compilers do not support.
conda_prefix=${XDG_CACHE_HOME:-${HOME:-}/.cache}/retrylab-conda

# Prints the path of a conda client. In an interactive shell these are often functions, which leave the path in a variable.
find_conda() {
    for client in "${MAMBA_EXE:-micromamba}" micromamba mamba "${CONDA_EXE:-conda}" conda; do
        if command -v "$client"; then return 0; fi
    done
    return 1
}

# The environment files name packages that exist only for these systems.
conda_supports_system() {
    case "$(uname -s) $(uname -m)" in
    'Linux x86_64' | 'Linux aarch64') getconf GNU_LIBC_VERSION >/dev/null 2>&1 ;;
    *) return 1 ;;
    esac
}

# install_from_conda_forge CLIENT create|install PREFIX FILE
# "conda env create" would also consult the configured channels, and Miniconda's require accepting their terms of service.
install_from_conda_forge() (
    client=$1 action=$2 prefix=$3
    specifications=$(sed -n '/^dependencies:/,$s/^ *- \([^#]*[^# ]\).*/\1/p' "$4")
    set -f
    IFS='
'
    # shellcheck disable=SC2086 # one specification on each line
    "$client" "$action" --yes --prefix "$prefix" --override-channels --channel conda-forge $specifications
)

# use_conda FILE…: installs the environment files that are new or changed, and selects the environment's tools.
use_conda() {
    for file in "$@"; do
        installed=$conda_prefix/retrylab-${file%%/*}.yml
        if [ -f "$installed" ] && [ "$(cat "$file")" = "$(cat "$installed")" ]; then continue; fi
        if ! conda=$(find_conda); then
            say "conda, mamba and micromamba were not found. Install Miniforge or micromamba, then run this script again."
            exit 1
        fi
        action=create
        if [ -d "$conda_prefix/conda-meta" ]; then action=install; else rm -rf "$conda_prefix"; fi
        say "installing $file from conda-forge in $conda_prefix"
        if ! install_from_conda_forge "$conda" "$action" "$conda_prefix" "$file" >&2; then
            say "$conda could not install $file; its error is above"
            exit 1
        fi
        cp "$file" "$installed"
    done
    # The flags of another active environment would mix its libraries with these.
    unset CFLAGS CXXFLAGS CPPFLAGS LDFLAGS
    export PATH="$conda_prefix/bin:$PATH" CMAKE_PREFIX_PATH="$conda_prefix" CC="$conda_prefix/bin/cc" CXX="$conda_prefix/bin/c++"
}
