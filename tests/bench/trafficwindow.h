#pragma once

#include "model/experiment/clientmode.h"
#include "pages/lab/labview.h"
#include "window/mainwindow.h"

#include <QApplication>
#include <QEventLoop>
#include <QSettings>
#include <QTemporaryDir>

#include <functional>
#include <memory>

namespace retrylab::bench {

/// The real window, with default settings and a temporary lab file.
class TrafficWindow
{
public:
    explicit TrafficWindow(QSize size)
    {
        QCoreApplication::setOrganizationName(QStringLiteral("retrylab-bench"));
        QSettings::setDefaultFormat(QSettings::IniFormat);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, m_folder.path());
        QSettings().setValue(QStringLiteral("asksAtDeath"), false);
        qputenv("HOME", m_folder.path().toUtf8()); // The status bar then shows ~/lab.sqlite.
        m_window = std::make_unique<MainWindow>(WorkerPool::defaultProgram());
        m_window->restoreSettings();
        m_window->resize(size);
        m_window->show();
        m_window->openFile(m_folder.filePath(QStringLiteral("lab.sqlite")));
        waitUntil([this] { return now().hasEnded(); });
    }

    MainWindow &window() const { return *m_window; }
    const Moment &now() const { return m_window->session().timeline().latest(); }
    bool isIdle() const { return m_window->session().state() == LabSession::State::Idle; }

    /// Checks the condition whenever the run changes.
    void waitUntil(const std::function<bool()> &isDone) const
    {
        QEventLoop loop;
        const auto check = [&] {
            if (isDone())
                loop.quit();
        };
        QObject::connect(&m_window->session(), &LabSession::timelineGrew, &loop, check);
        QObject::connect(&m_window->session(), &LabSession::stateChanged, &loop, check);
        if (!isDone())
            loop.exec();
    }

    /// With the window's defaults.
    static Experiment traffic(QStringView design, int clients = 5)
    {
        Experiment experiment;
        experiment.design = *findDesign(design);
        setClientsWithDefaults(experiment, clients, ClientMode::Continuous);
        return experiment;
    }

private:
    QTemporaryDir m_folder;
    std::unique_ptr<MainWindow> m_window;
};

} // namespace retrylab::bench
