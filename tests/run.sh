#!/bin/sh
# sh tests/run.sh [--full | --rest | --postgresql] [PRESET]: installs what is missing, builds, and runs the quick tests, with a
# sample of each large matrix. --rest runs the slower tests of CI instead, --postgresql the HTTP example's, and --full every case.
# PRESET: release (the default), dev or asan. In place of the quick tests, asan runs those in tests/sanitized.txt.
# With RETRYLAB_TEST_USER=NAME, root installs and builds, and that user runs the tests.
# sh tests/run.sh windows [--qt FOLDER]: runs every case of the portable suites under Wine; --qt as for app/package.sh.
set -eu
cd "$(dirname "$0")/.."

usage='usage: sh tests/run.sh [--full | --rest | --postgresql] [release | dev | asan]
       sh tests/run.sh windows [--qt FOLDER]
Runs the quick tests by default. --rest runs the slower tests of CI instead, --postgresql those of the HTTP example,
and --full every case.'
reject() {
    printf '%s\n' "retry-lab: unexpected argument: $1" "$usage" >&2
    exit 2
}
part='' preset=''
if [ "${1:-}" = windows ]; then
    preset=windows
else
    for argument in "$@"; do
        case $argument in
        --full | --rest | --postgresql) [ -z "$part" ] || reject "$argument"; part=$argument ;;
        release | dev | asan) [ -z "$preset" ] || reject "$argument"; preset=$argument ;;
        -h | --help) echo "$usage"; exit ;;
        *) reject "$argument" ;;
        esac
    done
fi
preset=${preset:-release}

targets=''
more_packages='sqlite3: inspects lab files in tests
python3-peewee: a sample program uses it
python3-sqlalchemy: a sample program uses it
desktop-file-utils: validates the desktop file
appstream: validates the AppStream metadata
fonts-noto-color-emoji: a colour font for the export tests
poppler-utils: renders exported PDFs in tests
pandoc: converts the editable notes in tests
dbus-daemon: a private bus for the test of the screen saver
fontconfig: locates a font in tests
nodejs: runs the JavaScript tests
chromium: runs the browser tests'
if [ "$preset" = windows ]; then
    . resources/packages/windows/tests.sh
elif ! command -v npm >/dev/null; then # Other vendors' nodejs packages include npm and conflict with Debian's.
    more_packages="$more_packages
npm: installs SQLite for Node
libnode-dev: headers for compiling SQLite for Node"
fi
[ "$preset" != asan ] || more_packages="$more_packages
clang: compiles with the sanitizers
libclang-rt-dev: the sanitizers' run-time libraries
lld: links the large instrumented programs quickly
llvm: function names in the sanitizers' reports"
[ "$part,$preset" != ,asan ] || export RETRYLAB_SANITIZED_SUITES_ONLY=ON # Read by the preset.
if [ "$part" = --full ] || [ "$part" = --postgresql ]; then
    more_packages="$more_packages
postgresql: the database of the HTTP example
python3-flask: the HTTP example uses it
python3-psycopg: the HTTP example uses it
python3-psycopg-pool: a test gives the HTTP example a connection pool
gunicorn: serves the HTTP example
curl: sends requests to the HTTP example"
    install_wrapper='sh tests/nocluster.sh'
fi
[ "$part" != --full ] || more_packages="$more_packages
webkit2gtk-driver: runs the browser tests in WebKit
xvfb: a display for WebKit
xauth: xvfb-run needs it
texlive-latex-base: compiles the LaTeX tables in tests
texlive-latex-recommended: the packages that those tables use
texlive-lang-korean: compiles the Korean tables"
# CI must not fall back to conda-forge, where some tests lack their tools.
if [ "$preset" = release ] && [ "$part" != --postgresql ] && { [ -z "${CI:-}" ] || [ "${RETRYLAB_CONDA:-}" = 1 ]; }; then
    conda_files='app/environment.yml tests/environment.yml'
fi
. app/setup.sh

if [ "$preset" = windows ]; then run_in_wine; fi
[ "$preset" != conda ] || export RETRYLAB_PYTHON="${RETRYLAB_PYTHON:-$conda_prefix/bin/python3}"
[ "$preset" = conda ] || [ ! -d /usr/share/fonts/truetype/unfonts-core ] || export FONTCONFIG_FILE="$PWD/tests/data/fonts.conf"
sh tests/nodesqlite.sh

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"; [ -z "${RETRYLAB_TEST_USER:-}" ] || chown -R "$(id -u)" "$build"' EXIT
trap 'exit 1' INT TERM
chmod 711 "$scratch" # Some tests switch to another user.

# Tests discard the error output of workers and expect some commands to fail, so sanitizers report to files instead.
reports=$scratch/reports
mkdir -m 1733 "$reports"
if [ "$preset" = asan ]; then
    install -m 644 tests/support/ubsan.supp "$reports" # That user may not be able to read the clone.
    export ASAN_OPTIONS="${ASAN_OPTIONS:-}:log_path=$reports/report"
    export UBSAN_OPTIONS="${UBSAN_OPTIONS:-}:log_path=$reports/report:suppressions=$reports/ubsan.supp"
fi

case $part,$preset in
--full,conda) labels='quick|rest|exhaustive' ;;
--full,*) labels='quick|rest|exhaustive|postgresql' ;;
--postgresql,*) labels=postgresql ;;
--rest,*) labels=rest ;;
,asan) labels=sanitized ;;
*) labels=quick ;;
esac
status=0
mkdir -m 1777 "$scratch/cache"
export XDG_CACHE_HOME="$scratch/cache" # The suites share their guarantees, but not with the user or an earlier run.
set -- python3 -B tests/support/progress.py ctest --preset "$preset" --label-regex "^($labels)\$"
if [ -n "${RETRYLAB_TEST_USER:-}" ]; then
    install -d -m 700 -o "$RETRYLAB_TEST_USER" "$scratch/home"
    chown -R "$RETRYLAB_TEST_USER" "$build" # For ctest's logs and the manifest of the installation test.
    set -- setpriv --reuid="$RETRYLAB_TEST_USER" --regid="$(id -g "$RETRYLAB_TEST_USER")" --clear-groups \
        env -u XDG_RUNTIME_DIR HOME="$scratch/home" PATH=/usr/local/bin:/usr/bin:/bin "$@"
fi
"$@" || status=$?
# Repeat the failures, which are hard to find in the output of a long suite.
[ "$status" = 0 ] || grep -a -A3 '^FAIL!' "$build/Testing/Temporary/LastTest.log" >&2 || true

# A process that is killed during its leak check can leave a file without a finding.
for report in $(grep -rlE 'ERROR: [A-Za-z]+Sanitizer|runtime error:' "$reports"); do
    cat "$report" >&2
    say "a sanitizer reported the error above"
    status=1
done
# ctest counts a suite with a skipped test as passed.
if grep -a '^SKIP  ' "$build/Testing/Temporary/LastTest.log" >&2; then
    say "the tests above were skipped${CI:+, which is an error in CI unless they need Landlock}"
    [ -z "${CI:-}" ] || ! grep -a '^SKIP  ' "$build/Testing/Temporary/LastTest.log" | grep -aqv 'has no Landlock' || status=1
fi
[ "$part,$preset" != --full,conda ] || say "the HTTP example was not tested, because that needs Debian's packages"
[ "$status" != 0 ] || [ "$labels" != quick ] || say "the quick tests passed; --full runs every case"
exit $status
