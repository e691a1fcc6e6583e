#!/bin/sh
# sh tests/package.sh: builds the Debian package, then installs, runs and removes it in a clean chroot of this release.
# Requires root and network access and takes several minutes, so it is not part of tests/run.sh.
set -eu
cd "$(dirname "$0")/.."
if [ "$(id -u)" != 0 ]; then
    echo "tests/package.sh creates a chroot. Run it as root." >&2
    exit 1
fi

preset=release
targets='retrylab retrylab-worker retrylab-window'
more_packages='debootstrap: creates a clean Debian chroot
dpkg-dev: finds library dependencies
file: identifies the executables in the package'
. app/setup.sh

folder=$(mktemp -d)
root=$folder/root
clean_up() {
    umount "$root/proc" 2>/dev/null || true
    rm -rf --one-file-system "$folder"
}
trap clean_up EXIT
trap 'exit 1' INT TERM

run() { # as the user "reader" in the clean Debian
    chroot --userspec=reader:reader "$root" env -i PATH=/usr/bin:/bin HOME=/home/reader LANG=C.UTF-8 QT_QPA_PLATFORM=offscreen "$@"
}
as_root() { chroot "$root" env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LANG=C.UTF-8 DEBIAN_FRONTEND=noninteractive "$@"; }
start() { run retrylab "$@"; }
. resources/packages/trying.sh

say "building the package"
cpack --config "$build/CPackConfig.cmake" -B "$folder" >"$folder/log" || { cat "$folder/log" >&2; exit 1; }
release=$(. /etc/os-release && echo "$VERSION_CODENAME")
say "creating a clean Debian chroot ($release)"
debootstrap --variant=minbase "$release" "$root" >"$folder/log" || { tail -n 15 "$folder/log" >&2; exit 1; }
mountpoint -q "$root/proc" || mount -t proc proc "$root/proc"
as_root useradd --create-home reader

say "installing the package and its dependencies"
cp "$folder"/retrylab_*.deb "$root/tmp/retrylab.deb"
{ as_root apt-get update && as_root apt-get install -y --no-install-recommends /tmp/retrylab.deb; } >"$folder/log" 2>&1 \
    || { tail -n 15 "$folder/log" >&2; exit 1; }
as_root dpkg -L retrylab >"$folder/files"

say "testing the installed package"
try_experiment
try_exit_codes
run mkdir /home/reader/class
try_grading /home/reader/class
start run kill-points --keep /home/reader/kept >/dev/null 2>&1 || fail "run kill-points --keep exited with an error"
start window --picture /home/reader/window.png || fail "the window exited with an error"
[ -s "$root/home/reader/window.png" ] || fail "the window did not save a screenshot"

say "removing the package"
as_root apt-get purge -y retrylab >"$folder/log" 2>&1 || { tail -n 15 "$folder/log" >&2; exit 1; }
while read -r file; do
    [ -d "$root$file" ] || [ ! -e "$root$file" ] || fail "file was not removed: $file"
done <"$folder/files"
[ -n "$(ls "$root/home/reader/kept")" ] || fail "removing the package deleted the user's files"
mkdir -p build/packages
cp "$folder"/retrylab_*.deb build/packages/
name=$(basename "$folder"/retrylab_*.deb)
(cd build/packages && sha256sum "$name" >"$name.sha256")
say "passed: build/packages/$name installs, runs and uninstalls without deleting the user's files"
