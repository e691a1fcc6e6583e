#!/bin/sh
# sh tests/reproducible.sh linux|deb|windows [--qt FOLDER]: builds a package twice, the second time from a clone in another folder, and
# checks that the results are identical. Takes twice as long as app/package.sh, so it is not part of tests/run.sh.
set -eu
cd "$(dirname "$0")/.."

if [ -n "$(git status --porcelain)" ]; then
    echo "tests/reproducible.sh: commit your changes first; the second build uses a clone" >&2
    exit 2
fi
if [ "${2:-}" = --qt ] && [ -d "${3:-}" ]; then set -- "$1" --qt "$(cd "$3" && pwd)"; fi # The clone is elsewhere.
rm -rf build/packages
sh app/package.sh "$@"
folder=$(mktemp -d)
trap 'echo "tests/reproducible.sh: the second build is kept in $folder" >&2' EXIT
trap 'exit 1' INT TERM
git clone -q . "$folder/another folder"
(umask 077 && cd "$folder/another folder" && sh app/package.sh "$@")
for package in build/packages/retrylab*; do
    cmp "$package" "$folder/another folder/$package"
done
trap - EXIT
rm -rf "$folder"
echo "passed: the two builds are byte-for-byte identical"
