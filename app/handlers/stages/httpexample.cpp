#include "handlers/stages/httpexample.h"

#include "handlers/stages/newprogram.h"
#include "support/i18n/contexts.h"

#include <QFileInfo>

namespace retrylab {

namespace {

/// Flask, psycopg and their dependencies, then the public names in Python's sys.stdlib_module_names.
constexpr QLatin1StringView kPythonModules(
    "blinker click dotenv flask itsdangerous jinja2 markupsafe psycopg typing_extensions werkzeug "
    "abc aifc annotationlib antigravity argparse array ast asynchat asyncio asyncore atexit audioop base64 bdb binascii "
    "bisect builtins bz2 cProfile calendar cgi cgitb chunk cmath cmd code codecs codeop collections colorsys compileall "
    "compression concurrent configparser contextlib contextvars copy copyreg crypt csv ctypes curses dataclasses datetime dbm "
    "decimal difflib dis distutils doctest email encodings ensurepip enum errno faulthandler fcntl filecmp fileinput fnmatch "
    "fractions ftplib functools gc genericpath getopt getpass gettext glob graphlib grp gzip hashlib heapq hmac html http "
    "idlelib imaplib imghdr imp importlib inspect io ipaddress itertools json keyword lib2to3 linecache locale logging lzma "
    "mailbox mailcap marshal math mimetypes mmap modulefinder msilib msvcrt multiprocessing netrc nis nntplib nt ntpath "
    "nturl2path numbers opcode operator optparse os ossaudiodev pathlib pdb pickle pickletools pipes pkgutil platform "
    "plistlib poplib posix posixpath pprint profile pstats pty pwd py_compile pyclbr pydoc pydoc_data pyexpat queue quopri "
    "random re readline reprlib resource rlcompleter runpy sched secrets select selectors shelve shlex shutil signal site "
    "smtpd smtplib sndhdr socket socketserver spwd sqlite3 sre_compile sre_constants sre_parse ssl stat statistics string "
    "stringprep struct subprocess sunau symtable sys sysconfig syslog tabnanny tarfile telnetlib tempfile termios textwrap "
    "this threading time timeit tkinter token tokenize tomllib trace traceback tracemalloc tty turtle turtledemo types typing "
    "unicodedata unittest urllib uu uuid venv warnings wave weakref webbrowser winreg winsound wsgiref xdrlib xml xmlrpc "
    "zipapp zipfile zipimport zlib zoneinfo");

} // namespace

Result<> writeHttpExample(const QString &path)
{
    const QString name = QFileInfo(path).fileName(), usualName = QStringLiteral("server.py");
    if (name.endsWith(u".py") && QString(kPythonModules).split(u' ').contains(name.chopped(3))) {
        return Error{ErrorCode::BadArgument,
                     ProgramText::tr("A file named %1 would shadow the Python module “%2”, which can break Flask. Choose another "
                                     "name, such as %3.")
                         .arg(name, name.chopped(3), usualName),
                     {}};
    }
    return copyProgramTemplate(usualName, usualName, path);
}

} // namespace retrylab
