#include "course/lessons/markdown.h"
#include "course/lessons/prose.h"
#include "model/design/designfile.h"
#include "support/files/filekind.h"
#include "support/files/textfile.h"
#include "support/labtest.h"

#include <QStringConverter>

#include <utility>

using namespace retrylab;

namespace {

const QString kKorean = QStringLiteral("# 수업의 제목\n“재시도”는 worker에게 다시 묻습니다.\n");

QByteArray encoded(const QString &text, QStringConverter::Encoding encoding, bool hasMark)
{
    QStringEncoder encoder(encoding, hasMark ? QStringConverter::Flag::WriteBom : QStringConverter::Flag::Default);
    return encoder(text);
}

} // namespace

/// Files as people save them, by hand, with Notepad or from a word processor.
class TestTextFile : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void utf8OrWhatTheMarkSays()
    {
        using Encoding = QStringConverter::Encoding;
        const Design design = *findDesign(u"outbox");
        for (const auto &[encoding, hasMark] :
             {std::pair(Encoding::Utf8, false), std::pair(Encoding::Utf8, true), std::pair(Encoding::Utf16LE, true),
              std::pair(Encoding::Utf16BE, true), std::pair(Encoding::Utf32LE, true), std::pair(Encoding::Utf32BE, true)}) {
            for (const char *end : {"\n", "\r\n", "\r"}) {
                const QString saved = QString(kKorean).replace(u'\n', QString::fromLatin1(end));
                const auto text = textOf(encoded(saved, encoding, hasMark));
                QVERIFY(text);
                QCOMPARE(*text, kKorean);
            }
            const auto read = readDesign(encoded(QString::fromUtf8(writeDesign(design)), encoding, hasMark));
            QVERIFY2(read, qPrintable(read ? QString() : read.error().text()));
            QCOMPARE(read->steps, design.steps);
        }
    }

    /// Its kind protects it from being overwritten by an export.
    void aDesignInAnotherEncodingIsRecognisedButNotRead()
    {
        const QByteArray design = "{\"format\": \"retrylab-design\", \"version\": 1, \"title\": \"\xbf\xac\xbd\xc0\", "
                                  "\"steps\": [\"insert-job\", \"reply\"]}";
        QCOMPARE(kindOfContent(design), FileKind::Design);
        const auto read = readDesign(design);
        QVERIFY(!read && read.error().text().contains("Save it again with UTF-8"));
    }

    /// Read as something else it would be nonsense: so the cause is named.
    void otherCodePages_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::newRow("Korean") << QByteArray("\xbf\xac\xbd\xc0 \xb9\xae\xc1\xa6");
        QTest::newRow("UTF-16 without a mark") << encoded("{}", QStringConverter::Utf16LE, false);
        QTest::newRow("UTF-32 without a mark") << encoded("{}", QStringConverter::Utf32BE, false);
        QTest::newRow("German") << QByteArray("Gr\xf6\xdf"
                                              "e und \xdc"
                                              "bung");
        QTest::newRow("French") << QByteArray("R\xe9"
                                              "essayer, d\xe9j\xe0 fait");
        QTest::newRow("curly quotation marks") << QByteArray("It\x92s \x93"
                                                             "done\x94 and that\x92s it");
        QTest::newRow("Russian") << QByteArray("\xcf\xee\xe2\xf2\xee\xf0 \xe7\xe0\xef\xf0\xee\xf1\xe0");
        QTest::newRow("Japanese") << QByteArray("\x8d\xc4\x8e\x8e\x8d\x73\x82\xcd\x88\xc0\x91\x53\x82\xa9");
        QTest::newRow("Chinese") << QByteArray("\xd6\xd8\xca\xd4\xca\xc7\xb7\xf1\xb0\xb2\xc8\xab");
        QTest::newRow("one apostrophe") << QByteArray("It\x92s so");
        QTest::newRow("a picture") << QByteArray("\x89PNG\r\n\x1a\n\0\0\0\rIHDR\0\0", 18);
        QTest::newRow("half a letter") << QByteArray("caf\xc3");
    }
    void otherCodePages()
    {
        QFETCH(QByteArray, bytes);
        const auto text = textOf(bytes);
        QVERIFY2(!text, qPrintable(text ? *text : QString()));
        QVERIFY(text.error().text().contains("UTF-8"));
    }

    void typosInJson_data()
    {
        QTest::addColumn<QString>("correct");
        QTest::addColumn<QString>("typed");
        QTest::addColumn<int>("line");
        const auto row = [](const char *correct, const char *typed, int line) {
            QTest::addRow("%s as %s", correct, typed) << correct << typed << line;
        };
        row("1,", "1", 3);
        row("\"a\", ", "\"a\" ", 4);
        row("true},", "true}", 7);
        row("1,", "1,,", 2);
        row("1,", "1;", 2);
        row("1,", ",", 2);
        row("1,", "01,", 2);
        row("1,", "60s,", 2);
        row("1,", "1, // one", 2);
        row("1,", "1 /* one */,", 2);
        row("\"version\":", "\"version\"", 2);
        row("\"version\"", "version", 2);
        row("\"version\"", "'version'", 2);
        row("\"version\"", "“version”", 2);
        row("{}", "“c”", 7);
        row("셋째 주\"", "셋째 주", 4);
        row("셋째 주\"", "셋째 주”", 4);
        row("셋째 주", "a \"b\" c", 3);
        row("\"a\"", "a", 4);
        row("\"b\"]", "\"b\",]", 4);
        row("\"b\"]", "\"b\"}", 4);
        row("true", "True", 6);
        row("true}", "true,}", 6);
        row("{}\n]", "{},\n]", 8);
        row("]\n}", "]\n", 8);
        row("]\n}", "]\n}\n}", 10);
        row("{\n\"version", "```json\n{\n\"version", 1);
        // Qt's parser accepts these, and drops a part of the text.
        row("\"runs\"", "\"steps\"", 5);
        row("true}", "true, \"key\": false}", 6);
        row("셋째 주", "C:\\data", 3);
    }
    void typosInJson()
    {
        QFETCH(const QString, correct);
        QFETCH(const QString, typed);
        QFETCH(const int, line);
        QString json = "{\n\"version\": 1,\n\"title\": \"셋째 주\",\n\"steps\": [\"a\", \"b\"],\n\"runs\": [\n{\"key\": "
                       "true},\n{}\n]\n}";
        QVERIFY(!JsonText(json.toUtf8()).trouble && json.count(correct) == 1);
        const JsonText text(json.replace(correct, typed).toUtf8());
        QVERIFY(text.trouble);
        QCOMPARE(text.trouble->line, line);
        QVERIFY2(text.trouble->why.contains("“" + json.section(u'\n', line - 1, line - 1) + "”"), qPrintable(text.trouble->why));
    }

    void aFieldMayRecurInOtherObjectsAndInText()
    {
        // Not a raw string, which moc would fail to parse.
        const QByteArray json = "{\"a\": {\"a\": \"a\", \"b\": \"\\\"a\\\": {\\\\\"}, \"b\": [{\"a\": \"}\"}, {\"a\": \"it\\'s "
                                "\\u00e9\\n\"}]}";
        QVERIFY(!JsonText(json).trouble);
    }

    void theQuotedLineIsShortAndShowsInvisibleCharacters()
    {
        const JsonText text("{\"a\": \"" + QByteArray(5000, 'x') + "\",\u00a0\x1b" + QByteArray(5000, 'y'));
        QVERIFY(text.trouble && text.trouble->why.size() < 300);
        QVERIFY2(text.trouble->why.contains("x\",\ufffd\ufffdy"), qPrintable(text.trouble->why));
    }

    void headingsAsPeopleTypeThem()
    {
        const auto prose = Prose::fromText("#  Title  \nBefore.\n~~~\n# no heading\n```\n~~~\n## Question a \nWhat?\n### "
                                           "Hint\t\nOne.\n ### ANSWER ###\nSo.\n## After  \nEnd.\n",
                                           "en.md");
        QVERIFY2(prose, qPrintable(prose ? QString() : prose.error().text()));
        QCOMPARE(prose->title, "Title");
        QVERIFY(prose->before.contains("# no heading"));
        QCOMPARE(prose->questions["a"].hints, QStringList("One.\n"));
        QCOMPARE(prose->questions["a"].answer, "So.\n");
        QCOMPARE(prose->after.trimmed(), "End.");
    }

    /// CommonMark, and what Korean needs beyond it.
    void markdown_data()
    {
        QTest::addColumn<QString>("markdown");
        QTest::addColumn<QString>("html"); // A part of it.
        const auto row = [](const char *markdown, const char *html) {
            QTest::newRow(markdown) << QString::fromUtf8(markdown) << QString::fromUtf8(html);
        };
        row("**(0, 0)**이고", "<b>(0, 0)</b>이고");
        row("*“한 번”*만", "<b>“한 번”</b>만");
        row("*“once”*만", "<i>“once”</i>만");
        row("1. a\n   - b\n2. c", "<ol><li>a<ul><li>b</li></ul></li><li>c</li></ol>");
        row("~~~\n*a* {x.y.z}\n~~~", "<pre>*a* {x.y.z}\n</pre>");
        row("a \\*b\\* &lt;i&gt; c", "a *b* &lt;i&gt; c");
        row("[SQLite](https://sqlite.org) <https://a.b>", "SQLite (https://sqlite.org) https://a.b");
        row("![a picture](file:///etc/passwd)", ">a picture<");
        row("<img src=x>\n\n<script>", "&lt;img src=x&gt;");
        row("| a | b |\n|---|--:|\n| `c\\|d` | **{x.y.z}** |", "<td align=\"right\"><b><b>7</b></b></td>");
        row("a  \nb", "a<br>b");
    }
    void markdown()
    {
        QFETCH(QString, markdown);
        QFETCH(QString, html);
        const QString written = toHtml(markdown, [](const QString &) { return QStringLiteral("7"); });
        QVERIFY2(written.contains(html), qPrintable(written));
    }
};

RETRYLAB_TEST(TestTextFile)
#include "tst_textfile.moc"
