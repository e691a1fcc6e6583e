# Sourced: a Windows of its own to start programs in, $folder/wine, until end_windows. $folder is there already. POSIX sh.

export WINEPREFIX="${folder:?}/wine" WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml='
wineserver=/usr/lib/wine/wineserver64

start_windows() {
    mkdir "$WINEPREFIX"
    "$wineserver" -p >"$folder/log" 2>&1 # It stays, else each program would start Windows, too.
    wine wineboot --init >"$folder/log" 2>&1 || { cat "$folder/log" >&2; exit 1; }
    mkdir -p "$WINEPREFIX/dosdevices/unc/localhost" # Drive C as a share, as Windows has it for administrators.
    ln -s ../../c: "$WINEPREFIX/dosdevices/unc/localhost/c\$"
}
end_windows() { "$wineserver" -k || true; } # Only what runs in this Windows.
