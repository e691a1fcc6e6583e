# Sourced by make.sh: unpacks $package as a user might and starts it with Wine, in a Windows made for it.
: "${package:?}" "${stage:?}" "${targets:?}"
. resources/packages/trying.sh

folder=$(mktemp -d)
. resources/packages/windows/wine.sh
stage_path=$(cd "$stage" && pwd)
clean_up() {
    end_windows
    end_screen
    rm -rf --one-file-system "$folder"
}
trap clean_up EXIT
trap 'exit 1' INT TERM
mkdir "$folder/책 상"
unzip -q "$package" -d "$folder/책 상"
unpacked=$folder/책\ 상/retrylab
# With a randomised address space, one of several thousand processes fails to start under Wine.
start() { setarch --addr-no-randomize wine "$unpacked/retrylab.exe" "$@"; }
workers() { grep -lsz "^WINEPREFIX=$WINEPREFIX$" /proc/[0-9]*/environ | sed 's/environ$/cmdline/' | xargs grep -ls 'retrylab-worke[r]' || true; }

for program in $targets; do
    x86_64-w64-mingw32-strings -e l "$unpacked/$program.exe" | grep -q ProductVersion || fail "$program.exe has no version resource"
    grep -q asInvoker "$unpacked/$program.exe" || fail "$program.exe has no manifest"
done

say "checking the imports of every program and library"
check_imports() { python3 resources/packages/windows/imports.py "$unpacked"; }
check_imports || fail "the package needs files or functions that Windows 10 does not have"

say "testing the package with Wine"
# Wine has its own Visual C++ runtime, which a fresh Windows lacks. "n" accepts only a DLL that is not Wine's.
WINEDLLOVERRIDES="$WINEDLLOVERRIDES;vcruntime140,vcruntime140_1=n"
start_screen "$folder"
start_windows
try_experiment
try_exit_codes
temporary=$(wine winepath -u "$(wine cmd /c 'echo %TMP%' | tr -d '\r')")
mkdir "$temporary/retrylab-work-old" "$temporary/retrylab-work-week3"
: >"$temporary/retrylab-work-old/.retrylab-owned"
touch -d '1 hour ago' "$temporary/retrylab-work-old" "$temporary/retrylab-work-week3"
ends_with 0 run kill-points
[ ! -e "$temporary/retrylab-work-old" ] || fail "an abandoned work folder was not removed"
[ -d "$temporary/retrylab-work-week3" ] || fail "a folder without the marker was removed"
script -qc "wine '$unpacked/retrylab.exe' run kill-points --lang ko" /dev/null </dev/null | grep 중복 || fail "the expected Korean output is missing in a console"
start figure check effect-first -o "Z:$stage_path/figure.png" || fail "the figure command exited with an error"
start window --picture "Z:$stage_path/window.png" || fail "the window exited with an error"
[ -s "$stage/window.png" ] || fail "the window did not save a screenshot"

. resources/packages/windows/trypython.sh

within_a_minute() { # COMMAND…: until it succeeds
    for _ in $(seq 600); do
        ! "$@" || return 0
        sleep 0.1
    done
    return 1
}
works_in() { [ -f "$1/lab.sqlite" ] && [ -n "$(workers)" ]; }
is_alone() { [ -z "$(workers)" ]; }
# Starts the window and ends it by force.
keeps_files_in() { # FOLDER
    wine "$unpacked/retrylab-window.exe" &
    window_process=$!
    within_a_minute works_in "$1" || fail "the window did not start its workers or create lab.sqlite in $1"
    kill -9 $window_process
    within_a_minute is_alone || fail "workers are still running after the window was killed"
    rm "$1/lab.sqlite"
}
user_data=$(echo "$WINEPREFIX"/drive_c/users/*/AppData/Local)/retrylab/retrylab
keeps_files_in "$user_data"
: >"$unpacked/portable.txt"
keeps_files_in "$unpacked/data"
rm -r "$unpacked/data"
: >"$unpacked/data" # Nothing can be made there.
keeps_files_in "$user_data"
