#pragma once

#include "support/i18n/language.h"

#include <QDesktopServices>
#include <QDir>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QUrl>

#include <array>

#include <sys/prctl.h>

namespace retrylab::walk {

/// Confines the app to a temporary folder for the rest of the process. The only programs on its PATH are the two that it uses
/// for its own work, so it cannot start an editor or a browser.
class Sandbox
{
public:
    /// `urlSink` receives every URL in its slot ignoreUrl(QUrl).
    explicit Sandbox(QObject &urlSink)
    {
        const QDir programs(folder("bin"));
        for (const char *name : {"python3", "pandoc"}) { // Not from PATH, where a version manager's script needs other programs.
            if (const QString program = QStandardPaths::findExecutable(name, {"/usr/bin", "/usr/local/bin"}); !program.isEmpty())
                QFile::link(program, programs.filePath(name));
        }
        qputenv("PATH", QFile::encodeName(programs.path()));
        qputenv("HOME", QFile::encodeName(folder("home")));
        qputenv("TMPDIR", QFile::encodeName(folder("tmp")));
        qputenv("XDG_CACHE_HOME", QFile::encodeName(folder("cache")));
        qputenv("XDG_RUNTIME_DIR", QFile::encodeName(m_root.path()));
        qunsetenv("XDG_CONFIG_HOME");
        qunsetenv("XDG_DATA_HOME");
        QDir::setCurrent(folder("work"));
        for (const char *scheme : kSchemes)
            QDesktopServices::setUrlHandler(scheme, &urlSink, "ignoreUrl");
        prctl(PR_SET_CHILD_SUBREAPER, 1); // An orphaned worker becomes a child of this process, where the walk finds it.

        QCoreApplication::setAttribute(Qt::AA_DontUseNativeDialogs);
        QCoreApplication::setOrganizationName("retrylab-test");
        QCoreApplication::setApplicationName("retrylab-test");
        QSettings::setDefaultFormat(QSettings::IniFormat);
    }
    ~Sandbox()
    {
        for (const char *scheme : kSchemes)
            QDesktopServices::unsetUrlHandler(scheme);
        QDir::setCurrent(m_previousFolder);
    }
    Q_DISABLE_COPY_MOVE(Sandbox)

    /// Removes the settings and data, so that the next window starts as it does after installation.
    void reset()
    {
        QDir(folder("home")).removeRecursively();
        folder("home");
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, newFolder());
        Language::use("en");
    }
    QString newFolder() { return folder("files/" + QString::number(++m_folders)); }

private:
    static constexpr std::array kSchemes{"file", "http", "https", "mailto"};

    QString folder(const QString &name) const
    {
        if (!m_root.isValid() || !QDir(m_root.path()).mkpath(name))
            qFatal("cannot create a temporary folder");
        return m_root.filePath(name);
    }

    QTemporaryDir m_root;
    QString m_previousFolder = QDir::currentPath();
    int m_folders = 0;
};

} // namespace retrylab::walk
