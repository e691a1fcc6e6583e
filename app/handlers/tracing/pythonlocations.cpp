#include "handlers/tracing/pythonlocations.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>
#include <QSettings>
#include <QStandardPaths>

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

/// Sorts paths that end in names such as "Python39", "3.14-64" or "cpython-3.14.1-linux".
QStringList newestPythonFirst(QStringList paths)
{
    static const QRegularExpression version(uR"(3\.?(\d+)(?:\.(\d+))?[^/]*\z)"_s);
    std::ranges::stable_sort(paths, [](const QString &a, const QString &b) {
        const auto numbers = [](const QString &path) {
            const auto match = version.match(path);
            return std::pair(match.captured(1).toInt(), match.captured(2).toInt());
        };
        return numbers(a) > numbers(b);
    });
    return paths;
}

QStringList versionedPythonFolders(const QStringList &parents)
{
    QStringList folders;
    for (const QString &parent : parents) {
        if (!QDir::isAbsolutePath(parent))
            continue;
        for (const QFileInfo &folder :
             QDir(parent).entryInfoList({u"Python3*"_s, u"pythoncore-3*"_s, u"cpython-3*"_s, u"3.*"_s}, QDir::Dirs))
            folders << folder.filePath();
    }
    return newestPythonFirst(folders);
}

/// The installations in the Windows registry, as PEP 514 specifies them.
QStringList registeredPythonFolders()
{
    QStringList folders;
#ifdef Q_OS_WIN
    for (const QString &root : {uR"(HKEY_CURRENT_USER\Software)"_s, uR"(HKEY_LOCAL_MACHINE\Software)"_s,
                                uR"(HKEY_LOCAL_MACHINE\Software\WOW6432Node)"_s}) {
        const QSettings registry(root, QSettings::NativeFormat);
        if (!registry.childGroups().contains(u"Python", Qt::CaseInsensitive)) // Opening the key would create it.
            continue;
        QSettings companies(root + uR"(\Python)"_s, QSettings::NativeFormat);
        QStringList keys;
        for (const QString &company : companies.childGroups()) {
            companies.beginGroup(company);
            for (const QString &tag : companies.childGroups())
                keys << company + u'/' + tag;
            companies.endGroup();
        }
        for (const QString &key : newestPythonFirst(keys))
            folders << QDir::fromNativeSeparators(companies.value(key + u"/InstallPath/."_s).toString());
    }
#endif
    return folders;
}

QStringList installedPythonFolders(QOperatingSystemVersion::OSType system)
{
    const QString home = QDir::homePath();
    QStringList folders, condaParents{home, u"/opt"_s}, versionParents{qEnvironmentVariable("UV_PYTHON_INSTALL_DIR")};
    if (system == QOperatingSystemVersion::Windows) {
        const QString local = qEnvironmentVariable("LOCALAPPDATA"), roaming = qEnvironmentVariable("APPDATA");
        folders = registeredPythonFolders() + versionedPythonFolders({local + u"/Python"_s, local + u"/Programs/Python"_s,
                                                                      qEnvironmentVariable("ProgramFiles")});
        versionParents << roaming + u"/uv/python"_s << roaming + u"/uv/data/python"_s;
        condaParents = {home, local, qEnvironmentVariable("ProgramData")};
    } else {
        versionParents << qEnvironmentVariable("XDG_DATA_HOME") + u"/uv/python"_s << home + u"/.local/share/uv/python"_s
                       << home + u"/.pyenv/versions"_s;
    }
    if (system == QOperatingSystemVersion::MacOS) // Finder's PATH lacks these.
        folders = versionedPythonFolders({u"/Library/Frameworks/Python.framework/Versions"_s})
                  << u"/opt/homebrew"_s << u"/usr/local"_s;
    for (const QString &parent : std::as_const(condaParents)) {
        for (const char *name : {"miniforge3", "miniconda3", "anaconda3", "conda"})
            folders << parent + u'/' + QLatin1StringView(name);
    }
    folders << versionedPythonFolders(versionParents);
    if (system == QOperatingSystemVersion::MacOS)
        folders << u"/Library/Developer/CommandLineTools/usr"_s << u"/Applications/Xcode.app/Contents/Developer/usr"_s;
    return folders;
}

} // namespace

QString pythonIn(const QString &prefix, QOperatingSystemVersion::OSType system)
{
    const QStringList names = system == QOperatingSystemVersion::Windows ? QStringList{u"Scripts/python.exe"_s, u"python.exe"_s}
                                                                         : QStringList{u"bin/python3"_s};
    for (const QString &name : prefix.isEmpty() ? QStringList() : names) {
        if (const QFileInfo file(QDir(prefix).filePath(name)); file.isFile() && file.isExecutable())
            return file.absoluteFilePath();
    }
    return {};
}

QString includedPython()
{
    return pythonIn(QCoreApplication::applicationDirPath() + u"/python"_s);
}

QStringList pythonLocations(const QString &preferred, QOperatingSystemVersion::OSType system)
{
    QStringList programs{pythonIn(qEnvironmentVariable("VIRTUAL_ENV"), system), preferred,
                         pythonIn(qEnvironmentVariable("CONDA_PREFIX"), system)};
    for (const QString &name : {u"python3"_s, u"python"_s, u"py"_s})
        programs << QStandardPaths::findExecutable(name);
    for (const QString &folder : installedPythonFolders(system))
        programs << pythonIn(folder, system);
    programs << includedPython();
    if (system == QOperatingSystemVersion::MacOS) // Without the developer tools, this stub opens a dialog to install them.
        programs.removeAll(u"/usr/bin/python3"_s);
    programs.removeAll(QString());
    programs.removeDuplicates();
    return programs;
}

} // namespace retrylab
