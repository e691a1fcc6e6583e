#include "support/classfolder.h"
#include "support/labtest.h"
#include "support/tools.h"
#include "window/files/lectureexporter.h"

#include <QTemporaryDir>

#include <algorithm>

using namespace retrylab;

/// The process that exports a lecture ends with the window, and so do its children.
class TestExportProcess : public QObject
{
    Q_OBJECT

    std::optional<QTemporaryDir> m_folder;

    /// Pandoc, its child, and all their ancestors below `app`. Empty until Pandoc runs.
    QList<qint64> exportProcessesOf(qint64 app) const
    {
        QList<qint64> all = QFile::exists(m_folder->filePath("started")) ? childProcesses(app) : QList<qint64>();
        for (qsizetype i = 0; i < all.size(); ++i)
            all += childProcesses(all[i]);
        return all;
    }
    [[nodiscard]] auto withHangingPandoc() const
    {
        writeClassFolder(m_folder->path(),
                         {{"pandoc", "#!/bin/sh\nsleep 600 & : >'" + m_folder->filePath("started").toUtf8() + "'; wait"}});
        QFile::setPermissions(m_folder->filePath("pandoc"), QFile::ReadOwner | QFile::ExeOwner);
        return withVariables({{"PATH", m_folder->path() + ":/usr/bin:/bin"}, {"TMPDIR", m_folder->path()}});
    }

public:
    static void exportToWord(QObject &owner, const QString &path)
    {
        LectureExporter::start(owner, nullptr, {{}, "word", path}, [](const Result<QDateTime> &) {});
    }

private Q_SLOTS:
    void init() { m_folder.emplace(); }

    void endsWithAKilledWindow()
    {
        const auto variables = withHangingPandoc();
        QProcess window;
        window.start(QCoreApplication::applicationFilePath(), {"tst_exportprocess", "--export", m_folder->filePath("a.docx")});
        QList<qint64> processes;
        QTRY_VERIFY((processes = exportProcessesOf(window.processId())).size() >= 3);
        window.kill();
        QVERIFY(window.waitForFinished(waitLimitMs()));
        QTRY_VERIFY(std::ranges::none_of(processes, processExists));
        QVERIFY(!QFile::exists(m_folder->filePath("a.docx")));
    }

    void endsWithItsOwner()
    {
        const auto variables = withHangingPandoc();
        std::optional<QObject> owner(std::in_place);
        exportToWord(*owner, m_folder->filePath("a.docx"));
        QList<qint64> processes;
        QTRY_VERIFY((processes = exportProcessesOf(QCoreApplication::applicationPid())).size() >= 3);
        owner.reset();
        QTRY_VERIFY(std::ranges::none_of(processes, processExists));
    }
};

/// With --export, this program stands in for the window.
static const TestEntry exportProcessEntry(__FILE__, [](int argc, char *argv[]) {
    if (argc == 3 && qstrcmp(argv[1], "--export") == 0) {
        TestExportProcess::exportToWord(*QCoreApplication::instance(), argv[2]);
        return QCoreApplication::exec();
    }
    TestExportProcess test;
    return runSuite(test, argc, argv);
});

#include "tst_exportprocess.moc"
