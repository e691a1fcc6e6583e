#include "handlers/stages/externaleditor.h"
#include "handlers/stages/sourcefile.h"
#include "handlers/stages/sourcetext.h"
#include "support/labtest.h"

#include <QDir>
#include <QFile>
#include <QScopeGuard>

#include <algorithm>

using namespace retrylab;

/// A source file that is edited in the app and elsewhere, and its versions.
class TestSourceFile : public QObject
{
    Q_OBJECT
    using Change = SourceFile::Change;
    using Kind = SourceVersion::Kind;

    std::unique_ptr<QTemporaryDir> m_folder;
    SourceFile m_file;

    static void write(const QString &path, const QByteArray &bytes)
    {
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
    }
    QByteArray stored() const { return *readSourceBytes(m_file.path); }

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_file = {m_folder->filePath("submit.py"), VersionStore(m_folder->filePath("versions")), true};
    }

    void keepsTheFormat_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QByteArray>("after");
        QTest::newRow("LF") << QByteArray("a\n") << "a\n" << QByteArray("a\n# 끝\n");
        QTest::newRow("BOM, CRLF") << QByteArray("\xef\xbb\xbfx\r\n") << "x\n" << QByteArray("\xef\xbb\xbfx\r\n# 끝\r\n");
        QTest::newRow("declaration") << QByteArray("# coding: cp949\n") << "# coding: cp949\n"
                                     << QByteArray("# coding: cp949\n# 끝\n");
    }
    void keepsTheFormat()
    {
        QFETCH(QByteArray, before);
        QFETCH(QString, text);
        QFETCH(QByteArray, after);
        write(m_file.path, before);
        QCOMPARE(m_file.sync({}, {})->text, text);
        QCOMPARE(m_file.sync(text, text)->change, Change::None);
        QCOMPARE(stored(), before);
        QCOMPARE(m_file.sync(text, text + "# 끝\n")->change, Change::Saved);
        QCOMPARE(stored(), after);
    }

    void keepsBothSidesOfAConflict()
    {
        write(m_file.path, "theirs");
        QCOMPARE(m_file.sync("base", "mine")->change, Change::Conflict);
        QCOMPARE(stored(), "mine");
        QCOMPARE(m_file.versions.list().value(0).bytes, "theirs");
        QCOMPARE(m_file.versions.list().value(0).kind, Kind::Conflict);
    }

    void overwritesNothingThatItCannotKeep()
    {
        write(m_folder->filePath("versions"), "not a folder");
        write(m_file.path, "theirs");
        QVERIFY(!m_file.sync("base", "mine"));
        QCOMPARE(stored(), "theirs");
    }

    void neverOverwritesAnotherEncoding()
    {
        for (const QByteArray &bytes :
             {QByteArray("# caf\xe9\n"), QByteArray("# coding: cp949\n# \xc7\xd1\xb1\xdb\n"), QByteArray("a\0\n\0", 4)}) {
            write(m_file.path, bytes);
            const auto loaded = m_file.sync({}, {});
            QVERIFY(!loaded && loaded.error().text().contains("UTF-8"));
            QVERIFY(!m_file.sync({}, "restored"));
            QVERIFY(!m_file.sync("base", "typed"));
            QVERIFY(!m_file.replace("recovered"));
            QCOMPARE(stored(), bytes);
        }
    }

    void recreatesOnlyTheCourseFile()
    {
        m_file.isRecreated = false;
        QCOMPARE(m_file.sync("text", "text")->change, Change::Missing);
        QVERIFY(!QFile::exists(m_file.path));
        QCOMPARE(m_file.versions.list().value(0).bytes, "text");
        m_file.isRecreated = true;
        QCOMPARE(m_file.sync("text", "text")->change, Change::Created);
        QCOMPARE(stored(), "text");
    }

    void versionsAreBounded()
    {
        QVERIFY(m_file.versions.add({Kind::Passed, "good", ProgramStage::PowerCut}));
        for (int i = 0; i < VersionStore::capacity + 3; ++i) // The last two are identical.
            QVERIFY(m_file.versions.add({Kind::Failed, QByteArray::number(std::min(i, VersionStore::capacity + 1))}));
        const QList<SourceVersion> versions = m_file.versions.list();
        QCOMPARE(versions.size(), VersionStore::capacity + 1);
        QCOMPARE(versions[0].bytes, "101");
        QCOMPARE(versions[1].bytes, "100");
        QCOMPARE(versions.constLast().description(), "✓ Passed: Power cut");
    }

    void autosavesEvictOnlyEachOther()
    {
        const QList<Kind> kinds{Kind::Passed, Kind::Failed, Kind::Replaced, Kind::Conflict, Kind::Unsaved, Kind::Imported};
        for (const Kind kind : kinds)
            QVERIFY(m_file.versions.add({kind, "kept " + QByteArray::number(int(kind))}));
        QString text = "typed here";
        for (int i = 0; i < VersionStore::capacity + 3; ++i) {
            write(m_file.path, QByteArray::number(i));
            text = m_file.sync(text, text)->text;
        }
        const QList<SourceVersion> versions = m_file.versions.list();
        QCOMPARE(versions.size(), VersionStore::capacity + kinds.size());
        for (const Kind kind : kinds)
            QCOMPARE(std::ranges::count(versions, kind, &SourceVersion::kind), 1);
        QCOMPARE(versions[0].bytes, "101");
        QCOMPARE(versions[VersionStore::capacity - 1].bytes, "typed here");
    }

    void opensAnEditorAndNotTheFile()
    {
        const auto restorePath = qScopeGuard([path = qgetenv("PATH")] { qputenv("PATH", path); });
        qputenv("PATH", m_folder->path().toUtf8());
        QVERIFY(!openInTextEditor(m_file.path));
        write(m_folder->filePath("gedit"), "#!/bin/sh\nprintf opened > \"$1\"\n");
        QVERIFY(QFile::setPermissions(m_folder->filePath("gedit"), QFile::ReadOwner | QFile::ExeOwner));
        write(m_file.path, "");
        QVERIFY(openInTextEditor(m_file.path));
        QTRY_COMPARE(stored(), "opened");
    }
};

RETRYLAB_TEST(TestSourceFile)
#include "tst_sourcefile.moc"
