#include "model/design/designfile.h"
#include "support/labtest.h"
#include "support/terminal.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QProcess>
#include <QRandomGenerator>

#include <sys/stat.h>

using namespace retrylab;

namespace {

QByteArray own(const QJsonObject &changes = {}, const QStringList &without = {})
{
    QJsonObject json{{"format", "retrylab-design"}, {"version", 1}, {"title", "My design"},
                     {"steps", QJsonArray{"look-up", "insert-job", "insert-record", "reply"}}, {"recordKey", true}};
    for (const QString &name : changes.keys())
        json[name] = changes[name];
    for (const QString &name : without)
        json.remove(name);
    return QJsonDocument(json).toJson();
}

} // namespace

/// Design files: written, read, and refused; they may be anybody's work.
class TestDesignFile : public QObject
{
    Q_OBJECT
    QTemporaryDir m_folder;

    QString fileOf(const QByteArray &content, const QString &name = "own.json")
    {
        QFile file(m_folder.filePath(name));
        return file.open(QIODevice::WriteOnly) && file.write(content) == content.size() ? file.fileName() : QString();
    }

private Q_SLOTS:
    void roundTrip()
    {
        for (Design design : builtInDesigns()) {
            design.ownTitle = QStringLiteral("<b>내 설계</b> & \"1\" 👩‍💻");
            const auto back = readDesign(writeDesign(design));
            QVERIFY2(back, back ? "" : qPrintable(back.error().text()));
            design.id = back->id; // The file has none: its title is its name.
            QCOMPARE(*back, design);
            QCOMPARE(back->title(), design.ownTitle);
        }
    }

    /// A design on its way can be kept and shared too; it is told apart by problemOf().
    void draft()
    {
        const auto design = readDesign(own({{"steps", QJsonArray{"commit", "reply"}}}));
        QVERIFY(design);
        const auto problem = problemOf(*design);
        QVERIFY(problem);
        QCOMPARE(problem->step, 0);
    }

