#!/bin/sh
# sh tests/run.sh [PRESET]: installs what is missing, builds, and runs every test. PRESET: release, dev, asan or tsan.
# sh tests/run.sh windows [--qt FOLDER]: those that run on Windows, too, with Wine; --qt as for app/package.sh.
set -eu
cd "$(dirname "$0")/.."

preset=${1:-release}
targets=''
more_packages='sqlite3: the tests look at lab files with the sqlite3 shell
python3: the bench compares with Python
desktop-file-utils: checking the desktop file
appstream: checking what software centres are told
nodejs: the web page is held to what the core makes of a run
chromium: the web page is tried as its readers have it'
if [ "$preset" = windows ]; then
    . resources/packages/windows/tests.sh
elif ! command -v npm >/dev/null; then # Other vendors' nodejs packages include npm and conflict with Debian's.
    more_packages="$more_packages
npm: installs SQLite for Node
libnode-dev: headers for compiling SQLite for Node"
fi
. app/setup.sh

if [ "$preset" = windows ]; then run_in_wine; fi
sh tests/nodesqlite.sh
exec ctest --preset "$preset"
