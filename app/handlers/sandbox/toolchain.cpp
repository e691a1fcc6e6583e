#include "handlers/sandbox/toolchain.h"

#include "handlers/sandbox/programsandbox.h"
#include "support/platform/datafolder.h"

#include <QDir>
#include <QFile>
#include <QRegularExpression>
#include <QStandardPaths>

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

QStringList withoutPersonalFolders(const QStringList &paths)
{
    const QStringList personal = canonicalPaths(
        {QDir::homePath(), QDir::homePath() + u"/.local/share"_s, dataFolder(), QDir::tempPath(), QDir::currentPath()});
    QStringList kept = canonicalPaths(paths);
    kept.removeIf([&personal](const QString &path) {
        return std::ranges::any_of(personal, [&path](const QString &folder) { return isWithin(folder, {path}); });
    });
    return kept;
}

/// Only the usual parts, because a folder with a "bin" may also hold a project or credentials.
QStringList installedPartsOf(const QString &prefix)
{
    static const QStringList names = u"bin lib lib64 libexec include share conf ssl *-linux-gnu pyvenv.cfg"_s.split(u' ');
    if (!QDir::isAbsolutePath(prefix) || QFileInfo(prefix) == QFileInfo(QDir::homePath()))
        return {};
    QStringList parts;
    for (const QFileInfo &part : QDir(prefix).entryInfoList(names, QDir::Dirs | QDir::Files))
        parts << part.filePath();
    return parts;
}

/// A virtual environment also needs the Python that it was made from.
QStringList installationAt(const QString &prefix)
{
    static const QRegularExpression home(uR"(^home = (.+)/bin$)"_s, QRegularExpression::MultilineOption);
    QStringList parts = installedPartsOf(prefix);
    if (QFile settings(prefix + u"/pyvenv.cfg"_s); settings.open(QIODevice::ReadOnly))
        parts += installedPartsOf(home.match(QString::fromUtf8(settings.readAll())).captured(1));
    return parts;
}

} // namespace

QStringList searchPathVariables()
{
    return u"PYTHONPATH NODE_PATH CLASSPATH PERL5LIB GEM_HOME GEM_PATH LD_LIBRARY_PATH LIBRARY_PATH CPATH PKG_CONFIG_PATH"_s
        .split(u' ');
}

QStringList installationVariables()
{
    return u"VIRTUAL_ENV CONDA_PREFIX PYTHONHOME JAVA_HOME"_s.split(u' ');
}

QString pythonUserBase()
{
#ifdef Q_OS_WIN
    const QString base = qEnvironmentVariable("PYTHONUSERBASE", qEnvironmentVariable("APPDATA") + u"/Python"_s);
    return QFileInfo::exists(base) ? base : QString();
#else
    const QString base = qEnvironmentVariable("PYTHONUSERBASE", QDir::homePath() + u"/.local"_s);
    return QFileInfo::exists(base + u"/lib"_s) ? base : QString();
#endif
}

QStringList installationOf(const QString &executable)
{
    QStringList paths{executable};
    for (const QString &path : {executable, QFileInfo(executable).canonicalFilePath()}) {
        if (const QFileInfo folder(QFileInfo(path).path()); folder.fileName() == u"bin")
            paths += installationAt(folder.path());
    }
    return withoutPersonalFolders(paths);
}

QStringList toolchainOf(const QStringList &words)
{
    static const QRegularExpression absolutePath(uR"((?:^|^-\w|[:=,])(/[^:=,*]*))"_s); // As in -I/a, -cp /a:/b and --with=/a.
    QStringList paths{u"/opt"_s};
    for (const QString &word : words) {
        if (const QString executable = QStandardPaths::findExecutable(word); !executable.isEmpty())
            paths += installationOf(executable);
        for (const auto &match : absolutePath.globalMatch(word))
            paths << match.captured(1);
    }
    for (const QString &name : installationVariables())
        paths += installationAt(qEnvironmentVariable(qPrintable(name)));
    for (const QString &name : searchPathVariables()) {
        const QString value = qEnvironmentVariable(qPrintable(name));
        for (const auto &match : absolutePath.globalMatch(value))
            paths << match.captured(1);
    }
    if (const QString base = pythonUserBase(); !base.isEmpty())
        paths << base + u"/lib"_s;
    return withoutPersonalFolders(paths);
}

} // namespace retrylab
