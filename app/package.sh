#!/bin/sh
# sh app/package.sh linux|windows|deb: builds a binary package in build/packages and tests it.
# "windows --qt FOLDER" uses an existing Qt for Windows; otherwise the first run builds Qt.
# RETRYLAB_WINDOWS_PYTHON selects the Python that goes into the Windows package; see resources/docs/contributing.md.
set -eu
cd "$(dirname "$0")/.."

usage() {
    echo "usage: sh app/package.sh linux|deb|windows [--qt FOLDER]" >&2
    exit 2
}
kind=${1:-}
windows_qt=''
case $#$kind${2:-} in
1linux | 1windows | 1deb) ;;
3windows--qt) windows_qt=$(cd "$3" && pwd) ;;
*) usage ;;
esac

# The same sources give the same bytes, whenever, wherever and by whomever they are packed.
SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git log -1 --format=%ct 2>/dev/null || stat -c %Y CMakeLists.txt)}
export SOURCE_DATE_EPOCH LC_ALL=C.UTF-8 TZ=UTC
umask 022

out=build/packages
targets='retrylab retrylab-worker retrylab-window'
mkdir -p "$out"
case $kind in
deb) exec sh tests/package.sh ;;
linux) . resources/packages/linux/make.sh ;;
windows) . resources/packages/windows/make.sh ;;
esac
