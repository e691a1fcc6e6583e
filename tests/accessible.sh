#!/bin/sh
# sh tests/accessible.sh [PAGE…]: checks exported web pages against WCAG 2.2 AA with axe-core. By default, it exports samples.
# RETRYLAB_BUILD: an existing build directory to use instead of build/release.
set -eu
cd "$(dirname "$0")/.."

if ! command -v npm >/dev/null; then
    echo "npm is required to download axe-core. Install npm and run this script again." >&2
    exit 3
fi
if [ -z "${RETRYLAB_BUILD:-}" ]; then
    preset=release
    targets='retrylab retrylab-worker'
    more_packages='nodejs: runs the accessibility check
chromium: renders the pages'
    . app/setup.sh
    RETRYLAB_BUILD=$build
fi

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
(cd "$folder" && npm pack --silent axe-core@4 >/dev/null && tar xzf axe-core-*.tgz package/axe.min.js)
if [ $# -eq 0 ]; then
    for runs in 'check outbox' 'schedules effect-first' kill-points; do
        # shellcheck disable=SC2086 # a verb and its argument
        "$RETRYLAB_BUILD/bin/retrylab" page $runs -o "$folder/${runs##* }.html" >/dev/null
    done
    set -- "$folder"/*.html
fi
node tests/webpage/accessible.js "$folder/package/axe.min.js" "$@"
