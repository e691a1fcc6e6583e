"""Makes an older Qt reject what Qt 6.8 rejects, so that code which passes the lint on Debian 12 compiles on Debian 13.

findChild() and findChildren() need a class with Q_OBJECT. Qt 6.4 silently matches its base class instead. The linters therefore
read a copy of qobject.h with the newer Qt's assertion.
"""
import functools
from pathlib import Path

from project import BUILD

SEARCHED_TYPE = "typedef typename std::remove_cv<typename std::remove_pointer<T>::type>::type ObjType;"
ASSERTION = 'static_assert(QtPrivate::HasQ_OBJECT_Macro<ObjType>::Value, "No Q_OBJECT in the class passed to findChild");'


@functools.cache
def write_overlay(qt_core: Path) -> Path:
    overlay = BUILD / "strict-qt"
    (overlay / "QtCore").mkdir(parents=True, exist_ok=True)
    header = (qt_core / "qobject.h").read_text(encoding="utf-8")
    (overlay / "QtCore/qobject.h").write_text(header.replace(SEARCHED_TYPE, SEARCHED_TYPE + ASSERTION), encoding="utf-8")
    for alias in ("QObject", "qobject.h", "QtCore/QObject"):
        (overlay / alias).write_text("#include <QtCore/qobject.h>\n", encoding="utf-8")
    return overlay


def with_strict_qt(flags: list[str]) -> list[str]:
    qt_core = next((flag for flag in flags if flag.endswith("/QtCore")), None)
    if not qt_core:
        return flags
    option = "-I" if qt_core.startswith("-I") else "-isystem"  # Every -I is searched before any -isystem.
    return [option, str(write_overlay(Path(qt_core.removeprefix("-I")))), *flags]
