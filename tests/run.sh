#!/bin/sh
# sh tests/run.sh [PRESET]: installs what is missing, builds, and runs every test. PRESET: release, dev or asan.
# sh tests/run.sh windows [--qt FOLDER]: runs the portable tests under Wine; --qt as for app/package.sh.
set -eu
cd "$(dirname "$0")/.."

preset=${1:-release}
targets=''
more_packages='sqlite3: inspects lab files in tests
python3: runs generated programs and benchmark baselines
desktop-file-utils: validates the desktop file
appstream: validates the AppStream metadata
nodejs: runs the JavaScript tests
chromium: runs the browser tests'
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
