#!/bin/sh
# sudo sh tests/ext4.sh [RETRYLAB]: compares the disk model with a real kernel. Needs root, mkfs.ext4 and python3.
#
# For each journal mode and synchronous level, it commits one transaction on a loop-mounted ext4 image, copies the image at
# once, and mounts the copy. The copy has what had reached the "disk". The commit must be missing from it exactly where the
# model allows that. This does not test torn or reordered writes.
set -eu
retrylab=${1:-$(dirname "$0")/../build/release/bin/retrylab}
work=$(mktemp -d)
trap 'umount -q "$work/live" "$work/copy" || true; rm -rf "$work"' EXIT
mkdir "$work/live" "$work/copy"

commit_and_copy='
import os, shutil, sqlite3, sys
work, journal, level = sys.argv[1:]
db = sqlite3.connect(work + "/live/lab.sqlite", isolation_level=None)
db.execute("PRAGMA journal_mode=" + journal)
db.execute("CREATE TABLE jobs(id INTEGER PRIMARY KEY, payload TEXT)")
db.execute("PRAGMA synchronous=" + level)
os.sync()
db.execute("INSERT INTO jobs(payload) VALUES(1)")
shutil.copyfile(work + "/live.img", work + "/copy.img")  # Before closing, which would checkpoint a WAL.
'
count_jobs='
import sqlite3, sys
print(sqlite3.connect(sys.argv[1]).execute("SELECT COUNT(*) FROM jobs").fetchone()[0])
'

mismatches=0
for journal in DELETE TRUNCATE PERSIST WAL; do
    for level in OFF NORMAL FULL EXTRA; do
        rm -f "$work/live.img"
        truncate -s 16M "$work/live.img"
        mkfs.ext4 -q -b 4096 "$work/live.img"
        mount -o loop,commit=60 "$work/live.img" "$work/live"
        python3 -c "$commit_and_copy" "$work" "$journal" "$level"
        umount "$work/live"
        mount -o loop "$work/copy.img" "$work/copy"
        jobs=$(python3 -c "$count_jobs" "$work/copy/lab.sqlite")
        umount "$work/copy"

        outcomes=$("$retrylab" check one-commit --power-cut --kill after-reply --journal "$journal" --synchronous "$level" \
            --format csv 2>/dev/null)
        case $outcomes in *,lost*) model=lost ;; *) model=kept ;; esac
        if [ "$jobs" = 0 ]; then real=lost; else real=kept; fi
        [ "$real" = "$model" ] || mismatches=$((mismatches + 1))
        printf '%-8s %-6s  ext4: %s  model, at worst: %s\n' "$journal" "$level" "$real" "$model"
    done
done
echo "mismatches: $mismatches of 16"
[ "$mismatches" = 0 ]
