#include "handlers/tracing/pythonfinder.h"
#include "storage/labfile/sqlitefile.h"
#include "support/testprogram.h"
#include "support/tools.h"
#include "ui/window/windowtest.h"
#include "window/messagebar.h"

#include <QClipboard>

using namespace retrylab;

class TestDiagnostics : public QObject, WindowTest
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    void copiesVersionsFoldersAndErrorsWithoutUserText()
    {
        const auto variables = withVariables({{"HOME", m_folder->path()}, {"XDG_DATA_HOME", m_folder->filePath("data")}});
        openWindow({1024, 768});
        m_window->openFile(m_folder->filePath("missing.sqlite"), false);
        auto *messages = find<MessageBar>();
        QTRY_VERIFY(messages->isVisible());
        for (const Error &error :
             {Error{ErrorCode::BadArgument, "Cannot load a.json: secret", "secret"},
              Error{ErrorCode::BadArgument, "The answer “secret” is too long.", {}},
              Error{ErrorCode::LettersMissing, "secret", {}}, Error{ErrorCode::CannotHold, {}, "secret"},
              Error{ErrorCode::Protocol, "1", "secret"}, Error{ErrorCode::Sql, "lab", "near \"secret\": syntax error"}})
            messages->show(error);
        trigger("copyDiagnostics");
        QTRY_VERIFY(messages->findChild<QLabel *>()->text().contains("Diagnostics copied"));
        const QString text = QGuiApplication::clipboard()->text();
        for (const QString &part :
             QStringList{QString("Retry Lab: ") + RETRYLAB_VERSION, QString("Qt: ") + qVersion(), "SQLite: " + sqliteVersion(),
                         "Python: " + findPython()->version + " with SQLite 3.", "Data folder: ~/data/", "Cannot load a.json",
                         "~/missing.sqlite does not exist"})
            QVERIFY2(text.contains(part), qPrintable(part + " in " + text));
        QVERIFY2(!text.contains("secret") && !text.contains(m_folder->path()), qPrintable(text));
    }
};

RETRYLAB_TEST(TestDiagnostics)
#include "tst_diagnostics.moc"
