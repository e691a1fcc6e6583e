#!/bin/sh
# sh .ci/lint.sh [--all] [FILE…]: installs the linters and runs them. --help explains the arguments.
set -eu
cd "$(dirname "$0")/.."

preset=lint
targets=mocs # Generated files that the tests include.
more_packages='clang: compiles each file by itself
clang-format: checks formatting
clang-tidy: static analysis
flake8: lints Python
git: finds the recently changed files
libzstd-dev: headers for linting the Linux launcher
mypy: checks the types in Python
nodejs: runs ESLint
python3-flask: types for the HTTP example
python3-psycopg: types for the HTTP example
shellcheck: lints shell scripts'
# Other vendors' nodejs packages include npm and conflict with Debian's.
command -v npm >/dev/null || more_packages="$more_packages
npm: installs ESLint"
. app/setup.sh

# Debian's ESLint is too old for optional chaining.
cp -R .ci/lint/eslint "$build"
if ! cmp -s "$build/eslint/package-lock.json" "$build/eslint/installed.json"; then
    say "installing ESLint from npm in $build/eslint"
    (cd "$build/eslint" && npm ci --ignore-scripts --no-audit --no-fund --loglevel=error && cp package-lock.json installed.json)
fi

exec env GLIBC_TUNABLES="$compiler_tunables" python3 -B .ci/lint/main.py "$@"
