#!/bin/sh
# sh .ci/lint.sh [SOURCE…]: installs the linters and runs .ci/lint.py, which describes the checks.
set -eu
cd "$(dirname "$0")/.."

preset=lint
targets=mocs # Generated files that the tests include.
more_packages='clang: compiles each file by itself
clang-format: checks formatting
clang-tidy: static analysis
flake8: lints the Python runner
mypy: checks the types in the Python runner'
. app/setup.sh

runner=app/program/runner
/usr/bin/flake8 --max-line-length 130 $runner
for platform in linux win32; do
    /usr/bin/mypy --strict --platform $platform --cache-dir build/lint/mypy --no-error-summary $runner
done

exec python3 .ci/lint.py "$@"
