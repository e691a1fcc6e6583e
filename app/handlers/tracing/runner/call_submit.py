"""call_submit.py SCRIPT FILE SCOPE RID PAYLOAD: calls the script's submit() and prints its result. For every tracer.

With only SCRIPT, it runs nothing, and lists the statements that a call leaves out.
"""
import os
import sys

sys.dont_write_bytecode = False
sys.path.insert(0, os.path.dirname(__file__))
from retrylab_runner.function import call_submit, print_skipped  # noqa: E402

if len(sys.argv) == 2:
    print_skipped(sys.argv[1])
else:
    call_submit(sys.argv[1], sys.argv[2:])
