#!/bin/sh
# sh tests/elsewhere.sh ROOT…: tests the package built by "sh app/package.sh linux" in each chroot directory, as
# an unprivileged user. "debootstrap --variant=minbase bullseye ROOT" creates such a directory. Requires root and Xvfb.
set -eu
cd "$(dirname "$0")/.."
if [ "$(id -u)" != 0 ] || [ $# = 0 ]; then
    echo "usage, as root: sh tests/elsewhere.sh ROOT…" >&2
    exit 2
fi
say() { printf '%s\n' "retry-lab: $*" >&2; }
. resources/packages/trying.sh

folder=$(mktemp -d)
home=/home/$(basename "$folder") # In each of them.
root=''
clean_up() {
    end_screen
    rm -rf --one-file-system "$folder" "${root:-$folder}$home"
}
trap clean_up EXIT
trap 'exit 1' INT TERM
reader=65534
start() {
    env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME="$home" LANG=C.UTF-8 DISPLAY="$DISPLAY" QT_QPA_PLATFORM=xcb chroot --userspec=$reader:$reader "$root" "$home/retrylab" "$@"
}
now() { date +%s%3N; }

start_screen "$folder"
mkdir -p build/packages/linux
for root in "$@"; do
    # shellcheck source=/dev/null
    name=$(. "$root/etc/os-release" && echo "$PRETTY_NAME")
    say "testing the package in $name"
    mkdir "$root$home"
    cp build/packages/retrylab-*-linux-x86_64 "$root$home/retrylab"
    chown -R $reader "$root$home"
    began=$(now)
    took=$(start window --first-paint | { read -r _ && echo $(($(now) - began)) && cat >/dev/null; }) || fail "the window did not open"
    try_experiment >/dev/null
    try_exit_codes
    for language in en ko; do
        start window --lang $language --picture "$home/$language.png" || fail "the window did not save a screenshot"
        cp "$root$home/$language.png" "build/packages/linux/$(basename "$root")-$language.png"
    done
    rm -rf "$root$home"
    say "passed in $name: the window opened in $took ms; see build/packages/linux/$(basename "$root")-*.png"
done
