#include "handlers/sandbox/sandboxlaunch.h"

#include "handlers/sandbox/confinement.h"
#include "handlers/sandbox/toolchain.h"

#include <QDir>

#ifdef Q_OS_UNIX
#include <sys/resource.h>
#endif

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

QString readablePartOf(const QString &searchPath, const ProgramSandbox &sandbox)
{
    QStringList paths = searchPath.split(QDir::listSeparator());
    paths.removeIf([&sandbox](const QString &path) { return QDir::isAbsolutePath(path) && !sandbox.mayRead(path); });
    return paths.join(QDir::listSeparator());
}

QProcessEnvironment classEnvironment(const ProgramSandbox &sandbox)
{
    static const QStringList compilers = u"CC CXX CFLAGS CXXFLAGS CPPFLAGS LDFLAGS"_s.split(u' ');
    static const QStringList windows = u"SystemRoot SystemDrive windir ComSpec PATHEXT PROCESSOR_ARCHITECTURE"_s.split(u' ');
    const QProcessEnvironment system = QProcessEnvironment::systemEnvironment();
    QProcessEnvironment environment;
    environment.insert(u"LC_ALL"_s, u"C.UTF-8"_s);
    for (const QString &name : compilers + windows + installationVariables()) {
        if (system.contains(name))
            environment.insert(name, system.value(name));
    }
    for (const QString &name : searchPathVariables() + QStringList{u"PATH"_s}) {
        if (const QString paths = readablePartOf(system.value(name), sandbox); !paths.isEmpty())
            environment.insert(name, paths);
    }
    return environment;
}

void useTemporaryFolder(QProcessEnvironment &environment, const QString &folder)
{
    for (const QString &name : {u"TMPDIR"_s, u"TMP"_s, u"TEMP"_s, u"SQLITE_TMPDIR"_s})
        environment.insert(name, folder);
    // Java ignores those, and its SQLite driver needs a temporary file.
    const QString java = u"JAVA_TOOL_OPTIONS"_s;
    const QString options = uR"(%1 -XX:-UsePerfData "-Djava.io.tmpdir=%2")"_s.arg(environment.value(java), folder);
    environment.insert(java, options.trimmed());
}

void useHomeFolder(QProcessEnvironment &environment, const QString &folder)
{
    for (const QString &name : {u"HOME"_s, u"USERPROFILE"_s})
        environment.insert(name, folder);
    if (const QString base = pythonUserBase(); !base.isEmpty())
        environment.insert(u"PYTHONUSERBASE"_s, base);
}

} // namespace

QProcessEnvironment environmentIn(const ProgramSandbox &sandbox, const QStringList &overrides)
{
    using enum ProgramSandbox::Trust;
    const bool isOfClass = sandbox.trust == Class || sandbox.trust == UnconfinedClass;
    const bool needsPrivateHome = isOfClass || (sandbox.trust == Own && !sandbox.isConfined());
    QProcessEnvironment environment = isOfClass ? classEnvironment(sandbox) : QProcessEnvironment::systemEnvironment();
    if (!sandbox.privateFolder.isEmpty()) {
        useTemporaryFolder(environment, QDir::toNativeSeparators(sandbox.temporaryFolder()));
        if (needsPrivateHome)
            useHomeFolder(environment, QDir::toNativeSeparators(sandbox.homeFolder()));
    }
    for (const QString &entry : overrides) {
        if (entry.contains(u'='))
            environment.insert(entry.section(u'=', 0, 0), entry.section(u'=', 1));
        else
            environment.remove(entry);
    }
    return environment;
}

Result<> launchIn(const ProgramSandbox &sandbox, BoundProcess &process, const QStringList &argv, const QStringList &overrides)
{
    if (auto created = sandbox.createFolders(); !created)
        return created;
    const auto confine = confinementFor(sandbox, argv.constFirst());
    if (!confine)
        return confine.error();
    process.setProcessEnvironment(environmentIn(sandbox, overrides));
    if (process.workingDirectory().isEmpty())
        process.setWorkingDirectory(sandbox.workingDirectory());
    return process.launch(argv.constFirst(), argv.sliced(1), [&confine] {
        limitFileSizes();
        (*confine)();
    });
}

void limitFileSizes()
{
#ifdef Q_OS_UNIX
    constexpr rlim_t kMaxFileBytes = 256 << 20; // A backstop for writes whose size no tracer sees.
    const rlimit noCore{0, 0}, file{kMaxFileBytes, kMaxFileBytes};
    setrlimit(RLIMIT_CORE, &noCore);
    setrlimit(RLIMIT_FSIZE, &file);
#endif
}

} // namespace retrylab
