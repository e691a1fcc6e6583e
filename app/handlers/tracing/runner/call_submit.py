"""call_submit.py SCRIPT FILE SCOPE RID PAYLOAD: calls the script's submit() and prints its result. For every tracer."""
import os
import sys

sys.dont_write_bytecode = False
sys.path.insert(0, os.path.dirname(__file__))
from retrylab_runner.function import call_submit  # noqa: E402

call_submit(sys.argv[1], sys.argv[2:])
