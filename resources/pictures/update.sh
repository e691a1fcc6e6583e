#!/bin/sh
# sh resources/pictures/update.sh: builds the app and regenerates the screenshot and the animation in this folder.
set -eu
cd "$(dirname "$0")/../.."

preset=release
targets='retrylab retrylab-worker retrylab-window retrylab-traffic-frames'
more_packages='imagemagick: assembles the animation'
. app/setup.sh

home=$(mktemp -d) # Use default settings, not the caller's.
trap 'rm -rf "$home"' EXIT
bin=$PWD/build/release/bin
isolated() {
    env -i HOME="$home" XDG_RUNTIME_DIR="$home" LANG=C.UTF-8 QT_QPA_PLATFORM=offscreen "$@"
}
isolated "$bin/retrylab" window --lang en --design effect-first --kill before-insert-record --theme light \
    --size 1366x768 --picture resources/pictures/window.png
(cd "$home" && isolated "$bin/retrylab-traffic-frames")
# One palette for all frames makes the file three times smaller.
convert "$home"/frame-*0.png -append +dither -colors 48 -unique-colors "$home/palette.png"
convert -delay 70 -loop 0 "$home"/frame-*.png +dither -remap "$home/palette.png" -layers Optimize resources/pictures/traffic.gif