    void refusals_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::addColumn<QString>("place"); // What the complaint must name.
        const auto change = [](const char *name, const QJsonValue &value) { return own({{QString::fromLatin1(name), value}}); };
        QTest::newRow("empty") << QByteArray() << "The file is empty";
        QTest::newRow("no JSON") << QByteArray("{\n\"format\": \"retrylab-design\",\n\"version\": }") << "line 3";
        QTest::newRow("a list") << QByteArray("[1, 2]") << "format";
        QTest::newRow("another format") << change("format", "recipe") << "format";
        QTest::newRow("newer") << change("version", 3) << "newer Retry Lab (file version 3";
        QTest::newRow("version 0") << change("version", 0) << "version";
        QTest::newRow("version by halves") << change("version", 1.5) << "version";
        QTest::newRow("no title") << own({}, {"title"}) << "title";
        QTest::newRow("title a number") << change("title", 7) << "title";
        QTest::newRow("empty title") << change("title", "  ") << "title";
        QTest::newRow("long title") << change("title", QString(61, 'x')) << "60 characters";
        QTest::newRow("newline in the title") << change("title", "one\ntwo") << "a line break or a non-printable character";
        QTest::newRow("bell in the title") << change("title", "\a") << "a line break or a non-printable character";
        QTest::newRow("title from right to left") << change("title", QString("a") + QChar(0x202e) + "b") << "a line break or a non-printable character";
        QTest::newRow("half a character in the title") << own().replace("My design", "\\ud800") << "a line break or a non-printable character";
        QTest::newRow("no steps") << own({}, {"steps"}) << "steps";
        QTest::newRow("steps a text") << change("steps", "reply") << "steps";
        QTest::newRow("unknown step") << change("steps", QJsonArray{"look-up", "drop-everything"}) << "steps, item 2: unknown step “drop-everything”";
        QTest::newRow("a number for a step") << change("steps", QJsonArray{"look-up", 7}) << "steps, item 2";
        QTest::newRow("a list for a step") << change("steps", QJsonArray{QJsonValue(QJsonArray{"reply"})}) << "steps, item 1";
        QTest::newRow("very many steps") << change("steps", QJsonArray::fromStringList(QStringList(65, "look-up"))) << "64 steps";
        QTest::newRow("key a number") << change("recordKey", 1) << "recordKey";
        QTest::newRow("lease a text") << change("leaseSeconds", "15") << "leaseSeconds";
        QTest::newRow("relay a text") << change("relay", "mark-sent") << "relay";
        QTest::newRow("unknown vocabulary") << change("vocabulary", "stream") << "vocabulary";
        QTest::newRow("misspelt field") << change("leaseSecs", 15) << "leaseSecs";
        QTest::newRow("hostile field") << change("<img src=x>\x1b[2J", 1) << "<img src=x>";
        QTest::newRow("nested deeply") << QByteArray(20'000, '[') << "line 1";
        QTest::newRow("huge") << own() + QByteArray(maxDesignFileBytes, ' ') << "64 KiB";
    }
    void refusals()
    {
        QFETCH(QByteArray, content);
        QFETCH(QString, place);
        const auto design = readDesign(content);
        QVERIFY(!design);
        const QString complaint = design.error().text();
        QVERIFY2(complaint.contains(place), qPrintable(complaint));
        QVERIFY2(complaint.size() < 300 && std::all_of(complaint.begin(), complaint.end(), [](QChar c) { return c.isPrint(); }),
                 qPrintable(complaint));
        const auto fromFile = loadDesign(fileOf(content));
        QVERIFY(!fromFile && fromFile.error().text().contains("own.json"));
    }

    void noSuchFile()
    {
        const QString pipe = m_folder.filePath("pipe"); // Nobody writes into it, for ever.
        QCOMPARE(mkfifo(QFile::encodeName(pipe).constData(), 0644), 0);
        for (const QString &path : {m_folder.filePath("none.json"), m_folder.path(), pipe})
            QVERIFY(loadDesign(path).error().text().contains(path));
        QVERIFY(!saveDesign(builtInDesigns().constFirst(), m_folder.filePath("no/such/folder.json")));
        QVERIFY(saveDesign(builtInDesigns().constFirst(), m_folder.filePath("new.json")));
        QVERIFY(loadDesign(m_folder.filePath("new.json")));
    }

    /// Whatever comes: a design that can be written again, or a complaint that can be shown. Seeded: the same every time.
    void fuzz()
    {
        QRandomGenerator chance(20'240'607);
        const auto below = [&](qsizetype count) { return qsizetype(chance.bounded(quint64(std::max<qsizetype>(1, count)))); };
        QList<QByteArray> seeds{own({{"leaseSeconds", 15}, {"relay", QJsonArray{"pick-message"}}, {"maxAgeSeconds", 60}})};
        for (const Design &design : builtInDesigns())
            seeds << writeDesign(design);
        const QList<QByteArray> pieces{"\"", "{", "}", "[", "]", ",", ":", "null", "-1", "1e999", "0.5", "\\u0000", "\\ud800", "\xff\xfe", "\n",
                                       "\"reply\"", "\"steps\"", "\"title\"", "\"relay\"", "99999999999999999999", "true", "\xe2\x80\xae"};
        const auto anyValue = [&]() -> QJsonValue {
            QJsonArray steps;
            for (qsizetype count = below(9); count > 0; --count)
                steps << stepId(Step(below(int(Step::MarkSent) + 1)));
            QString text;
            for (qsizetype count = below(70); count > 0; --count)
                text += below(8) ? QChar(ushort(32 + below(90))) : QChar(ushort(below(0x10000)));
            const QList<QJsonValue> values{steps, text, int(below(100'000)), -1, 0.5, true, false, QJsonValue(), QJsonObject{{text, steps}}};
            return values[below(3) ? below(3) : below(values.size())];
        };
        int read = 0, refused = 0;
        for (int round = 0; round < 20'000; ++round) {
            QByteArray bytes = seeds[below(seeds.size())];
            const bool isWhole = round % 2 == 0; // The values are at fault then, and not the JSON.
            if (isWhole) {
                QJsonObject json = QJsonDocument::fromJson(bytes).object();
                json[json.keys()[below(json.size())]] = anyValue();
                bytes = QJsonDocument(json).toJson();
            }
            for (qsizetype change = below(4); change >= 0 && !isWhole; --change) {
                const qsizetype at = below(bytes.size()), length = below(std::min<qsizetype>(30, bytes.size() - at));
                switch (below(5)) {
                case 0: bytes.remove(at, length); break;
                case 1: bytes.insert(at, pieces[below(pieces.size())]); break;
                case 2: bytes.replace(at, length, pieces[below(pieces.size())]); break;
                case 3: bytes.insert(below(bytes.size()), bytes.mid(at, length)); break;
                case 4: if (!bytes.isEmpty()) bytes[at] = char(below(256)); break;
                }
            }
            const auto design = readDesign(bytes);
            if (design) {
                ++read;
                QVERIFY(!problemOfTitle(design->ownTitle));
                problemOf(*design);
                design->commitGroups();
                const auto back = readDesign(writeDesign(*design));
                QVERIFY2(back && *back == *design, bytes);
            } else {
                ++refused;
                const QString text = design.error().text();
                QVERIFY2(!text.isEmpty() && text.size() < 400, qPrintable(text));
                for (QChar c : text)
                    QVERIFY2(c.isPrint(), qPrintable(text));
            }
        }
        QVERIFY2(read > 500 && refused > 5000, qPrintable(QStringLiteral("%1 read, %2 refused").arg(read).arg(refused)));
    }

    /// In the terminal a file stands wherever a design does.
    void commandLine()
    {
        const QString file = fileOf(own());
        const Ended check = retrylabRun({"check", file, "--kill", "before-insert-record", "--format", "json", "--lang", "en"});
        QVERIFY2(check.code == 0, qPrintable(check.err));
        QCOMPARE(QJsonDocument::fromJson(check.out.toUtf8())["rows"][0]["verdict"].toString(), "duplicate");
        const Ended race = retrylabRun({"run", "race", "--design", file, "--schedule", "1 1 1 1 2 2", "--lang", "en"});
        QVERIFY2(race.code == 0 && race.out.contains("REPLAY"), qPrintable(race.out + race.err));
        const Ended schedules = retrylabRun({"schedules", file, "--format", "json", "--lang", "en"});
        QVERIFY2(schedules.code == 0 && schedules.out.contains("duplicate"), qPrintable(schedules.err));

        const Ended draft = retrylabRun({"check", fileOf(own({{"steps", QJsonArray{"insert-job"}}})), "--lang", "en"});
        QCOMPARE(draft.code, 2);
        QVERIFY2(draft.err.contains("own.json") && draft.err.contains("reply"), qPrintable(draft.err));
        const Ended none = retrylabRun({"check", m_folder.filePath("none.json"), "--lang", "en"});
        QCOMPARE(none.code, 2);
        QVERIFY2(none.err.contains("none.json") && none.err.count('\n') == 1, qPrintable(none.err));
    }
};

RETRYLAB_TEST(TestDesignFile)
#include "tst_designfile.moc"
