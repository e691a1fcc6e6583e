#!/bin/sh
# sh resources/pictures/update.sh: builds the app and regenerates the pictures and the animation in this folder.
set -eu
cd "$(dirname "$0")/../.."

preset=release
targets='retrylab retrylab-worker retrylab-window retrylab-animation-frames retrylab-guide-pictures'
more_packages='imagemagick: compresses the pictures and assembles the animation'
. app/setup.sh

home=$(mktemp -d) # Use default settings, not the caller's.
trap 'rm -rf "$home"' EXIT
bin=$PWD/build/release/bin
isolated() {
    env -i PATH=/usr/bin:/bin HOME="$home" XDG_RUNTIME_DIR="$home" LANG=C.UTF-8 QT_QPA_PLATFORM=offscreen "$@"
}
(cd "$home" && isolated "$bin/retrylab-guide-pictures")
for language in en ko; do
    rm -rf "resources/pictures/$language"
    mkdir "resources/pictures/$language"
    mogrify -path "resources/pictures/$language" -strip +dither -colors 128 "$home/$language"/*.png
done
(cd "$home" && isolated "$bin/retrylab-animation-frames")
# One palette for all frames makes the file much smaller.
convert -delay 10 -loop 0 "$home"/frame-*.bmp -layers RemoveDups +dither +remap -layers Optimize \
    resources/pictures/lost-reply.gif
