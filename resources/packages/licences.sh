# Sourced: what packages must bring along by the licences of what is in them. POSIX sh.

# Copies the licence of the Debian package of each FILE to $tree/share/licences and prints what its source is.
licences_of() {
    cp LICENSE "${tree:?}/share/licences/retrylab"
    echo "Retry Lab includes parts of these Debian packages, unmodified except for omissions. Their licences are in"
    echo "this folder. Source code: \"apt-get source PACKAGE=VERSION\", or https://snapshot.debian.org/package/PACKAGE/VERSION/"
    echo
    # Where /lib is a link to /usr/lib dpkg may know a file by either name.
    owners=$(for file in "$@"; do
        real=$(readlink -f "$file")
        printf '%s\n' "$file" "$real" "${real#/usr}"
    done | xargs -d '\n' dpkg-query -S 2>/dev/null || true)
    names=$(for file in "$@"; do
        echo "$owners" | grep -m 1 -F "/$(basename "$(readlink -f "$file")")" | cut -d: -f1 | grep . || { echo "no installed Debian package contains $file, so its licence is unknown" >&2; exit 1; }
    done)
    sources=$(for name in $(echo "$names" | sort -u); do
        cp -L "/usr/share/doc/$name/copyright" "$tree/share/licences/$name"
        dpkg-query -W -f '${source:Package} ${source:Version}\n' "$name" | head -n 1
    done)
    echo "$sources" | sort -u
    mkdir -p "$tree/share/licences/common"
    cp -L /usr/share/common-licenses/* "$tree/share/licences/common/"
}
