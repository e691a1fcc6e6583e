# Sourced: what is tried of every package. Whoever sources it says how the program is started: start ARGUMENT…. POSIX sh.

fail() { say "FAILED: $*"; exit 1; }

# Jobs and records just after the kill and after the retry, and the reply. However the file is written, they are the same:
# a process was killed, not the machine.
expected_outcomes='before-commit,0,0,1,1,NEW 1
after-commit,1,1,1,1,REPLAY 1
effect-only,1,0,2,1,NEW 2'

try_experiment() {
    start run kill-points --lang en || fail "run kill-points exited with an error"
    start run kill-points --lang ko | grep '재시도 뒤' || fail "the expected Korean output is missing"
    for journal in DELETE WAL; do
        for synchronous in OFF NORMAL FULL EXTRA; do
            outcomes=$(start run kill-points --journal $journal --synchronous $synchronous --format csv | tr -d '\r' | sed 1d | cut -d , -f 1,3,4,6,7,10)
            [ "$outcomes" = "$expected_outcomes" ] || fail "unexpected results with journal $journal, synchronous $synchronous:
$outcomes"
        done
    done
}

ends_with() { # EXIT-CODE ARGUMENT…
    expected_code=$1
    shift
    code=0
    start "$@" >/dev/null 2>&1 || code=$?
    [ $code = "$expected_code" ] || fail "exit code $code instead of $expected_code: $*"
}

try_exit_codes() {
    ends_with 0 --version
    ends_with 0 run traffic one-commit --requests 10 --kill after-commit --expect 10,10
    ends_with 0 run traffic effect-first --requests 10 --kill before-insert-record --expect 20,10
    ends_with 1 run kill-points --expect 9,9
    ends_with 2 run kill-points --case nonsense
}

# $1 is an empty folder that the program can write to. Needs Python.
try_grading() {
    start new handler "$1/starter.py" || fail "the starter was not written"
    start attack --new-program python "$1/correct.py" || fail "the correct handler was not written"
    scores=$(start grade "$1" -o "$1/feedback" --format csv | sed 1d | cut -d , -f 1,7)
    [ "$scores" = "$(printf 'correct,5\nstarter,0')" ] || fail "unexpected scores: $scores"
}

# A screen for the window, $DISPLAY, until end_screen. $1 is a folder for its files.
start_screen() {
    Xvfb -displayfd 3 -screen 0 1600x900x24 -nolisten tcp 3>"$1/screen" 2>"$1/log" &
    screen_process=$!
    while [ ! -s "$1/screen" ]; do
        kill -0 "$screen_process" || { cat "$1/log" >&2; exit 1; }
        sleep 0.1
    done
    DISPLAY=":$(cat "$1/screen")"
    export DISPLAY
}
end_screen() { [ -z "${screen_process:-}" ] || kill "$screen_process" 2>/dev/null || true; }
