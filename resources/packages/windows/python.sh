# shellcheck shell=sh
# Sourced by make.sh: puts a Python into the package. $RETRYLAB_WINDOWS_PYTHON is python.org's embeddable zip or a conda
# environment for win-64. Without it, conda-forge's Python is downloaded.

python_version=3.12.14
python_source=${RETRYLAB_WINDOWS_PYTHON:-$PWD/build/windows-python-$python_version}
. app/conda.sh

# Called before the build, so that a mistake does not show only after it.
check_python_source() {
    if [ -z "${RETRYLAB_WINDOWS_PYTHON:-}" ] && [ ! -f "$python_source/python.exe" ]; then
        if ! conda=$(find_conda); then
            echo "The package includes Python. Install micromamba or Miniforge, or set RETRYLAB_WINDOWS_PYTHON to the" \
                "absolute path of python.org's embeddable zip." >&2
            exit 1
        fi
        rm -rf "$python_source"
        CONDA_SUBDIR=win-64 "$conda" create --yes --quiet --prefix "$python_source" --override-channels --channel conda-forge \
            "python=$python_version" >&2
    fi
    if [ ! -f "$python_source" ] && { [ ! -d "$python_source/conda-meta" ] || [ ! -f "$python_source/python.exe" ]; }; then
        echo "RETRYLAB_WINDOWS_PYTHON: $python_source is neither a zip file nor a conda environment for win-64." >&2
        exit 1
    fi
}

include_python() { # PACKAGE_FOLDER
    say "collecting Python"
    mkdir "$1/python"
    if [ -f "$python_source" ]; then unpack_embeddable_python "$1"; else copy_conda_python "$1"; fi
    build_runtime_forwarder "$1"
    echo "Licences of the software within Python: https://docs.python.org/3/license.html" >>"$1/share/licences/SOURCES.txt"
}

# See vcruntime140.def. The version resource shows an administrator that the file is not Microsoft's.
build_runtime_forwarder() { # PACKAGE_FOLDER
    forwarder=resources/packages/windows/vcruntime140
    x86_64-w64-mingw32-windres "$forwarder.rc" "$1/python/version.o"
    # Without --image-base, the linker derives the address from the path that it writes to.
    x86_64-w64-mingw32-ld --shared --entry 0 --image-base 0x180000000 --no-insert-timestamp --strip-all \
        "$forwarder.def" "$1/python/version.o" -o "$1/python/vcruntime140.dll"
    rm "$1/python/version.o"
    cat >>"$1/share/licences/SOURCES.txt" <<EOF
python/vcruntime140.dll is not Microsoft's file. It is part of Retry Lab, under the MIT licence in the file "retrylab",
and only forwards to functions of Windows. Source code: $forwarder.def in Retry Lab's repository.

EOF
}

unpack_embeddable_python() { # PACKAGE_FOLDER
    unzip -q "$python_source" -d "$1/python"
    for file in python.exe _sqlite3.pyd LICENSE.txt; do
        [ -f "$1/python/$file" ] || { say "$python_source has no $file. Use python.org's embeddable zip for amd64."; exit 1; }
    done
    rm -f "$1"/python/*._pth # With this file, a script could not import the modules beside it.
    rm -f "$1"/python/vcruntime140*.dll "$1/python/_wmi.pyd" # That module is optional, and imports vcruntime140_1.dll.
    rm -f "$1/python/python3.dll" # No included module uses it, and it forwards to functions that only other builds have.
    cp "$1/python/LICENSE.txt" "$1/share/licences/python"
    printf '\nThe folder "python" is %s from https://www.python.org/downloads/,\nwithout its ._pth file, _wmi.pyd, python3.dll and Visual C++ runtime.\n\n' \
        "$(basename "$python_source")" >>"$1/share/licences/SOURCES.txt"
}

# Uses the layout of the embeddable zip. Files are copied by name, because the licence of the environment's
# Visual C++ runtime and Universal CRT does not allow bundling them.
copy_conda_python() { # PACKAGE_FOLDER
    library=$(basename "$python_source"/python3[0-9]*.dll .dll)
    cp "$python_source/python.exe" "$python_source/$library.dll" "$1/python/"
    for name in _asyncio _bz2 _ctypes _decimal _elementtree _lzma _multiprocessing _overlapped _queue _socket _sqlite3 _uuid \
        _zoneinfo pyexpat select unicodedata; do
        cp "$python_source/DLLs/$name.pyd" "$1/python/"
    done
    for name in ffi-8 libbz2 libexpat liblzma sqlite3 zlib; do
        cp "$python_source/Library/bin/$name.dll" "$1/python/"
    done
    python3 resources/packages/windows/condapython.py "$python_source" "$1/python/$library.zip" "$1/share/licences"
}
