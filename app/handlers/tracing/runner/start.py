"""Starts the runner. The code is in a package so that Python compiles it only once."""
import gc
import sys

gc.disable()  # Until the program starts. Imports leave little garbage, and collecting it takes a millisecond.
own_path, own_setting = sys.path[:], sys.dont_write_bytecode
sys.dont_write_bytecode = False
sys.path[:] = [*(folder for folder in own_path if folder != sys.argv[1]), sys.argv[1]]  # Most imports are from the library.
from retrylab_runner import main  # noqa: E402

sys.path[:], sys.dont_write_bytecode = own_path, own_setting
main.main()
