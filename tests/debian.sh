#!/bin/sh
# sudo sh tests/debian.sh [SUITE…]: runs both README commands on a clean clone of HEAD in a minimal Debian system, with
# compiler warnings as errors. The default suites are bookworm (12) and trixie (13). Too slow for CI; run it before a release.
# RETRYLAB_ROOTS=FOLDER keeps the systems and their builds there, so that a second run after a fix is incremental.
set -eu
cd "$(dirname "$0")/.."
if [ "$(id -u)" != 0 ]; then
    echo "usage: sudo sh tests/debian.sh [SUITE…]" >&2
    exit 2
fi
[ $# -gt 0 ] || set -- bookworm trixie
command -v debootstrap >/dev/null || { apt-get update && apt-get install -y debootstrap; }

roots=${RETRYLAB_ROOTS:-$(mktemp -d -p /var/tmp)}
[ -n "${RETRYLAB_ROOTS:-}" ] || trap 'rm -rf --one-file-system "$roots"' EXIT
trap 'exit 1' INT TERM

status=0
for suite in "$@"; do
    root=$roots/$suite
    [ -d "$root" ] || debootstrap --variant=minbase "$suite" "$root"
    cp /etc/hosts /etc/resolv.conf "$root/etc/"
    printf '#!/bin/sh\nexit 101\n' >"$root/usr/sbin/policy-rc.d" # Installed packages must not start services.
    chmod +x "$root/usr/sbin/policy-rc.d"
    # npm needs the host's extra certificates, if it has any.
    cat "${NODE_EXTRA_CA_CERTS:-/dev/null}" >"$root/etc/extra-ca.pem"
    git init --quiet "$root/retrylab"
    git -C "$root/retrylab" fetch --quiet "$PWD" HEAD
    git -C "$root/retrylab" checkout --quiet --detach FETCH_HEAD
    # The mounts are private to this namespace and disappear with it.
    # shellcheck disable=SC2016 # the inner shell expands them
    if unshare --mount sh -ec '
        mount --bind "$1" "$1"
        mount -t proc proc "$1/proc"
        mount -t sysfs -o ro sysfs "$1/sys"
        mount --rbind /dev "$1/dev"
        exec chroot "$1" env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LANG=C.UTF-8 CI=1 \
            NODE_EXTRA_CA_CERTS=/etc/extra-ca.pem sh -ec "cd /retrylab; sh app/run.sh; sh tests/run.sh"' sh "$root"; then
        echo "$suite: passed"
    else
        echo "$suite: FAILED"
        status=1
    fi
done
exit $status
