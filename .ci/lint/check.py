"""One invocation of a linter."""
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

from project import ROOT


@dataclass
class Check:
    command: list[str]
    stamp: Path | None = None  # Created when the check passes, so that it is not repeated.
    expected: tuple[str, ...] = ()  # For seeded bugs: the command must fail and print each of these.

    def is_cached(self) -> bool:
        return self.stamp is not None and self.stamp.exists()

    def passes(self) -> bool:
        result = subprocess.run(self.command, cwd=ROOT, capture_output=True, text=True, check=False)
        output = result.stdout + result.stderr
        missed = [finding for finding in self.expected if result.returncode == 0 or finding not in output]
        if missed:
            print(f"{output}lint: {self.command[0]} missed seeded bugs: {', '.join(missed)}", file=sys.stderr, flush=True)
            return False
        if result.returncode != 0 and not self.expected:
            print(f"{output}lint: {self.command[0]} exited with code {result.returncode}", file=sys.stderr, flush=True)
            return False
        if self.stamp:
            self.stamp.parent.mkdir(parents=True, exist_ok=True)
            self.stamp.touch()
        return True
