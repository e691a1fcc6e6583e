// Damaged, oversized and re-encoded input: it either works or is refused with the cause.
#include "course/lessons/lessonreader.h"
#include "course/lessons/markdown.h"
#include "export/webpage/webpage.h"
#include "narration/headline.h"
#include "support/files/textfile.h"
#include "support/labtest.h"
#include "support/storedfiles.h"
#include "support/terminal.h"

#include <QProcess>

#include <sys/resource.h>

using namespace retrylab;

class TestReaderLimits : public QObject
{
    Q_OBJECT

    QTemporaryDir m_folder;
    QList<Recording> m_runs;

    static Ended runWithOneGigabyte(const QStringList &arguments)
    {
#ifdef RETRYLAB_ASAN
        return retrylabRun(arguments); // Sanitizers reserve terabytes of address space.
#else
        return limitedRun(RLIMIT_AS, 1'000'000'000, QCoreApplication::applicationDirPath() + "/retrylab", arguments);
#endif
    }

    /// Copies of the value, each with one field deleted. Every field of every kind of event is deleted once.
    static QList<QJsonValue> deletionsOf(const QJsonValue &value, const QString &path, QSet<QString> &done)
    {
        QList<QJsonValue> all;
        const QJsonArray array = value.toArray();
        for (qsizetype i = 0; i < array.size(); ++i) {
            const QJsonValue entry = array[i];
            for (const QJsonValue &changed : deletionsOf(entry, path + u'/' + entry["kind"].toString(), done)) {
                QJsonArray copy = array;
                copy[i] = changed;
                all << copy;
            }
        }
        const QJsonObject object = value.toObject();
        for (const QString &key : object.keys()) {
            const QString field = path + u'.' + key;
            QList<QJsonValue> replacements = deletionsOf(object[key], field, done);
            if (!done.contains(field))
                replacements << QJsonValue::Undefined;
            done << field;
            for (const QJsonValue &changed : replacements) {
                QJsonObject copy = object;
                copy.insert(key, changed); // Undefined removes the key.
                all << copy;
            }
        }
        return all;
    }

private Q_SLOTS:
    void initTestCase()
    {
        m_runs = stored::sampleRuns();
    }

    SLOW void everyFieldDeletion()
    {
        QSet<QString> done;
        for (const Recording &run : m_runs) {
            QVERIFY(readRuns(writeRuns({{run}}), {}));
            for (const QJsonValue &json : deletionsOf(stored::unpackRuns(writeRuns({{run, "words"}})), {}, done)) {
                const auto read = readRuns(stored::packRuns(QJsonDocument(json.toObject()).toJson(QJsonDocument::Compact)),
                                           "x.retrylab");
                QVERIFY(read ? bool(webPage(*read)) : read.error().text().contains("x.retrylab"));
            }
        }
        QVERIFY(done.contains(".runs/.events/call-sent.worker") && done.contains(".runs/.events/killed.op"));
    }

    void inconsistentEventsAreNeitherReadNorSaved()
    {
        const auto badItem = [](Event &event) {
            auto changes = std::make_shared<SeenChanges>();
            changes->rows.jobsAdded.resize(1);
            changes->jobOrigins.emplaceBack().item = -1;
            event.changes = changes;
        };
        const QList<std::pair<EventKind, void (*)(Event &)>> faults{
            {EventKind::Replied, [](Event &event) { event.kind = EventKind::RunStarted; }},
            {EventKind::RunStarted, [](Event &event) { event.kind = EventKind::FilesSeen; }},
            {EventKind::CallSent, [](Event &event) { event.worker = -1; }},
            {EventKind::Killed, [](Event &event) { std::swap(event.step, event.op); }},
            {EventKind::StepDone, [](Event &event) { ++event.tryNo; }},
            {EventKind::StepDone, badItem}};
        for (const auto &fault : faults) {
            Recording run = m_runs[1];
            fault.second(
                *std::find_if(run.events.begin(), run.events.end(), [&](const Event &e) { return e.kind == fault.first; }));
            QList<SavedRun> saved(1);
            saved.first().recording = run;
            QVERIFY(!readRuns(writeRuns(saved), {}));
            QVERIFY(!saveRuns(saved, m_folder.filePath("never")) && !QFile::exists(m_folder.filePath("never")));
        }
    }

    /// Earlier releases saved such a file, and then refused anything over 64 MiB.
    SLOW void largeRunOpens()
    {
        const QByteArray words(95'000'000, 'x');
        QByteArray json = QJsonDocument(stored::unpackRuns(writeRuns({{m_runs[0], "WORDS"}}))).toJson();
        const auto read = loadRuns(stored::write(m_folder.filePath("large"), stored::packRuns(json.replace("WORDS", words))));
        QVERIFY(read);
        QCOMPARE(read->first().words.size(), words.size());
    }

    SLOW void oversizedRunIsNotSaved()
    {
        Recording run = m_runs[0];
        run.events[1].request->payload = QString(Request::longestText, QChar(1)); // Six bytes each in JSON.
        run.events.insert(1, 10'000, Event(run.events[1]));
        const QString path = stored::write(m_folder.filePath("earlier"), writeRuns({{m_runs[0]}}));
        const auto saved = saveRuns({{run}}, path);
        QVERIFY(!saved && saved.error().text().contains("256 MiB"));
        QVERIFY(loadRuns(path));
    }

    void beyondALimit_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("cause");
        const auto row = [](const char *tag, const QString &name, const QByteArray &bytes, const QString &cause) {
            QTest::newRow(tag) << name << bytes << cause;
        };
        const auto times = [](const QByteArray &text, qsizetype count) { return text.repeated(count); };
        const QByteArray header = stored::packRuns({}), part = stored::packRuns(times(" ", 256 << 10)).mid(header.size());
        row("uncompressed size", "runs", header + times(part, 1025), "256 MiB");
        row("understated size", "runs", header + QByteArray(part).replace(4, 4, QByteArray("\0\0\0\1", 4)), "corrupt");
        row("runs", "runs", stored::packRuns("{\"runs\":[" + times("{},", maxRunFileRuns) + "{}]}"), "10000");
        row("events", "runs", stored::packRuns("{\"runs\":[{\"events\":[" + times("{},", maxRunFileEvents) + "{}]}]}"), "500000");
        row("values", "runs", stored::packRuns('[' + times("0,", maxRunFileValues) + "0]"), "10000000");
        row("page", "runs", *webPage({{m_runs[0]}}) + times(" ", maxOpenedPageBytes), "16 MiB");
        row("design", "design.json", times(" ", 65'537), "64 KiB");
        row("lesson", "lesson.json", times(" ", 200'001), "200 kB");
        row("quotes", "en.md", "# T\n" + times(">", 150'000), "20 levels");
        row("lists", "en.md", "# T\n" + times("- ", 70'000) + 'x', "20 levels");
        row("emphasis", "en.md", "# T\n" + times("*a ", 30'000) + times("b* ", 30'000), "20 levels");
        row("cells", "en.md", "# T\n" + times("|a", 100) + '\n' + times("|---", 100) + times("\n|x", 60000), "1000000");
    }

    void beyondALimit()
    {
        QFETCH(QString, name);
        QFETCH(QByteArray, bytes);
        QFETCH(QString, cause);
        const QTemporaryDir folder;
        QVERIFY(makeLesson(folder.path()));
        const QString path = stored::write(folder.filePath(name), bytes);
        const Ended ended = runWithOneGigabyte(name == "runs"          ? QStringList{"page", path, "-o", path + ".html"}
                                               : name == "design.json" ? QStringList{"check", path}
                                                                       : QStringList{"lessons", "check", folder.path()});
        const QString said = QString(ended.out + ended.err).remove(u',');
        QVERIFY2(ended.code > 0 && said.contains(path) && said.contains(cause) && ended.err.count(u'\n') <= 1, qPrintable(said));
    }

    void filesSavedByOtherPrograms()
    {
        const QList<SavedRun> runs{{m_runs[0], "한글"}};
        const QByteArray page = *webPage(runs);
        QList<QByteArray> files{writeRuns(runs) + QByteArray(4096, '\0'), "\r\n \n" + page};
        for (const char *encoding : {"UTF-16", "UTF-32"}) {
            QProcess iconv;
            iconv.start("iconv", {"-c", "-f", "UTF-8", "-t", encoding, stored::write(m_folder.filePath("page"), page)});
            QVERIFY(iconv.waitForFinished(waitLimitMs()));
            files << iconv.readAllStandardOutput();
        }
        QVERIFY(QFile::link(m_folder.filePath("saved"), m_folder.filePath("link")));
        for (const QByteArray &bytes : files) {
            stored::write(m_folder.filePath("saved"), bytes);
            const auto read = loadRuns(m_folder.filePath("link"));
            QVERIFY2(read, bytes.left(20).toHex().constData());
            QCOMPARE(writeRuns(*read), writeRuns(runs));
        }
    }

    void aPageInAnotherEncodingNamesTheCause()
    {
        QByteArray page = *webPage({{m_runs[0], "한글"}});
        const auto read = loadRuns(stored::write(m_folder.filePath("page"), page.replace("한글", "\xc7\xd1\xb1\xdb")));
        QVERIFY(!read && read.error().text().contains("Save it again with UTF-8"));
    }

    void servicesFileWithAnInvalidId()
    {
        const QString path = m_folder.filePath("services.sqlite");
        const auto file = OutsideFile::open(path);
        QVERIFY(file);
        QCOMPARE(sqliteShell(path, "INSERT INTO mails VALUES(0, NULL, 1, 2)").code, 0);
        const auto read = (*file)->look();
        QVERIFY(!read && read.error().code == ErrorCode::Corrupt);
    }

    void openedLabFileWithoutATable()
    {
        LabTest lab;
        execute(lab, "DROP TABLE jobs");
        Experiment opening = LabTest::experiment();
        opening.clients = 0;
        opening.emptyFirst = false;
        const Moment opened = lab.run(opening).latest();
        QCOMPARE(opened.verdict(), Verdict::Corrupt);
        QVERIFY(!headlineOf(opened).text.isEmpty());
    }

    void jsonWithTooManyValues()
    {
        const JsonText text('[' + QByteArray("[0],").repeated(JsonText::maxValues / 2) + "0]");
        QVERIFY(text.trouble && text.trouble->why.contains("limit"));
    }

    void markdownWithinTheLimits()
    {
        QVERIFY(Prose::fromText("# T\n" + QString(maxMarkdownNesting, u'>') + " x", "en.md"));
        QVERIFY(!Prose::fromText("# T\n" + QString(maxMarkdownNesting + 1, u'>') + " x", "en.md"));
        const QString title = 'a' + QString(150'000, u' ') + 'b';
        const auto prose = Prose::fromText("# " + title + " ##", "en.md");
        QVERIFY(prose && prose->title == title);
    }

    void orderedListsKeepTheirNumbers()
    {
        QCOMPARE(toPlainText("1. a\n\ntext\n\n2. b\n   - c\n2. *d*\n\ntext\n\n7) e\n\n8) f").remove(u' '),
                 "atext2.bc3.dtext7.e8.f");
    }
};

RETRYLAB_TEST(TestReaderLimits)
#include "tst_readerlimits.moc"
