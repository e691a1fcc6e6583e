"""Names files as Retry Lab does."""
from __future__ import annotations

import os


class Folder:
    """The watched folder, which contains the database."""

    def __init__(self, path: str) -> None:
        self._prefix = os.path.normcase(os.path.join(os.path.realpath(path), ""))
        self._real_folders: dict[str, str] = {}

    def name_of(self, path: str) -> tuple[bool, str]:
        """Whether the file is inside the folder, and its relative path if it is, or else its absolute path."""
        parent, name = os.path.split(os.path.abspath(path))
        if parent not in self._real_folders:
            self._real_folders[parent] = os.path.realpath(parent)
        real = os.path.join(self._real_folders[parent], name)
        if os.path.normcase(os.path.join(real, "")).startswith(self._prefix):
            return True, real[len(self._prefix):].replace(os.sep, "/")
        return False, real.replace(os.sep, "/")
