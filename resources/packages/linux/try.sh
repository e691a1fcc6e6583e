# Sourced by make.sh: starts $package in a root folder with nothing else in it, neither C library nor shell, so that nothing
# can be taken from this system unnoticed.
: "${package:?}" "${stage:?}" "${version:?}"
. resources/packages/trying.sh

root=$(mktemp -d)
clean_up() {
    end_screen
    rm -rf --one-file-system "$root"
}
trap clean_up EXIT
trap 'exit 1' INT TERM
reader=65534
mkdir -p "$root/home/책 상" "$root/tmp" "$root/var/tmp" "$root/dev"
: >"$root/dev/null"
cp "$package" "$root/retrylab"
chmod 755 "$root"
chmod 1777 "$root/tmp" "$root/var/tmp"
chmod 666 "$root/dev/null"
as_reader="chroot --userspec=$reader:$reader"
if [ "$(id -u)" = 0 ]; then
    chown $reader "$root/home/책 상"
else
    as_reader='unshare --user --map-root-user chroot' # Its own root, and nobody else's.
fi
unpacked=$root/home/책\ 상/.cache/retrylab-unpacked
start() {
    # shellcheck disable=SC2086 # as_reader is a command with arguments
    env -i PATH="$PATH" HOME="/home/책 상" LANG=C.UTF-8 DISPLAY="${DISPLAY:-}" QT_QPA_PLATFORM="${platform:-offscreen}" \
        $as_reader "$root" /retrylab "$@"
}

say "testing the package in an empty root directory"
reports_damage() { # DESCRIPTION
    ends_with 3 --version
    start --version 2>&1 | grep -q 'Download it again' || fail "$1 was not reported as damaged"
    cp "$package" "$root/retrylab"
}
size=$(stat -c %s "$package")
for offset in $((size / 2)) $((size - 4)); do
    truncate -s "$offset" "$root/retrylab"
    reports_damage "a file truncated to $offset bytes"
    printf XXXX | dd of="$root/retrylab" bs=1 seek="$offset" conv=notrunc status=none
    reports_damage "a file changed at byte $offset"
done
try_experiment
try_exit_codes
: >"$stage/XXXXXX.py"
(cd "$stage" && python3 -m zipfile -c names.zip XXXXXX.py)
LC_ALL=C sed 's/XXXXXX/\xb1\xe8\xb9\xce\xbc\xf6/g' "$stage/names.zip" >"$root/tmp/names.zip"
for name in 김민수 ▒Φ╣╬╝÷; do # The same bytes in CP949 and CP437.
    start grade /tmp/names.zip 2>&1 | grep -qF "$name" || fail "the package's ICU cannot decode the file name $name"
done
[ "$(ls "$unpacked")" = "$version" ] || fail "the user's cache does not contain exactly this version"
start_screen "$stage"
platform=xcb start window --lang ko --picture /tmp/window.png || fail "the window exited with an error"
cp "$root/tmp/window.png" "$stage/window.png" || fail "the window did not save a screenshot"

: >"$unpacked/$version/lib/libQt6Core.so.6"
mkdir -p "$unpacked/an-older-version" "$unpacked/$version-new"
start --version >/dev/null || fail "cannot start with a damaged cache"
start --version >/dev/null || fail "cannot start with the repaired cache"
[ "$(ls "$unpacked")" = "$version" ] || fail "old versions were not removed from the cache"
rm -rf "$root/home/책 상"
start --version >/dev/null || fail "cannot start without a home directory"
rm -rf "$root/var/tmp" "$root/tmp"
ends_with 3 --version # There is no place to unpack to.

say "grading with this system's Python"
mkdir -p "$root/teacher/class"
start() { env -i PATH=/usr/bin:/bin HOME="$root/teacher" LANG=C.UTF-8 "$root/retrylab" "$@"; }
try_grading "$root/teacher/class"
