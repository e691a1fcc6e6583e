#!/bin/sh
# sh .ci/lint.sh: compiles every file by itself, so that none leans on what its neighbours in a group include, and asks of
# new files what .clang-format and .clang-tidy say. Files that the first release had are left as they are.
set -eu
cd "$(dirname "$0")/.."

preset=dev
targets=mocs # What the sources include and is made.
more_packages='git: lists new files
clang-format: checks formatting
clang-tidy: static analysis
python3: runs the lint scripts'
. app/setup.sh

first_release=95fec7b
if ! git cat-file -e "$first_release^{commit}" 2>/dev/null; then
    say "the full Git history is required to find new files. Run: git fetch --unshallow"
    exit 1
fi
new=$(git diff --name-only --diff-filter=A -M50% "$first_release" -- '*.cpp' '*.h')
sources=$(printf '%s\n' $new | grep '\.cpp$' || true)
# shellcheck disable=SC2086
python3 .ci/alone.py $sources # clang-tidy compiles these by themselves, too.
[ -n "$new" ] || exit 0
say "linting new files: $(echo $new)"
# shellcheck disable=SC2086 # a list
clang-format --dry-run -Werror $new
[ -n "$sources" ] || exit 0
# Each check runs once: on each file by itself where it must be the main one, else on groups, which is quicker.
# shellcheck disable=SC2086
python3 .ci/grouped.py '-clang-analyzer-*,-misc-unused-using-decls,-bugprone-suspicious-include' $sources
alone='-bugprone-*,-performance-*,-misc-*,misc-unused-using-decls,bugprone-suspicious-include'
# shellcheck disable=SC2086
printf '%s\n' $sources | xargs -n 4 -P "$(nproc)" clang-tidy --quiet -p build/dev --checks="$alone"
