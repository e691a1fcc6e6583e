"""Installs the hooks, runs the program as __main__, and ends the process."""
from __future__ import annotations

import builtins
import gc
import os
import sys

from .attempts import attempt_handlers
from .channel import Channel
from .clock import Clock
from .filelocks import LockHooks
from .files import FileHooks
from .folder import Folder
from .guards import guard_handlers
from .patching import redirect_warnings, replace, without_runner
from .script import Probes, compile_tree, parse, transformers
from .shutdown import finalise_objects, run_exit_handlers
from .statements import StatementHooks
from .vfs import VfsHooks

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any


def _run(channel: Channel, mode: str, target: str) -> None:
    module = sys.modules["__main__"] = type(sys)("__main__")
    vars(module)["__builtins__"] = builtins
    if not sys.flags.isolated and not getattr(sys.flags, "safe_path", False):  # Otherwise start.py's folder is not on the path.
        sys.path[0] = os.path.dirname(os.path.realpath(target)) if mode == "script" else os.getcwd()
        for name in ("sqlite3", "datetime"):  # A file with such a name hides the module, which the runner has already imported.
            if os.path.exists(os.path.join(sys.path[0], name + ".py")):
                del sys.modules[name]
    if mode == "script":
        module.__file__ = target
        exec(compile_tree(parse(target), target), vars(module))
    elif mode == "module":
        import runpy
        runpy._run_module_as_main(target)  # type: ignore[attr-defined]
    else:
        from .selftest import use_every_hook
        use_every_hook(channel, sys.argv[1])


def _report(channel: Channel, error: BaseException) -> int:
    """Prints what Python would, and returns the exit code."""
    if isinstance(error, SystemExit):
        if error.code is None or isinstance(error.code, int):
            return (error.code or 0) & 0xFF
        print(error.code, file=sys.stderr)
        return 1
    seen = set()
    link: BaseException | None = error
    while link is not None and id(link) not in seen:
        seen.add(id(link))
        link.__traceback__ = without_runner(link.__traceback__)
        link = link.__cause__ or link.__context__
    sys.last_value = error  # Keeps the objects in its frames alive until the exit handlers have run.
    sys.excepthook(type(error), error, error.__traceback__)
    channel.note_error("exception", error)
    return 1


def main() -> None:
    channel = Channel()
    directory, folder_path, failing_write, pace, kill_line, epoch_us, mode, *sys.argv = channel.read_request()
    os.chdir(directory or ".")  # Since this process started, the previous run may have replaced it.
    channel.start_line_sampler()
    folder, clock = Folder(folder_path), Clock(channel, int(epoch_us))
    files, vfs = FileHooks(channel, folder), VfsHooks(channel, folder, clock)
    clock.install()
    vfs.install()
    files.install()
    statements, probes = StatementHooks(channel, int(failing_write)), Probes(channel)
    statements.install()
    probes.install()
    if pace:
        from .stepping import Stepper
        from .uncommitted import UncommittedRows
        statements.observer = UncommittedRows(channel, vfs).report
        transformers.append(Stepper(channel, vfs, pace == "step", int(kill_line)).instrument)
    redirect_warnings()
    replace(os, "_exit", channel.exit)
    handlers = {**files.audit_handlers(), **LockHooks(channel, files).audit_handlers(), **guard_handlers(channel)}
    attempts = attempt_handlers(channel, folder)

    def audit(event: str, args: tuple[Any, ...]) -> None:
        if event in attempts:
            attempts[event](*args)
        if event in handlers:
            handlers[event](*args)

    sys.addaudithook(audit)
    preloaded = set(sys.modules) - {"__main__"}
    gc.freeze()  # Collections then skip the objects that exist by now.
    gc.enable()
    code, is_interrupted = 0, False
    try:
        if mode == "assignment":
            from .assignment import call_entry_point
            call_entry_point(channel, vfs, probes, clock, folder_path, is_interactive=bool(pace))
        else:
            _run(channel, mode, sys.argv[0])
    except BaseException as error:
        code, is_interrupted = _report(channel, error), type(error) is KeyboardInterrupt
    run_exit_handlers()
    sys.last_value = None
    finalise_objects(preloaded, files, vfs)
    if files.has_unseen_output():
        channel.give_up("file", "stdout")
    if is_interrupted and sys.platform != "win32":
        import signal
        channel.flush()
        signal.signal(signal.SIGINT, signal.SIG_DFL)
        signal.raise_signal(signal.SIGINT)
    channel.exit(code)
