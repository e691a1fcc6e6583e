"""Runs the linters on known bugs, because a wrong option or a new version can disable a check without any error."""
from pathlib import Path

from check import Check
from cpp import Group, check_group, check_individually, check_launcher
from scripts import check_scripts

# Each finding, and the code that causes it.
GROUP_BUGS = {
    "core.NullDereference": "int a(const QString &s) { int n = 1, *p = nullptr; if (s.isEmpty()) p = &n; return *p; }",
    "core.DivideZero": "static int count(bool any) { return any ? 2 : 0; }\nint b() { return 6 / count(false); }",
    "core.uninitialized.UndefReturn": "int c(const QStringList &l) { int n; if (l.size() > 1) n = 1; return n; }",
    "core.CallAndMessage": "bool d(QString *s) { return s ? false : s->isEmpty(); }",
    "cplusplus.NewDelete": "int e() { int *p = new int(1); delete p; return *p; }",
    "deadcode.DeadStores": "void f(const QString &s) { auto n = s.size(); n = s.size() + 1; }",
    "bugprone-use-after-move": "QString g(QString s) { QString t = std::move(s); return s + t; }",
    "reserved-identifier": "int _Reserved = 0;",
    "performance-unnecessary-value-param": "bool h(QStringList l) { return l.isEmpty(); }",
}
INDIVIDUAL_BUGS = {
    "misc-unused-using-decls": "namespace n { struct Unused; }\nusing n::Unused;",
    "bugprone-suspicious-include": '#include "group0.cpp"',
    "unknown type name 'QString'": "QString withoutInclude();",
    "No Q_OBJECT in the class": "#include <QObject>\nstruct W : QObject {};\nW *w(QObject &o) { return o.findChild<W *>(); }",
}
SCRIPT_BUGS = {
    ".py": ("F821", "print(undefined)"),
    ".sh": ("SC2086", "ls $1"),
    ".js": ("no-undef", "undefinedFunction();"),
}


def check_seeded_bugs(qt_flags: list[str], scratch: Path) -> list[Check]:
    def write(name: str, code: str) -> Path:
        (scratch / name).write_text(code + "\n", encoding="utf-8")
        return scratch / name

    sources = [write(f"group{n}.cpp", f"#include <QStringList>\n{code}") for n, code in enumerate(GROUP_BUGS.values())]
    checks = [Check(check_group(Group(qt_flags, sources), scratch).command, expected=tuple(GROUP_BUGS))]
    for n, (finding, code) in enumerate(INDIVIDUAL_BUGS.items()):
        checks.append(Check(check_individually(write(f"individual{n}.cpp", code), qt_flags).command, expected=(finding,)))
    launcher = write("launcher.c", "int main(void) { int *p = 0; return *p; }")
    checks.append(Check(check_launcher(launcher).command, expected=("core.NullDereference",)))
    for suffix, (finding, code) in SCRIPT_BUGS.items():
        checks.append(Check(check_scripts([write("script" + suffix, code)])[0].command, expected=(finding,)))
    return checks
