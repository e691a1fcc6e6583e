#!/bin/sh
# sh tests/nodesqlite.sh: makes SQLite available to Node for the JavaScript tests. tests/run.sh calls it.
# Node 22.13 and later include SQLite. For older versions, this installs better-sqlite3 in build/node_modules.
# Its own installer downloads from outside the npm registry or compiles all of SQLite, so only the binding is compiled
# here, against the system's SQLite.
set -eu
cd "$(dirname "$0")/.."

export NODE_PATH="$PWD/build/node_modules"
fail() {
    echo "retry-lab: cannot install SQLite for Node: $*" >&2
    exit 1
}
open_database() {
    node -r ./tests/programs/node-sqlite.js -e 'new (require("node:sqlite").DatabaseSync)(":memory:").close()'
}
if open_database 2>/dev/null; then exit 0; fi

command -v npm >/dev/null || fail "npm was not found. Install it, or use Node 22.13 or later."
headers=$(node -p 'path.join(process.execPath, "../../include/node")')
[ -f "$headers/node.h" ] || headers=/usr/include/node
[ -f "$headers/node.h" ] || fail "$headers/node.h was not found. Install Node's headers (on Debian: libnode-dev)."

echo "retry-lab: installing better-sqlite3 from npm in build/node_modules for the JavaScript tests" >&2
# Version 11 is the last that supports Debian 12's Node 18. The other two packages are its run-time dependencies.
for package in better-sqlite3@11.10.0 bindings@1.5.0 file-uri-to-path@1.0.0; do
    folder=$NODE_PATH/${package%@*}
    rm -rf "$folder"
    mkdir -p "$folder"
    (cd "$folder" && npm pack --loglevel=error "$package" >/dev/null && tar xzf ./*.tgz --strip-components=1 --no-same-owner) ||
        fail "npm could not download $package. Check the network connection and npm's configuration."
done
folder=$NODE_PATH/better-sqlite3
mkdir "$folder/build"
g++ -std=c++20 -w -shared -fPIC -DNDEBUG -DBUILDING_NODE_EXTENSION -I "$headers" -I "$folder/deps/sqlite3" \
    "$folder/src/better_sqlite3.cpp" -lsqlite3 -o "$folder/build/better_sqlite3.node" ||
    fail "better-sqlite3 does not compile for Node $(node --version)."
open_database || fail "better-sqlite3 was compiled, but Node cannot use it."
