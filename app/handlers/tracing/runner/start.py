"""Starts the runner. The code is in a package so that Python compiles it only once."""
import sys

own_setting = sys.dont_write_bytecode
sys.dont_write_bytecode = False
sys.path.insert(0, sys.argv[1])
from retrylab_runner import main  # noqa: E402

del sys.path[0]
sys.dont_write_bytecode = own_setting
main.main()
