#include "pages/classroom/classwindow.h"
#include "support/classfolder.h"
#include "support/files/atomicwrite.h"
#include "ui/window/windowtest.h"
#include "window/files/givenfile.h"
#include "window/messagebar.h"

#include <QFileInfo>
#include <QLabel>

using namespace retrylab;

/// The file that is named on the command line, dropped on the window or chosen under Open.
class TestGivenFile : public QObject, private WindowTest
{
    Q_OBJECT

    QString written(const QString &name, const QByteArray &bytes) const
    {
        const QString path = m_folder->filePath(name);
        return writeWhole(path, bytes) ? path : QString();
    }
    static QString released(const char *name) { return QString(RETRYLAB_SOURCE_DIR "/tests/data/released/files/") + name; }
    static QString kindOf(const QString &path)
    {
        const auto kind = classifyGivenFile(path);
        if (!kind)
            return kind.error().text();
        return *kind == GivenFile::Class ? "class" : "lab file or runs";
    }
    static QByteArray download() { return zipOf({{"ada.py", "pass"}}); }
    /// As main() does.
    void startWith(const QString &path)
    {
        QSettings().setValue("file", file());
        m_window = std::make_unique<MainWindow>(WorkerPool::defaultProgram());
        m_window->show();
        m_window->openAny(path, true);
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    void eachKindIsRecognised()
    {
        for (const QString &path :
             {released("lab/v4.sqlite"), released("runs/lecture-v11.retrylab"), file(), written("damaged.sqlite", "x")})
            QCOMPARE(kindOf(path), "lab file or runs");
        for (const QString &path : {written("class.zip", download()), m_folder->path()})
            QCOMPARE(kindOf(path), "class");
        for (const char *name : {"hand-in/v2.md", "hand-in/v6.html"})
            QVERIFY2(kindOf(released(name)).contains("is a hand-in"), name);
        QVERIFY(kindOf(released("design/v2.json")).contains("is a design"));
        for (const QString &path : {released("progress/v7.json"), released("code/submit.py"), written("slides.pptx", download()),
                                    written("table.csv", "a,b\n"), written("figure.pdf", "%PDF-1.4\n")})
            QVERIFY2(kindOf(path).contains("is not a lab file, lecture"), qPrintable(path + kindOf(path)));
    }

    void aClassDownloadOpensBesideTheUsualLabFile()
    {
        startWith(written("class.zip", download()));
        QTRY_VERIFY(find<ClassWindow>());
        QTRY_COMPARE(find<QLabel>("classSummary")->text(), "Submissions: 1");
        QTRY_COMPARE(m_window->session().file(), file());
    }

    void aMissingDownloadDoesNotBecomeALabFile()
    {
        startWith(m_folder->filePath("missing.zip"));
        QTRY_COMPARE(m_window->session().file(), file());
        QVERIFY(find<MessageBar>()->isVisible() && find<MessageBar>()->findChild<QLabel *>()->text().contains("missing.zip"));
        QVERIFY(!QFileInfo::exists(m_folder->filePath("missing.zip")));
    }
};

RETRYLAB_TEST(TestGivenFile)
#include "tst_givenfile.moc"
