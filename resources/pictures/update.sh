#!/bin/sh
# sh resources/pictures/update.sh: builds the app and regenerates the screenshots in this folder.
set -eu
cd "$(dirname "$0")/../.."

preset=release
targets='retrylab retrylab-worker retrylab-window'
. app/setup.sh

home=$(mktemp -d) # Use default settings, not the caller's.
trap 'rm -rf "$home"' EXIT
retrylab() {
    env -i HOME="$home" XDG_RUNTIME_DIR="$home" LANG=C.UTF-8 QT_QPA_PLATFORM=offscreen build/release/bin/retrylab "$@" --lang en
}
retrylab window --design effect-first --kill before-insert-record --theme light --size 1366x768 --picture resources/pictures/window.png
