# shellcheck shell=sh
# Sourced by try.sh: runs the checker with the package's Python, in a Wine prefix that has no other.
: "${folder:?}" "${stage:?}" "${unpacked:?}"

reports=$stage/reports
programs="$folder/책 상/과제"
mkdir "$reports" "$programs"

expect_verdict() { # EXIT_CODE REPORT ARGUMENT…
    expected_code=$1 report=$reports/$2.json
    shift 2
    code=0
    start "$@" --format json >"$report" 2>"$folder/log" </dev/null || code=$?
    [ $code = "$expected_code" ] || fail "exit code $code instead of $expected_code, see $report: $(cat "$folder/log")"
}
expect_all_passed() { # REPORT ARGUMENT…
    expect_verdict 0 "$@"
    ! grep -q '"not-run"' "$report" || fail "some checks were not run, see $report"
}
expect_refusal() { # TEXT
    ends_with 2 test "Z:$programs/handler.py"
    start test "Z:$programs/handler.py" --lang en 2>&1 | grep -q "$1" || fail "the error does not say: $1"
}

say "testing the checker with the included Python"
! wine cmd /c 'where python python3 py' 2>/dev/null | grep -qi '\.exe' || fail "the Wine prefix has another Python"
for assignment in handler outbox payment client; do
    ends_with 0 new $assignment "Z:$programs/$assignment.py"
    expect_verdict 1 "$assignment-starter" test "Z:$programs/$assignment.py"
done
expect_all_passed handler test "Z:$PWD/resources/program-template/submit.py" --assignment handler
for solution in outbox-cursor payment-reserves client-full-jitter; do
    expect_all_passed $solution test "Z:$PWD/tests/programs/assignments/$solution.py" --assignment "${solution%%-*}"
done

say "testing that grading needs the teacher's agreement"
expect_verdict 2 grade-refused grade "Z:$programs/client.py" -o "Z:$folder/feedback"
[ ! -e "$folder/feedback" ] || fail "a refused grading wrote feedback"
expect_verdict 0 grade-agreed grade "Z:$programs/client.py" -o "Z:$folder/feedback" --unconfined
grep -q '"graded"' "$report" || fail "the starter was not graded, see $report"

say "testing the included Python in other circumstances"
echo 'import asyncio, decimal, hashlib, json, secrets, uuid; hashlib.sha256(uuid.uuid4().bytes)' >"$programs/sibling.py"
sed -i '1i import sibling' "$programs/handler.py" "$programs/client.py"
try_starters() { # REPORT
    expect_verdict 1 "$1" test "Z:$programs/client.py"
    ! grep -q 'ModuleNotFoundError' "$report" || fail "an import failed, see $report"
}
(export PYTHONHOME='C:\removed' && try_starters stale-pythonhome)
wine "$unpacked/python/python.exe" "Z:$programs/sibling.py" </dev/null 2>&1 | grep . && fail "the included Python does not run a script cleanly"
# As in an unchanged embeddable zip, which a student may have on PATH.
library=$(basename "$unpacked"/python/python3[0-9]*.zip .zip)
printf '%s.zip\n.\n' "$library" >"$unpacked/python/$library._pth"
try_starters pth-file
rm "$unpacked/python/$library._pth"
mv "$unpacked/python/_sqlite3.pyd" "$folder/"
expect_refusal 'Extract the whole zip file again'
mv "$folder/_sqlite3.pyd" "$unpacked/python/"
# This also shows that Wine's own runtime is disabled, and that the check of the imports can fail.
mv "$unpacked/python/vcruntime140.dll" "$folder/"
expect_refusal 'Extract the whole zip file again'
check_imports 2>&1 | grep -q 'python.exe: vcruntime140.dll' || fail "the check of the imports overlooks a missing DLL"
mv "$folder/vcruntime140.dll" "$unpacked/python/"

say "testing a Python that only the registry names"
cp -r "$unpacked/python" "$folder/own-python"
wine reg add 'HKCU\Software\Python\PythonCore\3.12\InstallPath' /ve /d "Z:$folder/own-python" /f >/dev/null
echo 'import sys; raise RuntimeError(sys.executable)' >"$programs/which.py"
start attack --program "python 'Z:$programs/which.py'" 2>&1 | grep -q own-python || fail "the student's own Python was not preferred"
wine reg delete 'HKCU\Software\Python' /f >/dev/null

[ -n "${RETRYLAB_WINDOWS_SAMPLES:-}" ] || return 0
say "testing the sample programs"
mkdir "$folder/modules"
cp -r /usr/lib/python3/dist-packages/sqlalchemy /usr/lib/python3/dist-packages/peewee.py "$folder/modules"
echo "raise ImportError" >"$folder/modules/_wmi.py" # SQLAlchemy makes Python 3.12 query WMI, which aborts under Wine 8.
export PYTHONPATH="Z:$folder/modules"
for sample in $RETRYLAB_WINDOWS_SAMPLES; do
    ! grep -q 'import.*fcntl' "$sample" || continue
    case $sample in */wrong-*) verdict=1 ;; *) verdict=0 ;; esac
    case $sample in *json*) payload='{"a":1}' ;; *) payload=report ;; esac
    expect_verdict $verdict "$(basename "$sample" .py)" attack --payload "$payload" --program "python $sample"
done
