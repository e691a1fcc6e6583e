#!/bin/sh
# sh .ci/lint.sh [SOURCE…]: installs the linters and runs .ci/lint.py, which describes the checks.
set -eu
cd "$(dirname "$0")/.."

preset=lint
targets=mocs # Generated files that the tests include.
more_packages='clang: compiles each file by itself
clang-format: checks formatting
clang-tidy: static analysis
python3: runs the lint script'
. app/setup.sh

exec python3 .ci/lint.py "$@"
