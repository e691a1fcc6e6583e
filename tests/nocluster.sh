#!/bin/sh
# sh tests/nocluster.sh COMMAND…: runs an installation as root, during which Debian's PostgreSQL package does not create and
# start its "main" cluster. The tests start their own.
set -eu
setting=/etc/postgresql-common/createcluster.d/retrylab.conf
mkdir -p "${setting%/*}"
trap 'rm -f "$setting"' EXIT
trap 'exit 1' HUP INT TERM
echo 'create_main_cluster = false' >"$setting"
"$@"
