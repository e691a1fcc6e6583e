#!/bin/sh
# sh deadline.sh COMMAND…: runs COMMAND, unless RETRYLAB_DEADLINE (in seconds since 1970) has passed. The exit code 77 then makes
# ctest list the test as not run.
if [ -n "${RETRYLAB_DEADLINE:-}" ] && [ "$(date +%s)" -ge "$RETRYLAB_DEADLINE" ]; then
    echo "retry-lab: not run, because the deadline has passed"
    exit 77
fi
exec "$@"
