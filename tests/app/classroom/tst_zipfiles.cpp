#include "classroom/results/classfiles.h"
#include "support/labtest.h"
#include "support/zipwriter.h"

#include <QDir>
#include <QMap>
#include <QRandomGenerator>
#include <QTemporaryDir>

#include <filesystem>
#include <fstream>

using namespace retrylab;

/// Listing the files of a download, whatever program wrote the zip file. No file here is a hand-in.
class TestZipFiles : public QObject
{
    Q_OBJECT

    using Contents = QMap<QString, QByteArray>;
    using Descriptor = ZipStyle::Descriptor;

    QTemporaryDir m_folder;

    static Result<ClassDownload> list(const QString &path, NameEncoding encoding)
    {
        return readClassFiles(
            path, [](const QByteArray &content) { return content; }, {}, encoding);
    }
    Result<ClassDownload> listZip(const QByteArray &bytes, NameEncoding encoding = NameEncoding::Cp437) const
    {
        const QString path = m_folder.filePath("download");
        std::ofstream(path.toStdString()).write(bytes.constData(), bytes.size());
        return list(path, encoding);
    }
    /// A problem is shown in place of the content.
    static Contents contentsOf(const Result<ClassDownload> &download)
    {
        if (!download)
            return {{"error", download.error().text().toUtf8()}};
        Contents contents;
        for (const ClassFile &file : download->files)
            contents.insert(file.path, file.problem.isEmpty() ? file.data : file.problem.toUtf8());
        return contents;
    }
    Contents read(const QByteArray &zip, NameEncoding encoding = NameEncoding::Cp437) const
    {
        return contentsOf(listZip(zip, encoding));
    }
    Contents readExtracted(const ZipMembers &members, NameEncoding encoding = NameEncoding::Cp437) const
    {
        const std::filesystem::path top = m_folder.filePath("extracted").toStdString();
        for (const auto &[name, content] : members) {
            std::filesystem::create_directories((top / name.toStdString()).parent_path());
            std::ofstream(top / name.toStdString()) << content.toStdString();
        }
        Contents contents = contentsOf(list(QString::fromStdString(top), encoding));
        std::filesystem::remove_all(top);
        return contents;
    }
    static ZipMembers named(const QList<QByteArray> &names)
    {
        ZipMembers members;
        for (const QByteArray &name : names)
            members.append({name, "x"});
        return members;
    }
    static QByteArray noise(int size)
    {
        QRandomGenerator random(size);
        QByteArray bytes;
        while (bytes.size() < size)
            bytes += char(random.bounded(256));
        return bytes;
    }
    static QList<ZipStyle> stylesWith(const QList<int> &zip64Fields)
    {
        QList<ZipStyle> styles;
        for (const int zip64 : zip64Fields) {
            for (const Descriptor descriptor : {Descriptor::None, Descriptor::Signed, Descriptor::Unsigned})
                styles << ZipStyle{false, zip64, descriptor} << ZipStyle{true, zip64, descriptor};
        }
        return styles;
    }
    /// Overwrites a field of the second member's central header.
    template<typename Field>
    static QByteArray withField(QByteArray zip, int offset, Field value)
    {
        qToLittleEndian(value, zip.data() + zip.indexOf("PK\1\2", zip.indexOf("PK\1\2") + 1) + offset);
        return zip;
    }
    static constexpr int kFlags = 8, kMethod = 10, kChecksum = 16, kCompressedSize = 20, kSize = 24, kOffset = 42;

private Q_SLOTS:
    void readsEveryLayout()
    {
        QList<int> everyCombination;
        for (int fields = 0; fields <= ZipStyle::AllZip64Fields; ++fields)
            everyCombination << fields;
        const QByteArray text(5000, 'a');
        const Contents expected{{"d/a", text}, {"d/empty", ""}, {"z/b", "b"}};
        for (const ZipStyle &style : stylesWith(everyCombination))
            QCOMPARE(read(zipOf({{"d/", ""}, {"d\\a", text}, {"d/empty", ""}, {"z", zipOf({{"b", "b"}}, style)}}, style)),
                     expected);
    }

    void ignoresDataAfterTheDirectory()
    {
        const Contents expected{{"a", "x"}};
        QCOMPARE(read(zipOf(named({"a"}), {.zip64 = ZipStyle::EndRecord, .comment = QByteArray(0xffff, 'c')})), expected);
        QCOMPARE(read(zipOf(named({"a"})) + QByteArray(10'000, '\0')), expected);
    }

    void truncatedZipIsRefused()
    {
        for (const ZipStyle &style : stylesWith({0, ZipStyle::AllZip64Fields})) {
            const QByteArray zip = zipOf({{"a", "x"}, {"c", zipOf(named({"d"}))}, {"e", "x"}}, style);
            for (qsizetype size = 4; size < zip.size(); size += 7) // The inner zip file must not pass for the whole.
                QVERIFY2(read(zip.first(size))["error"].contains("incomplete"), QByteArray::number(size));
        }
        const Contents nested = read(zipOf({{"a", zipOf(named({"b"})).chopped(30)}, {"c", "x"}}));
        QCOMPARE(nested.keys(), (QStringList{"a", "c"}));
        QVERIFY(nested["a"].contains("incomplete"));
    }

    void unreadableEntryCostsNoOther_data()
    {
        QTest::addColumn<QByteArray>("zip");
        QTest::addColumn<QStringList>("reasons");
        const auto row = [](const char *title, const QByteArray &zip, const QStringList &reasons) {
            QTest::newRow(title) << zip << reasons;
        };
        const QByteArray zip = zipOf({{"a", "x"}, {"b", noise(500)}, {"c", "x"}}), encrypted = withField(zip, kFlags, quint16(1));
        row("encrypted", encrypted, {"password"});
        row("Deflate64", withField(zip, kMethod, quint16(9)), {"compression method"});
        row("checksum", withField(zip, kChecksum, 1), {"checksum"});
        row("data too short", withField(zip, kCompressedSize, 100), {"incomplete"});
        row("data beyond the end", withField(zip, kCompressedSize, 2'000'000'000), {"incomplete"});
        row("header beyond the end", withField(zip, kOffset, 2'000'000'000), {"incomplete"});
        row("size too large", withField(zip, kSize, 501), {"incomplete"});
        row("encrypted LZMA", withField(encrypted, kMethod, quint16(14)), {"password", "compression method"});
        row("encrypted and large", withField(encrypted, kSize, 20'000'001), {"password", "20 MB"});
        row("encrypted and huge", withField(encrypted, kSize, 100'000'001), {"password", "100 MB"});
    }
    void unreadableEntryCostsNoOther()
    {
        QFETCH(QByteArray, zip);
        QFETCH(QStringList, reasons);
        Contents contents = read(zip);
        const QString problem = contents.take("b");
        QCOMPARE(contents, (Contents{{"a", "x"}, {"c", "x"}}));
        for (const QString &reason : reasons)
            QVERIFY2(problem.contains(reason), qPrintable(problem));
    }

    void refusalNamesEveryExceededLimit()
    {
        QByteArray zip = zipOf(ZipMembers(10'001, {"b", ""}));
        for (qsizetype at = zip.indexOf("PK\1\2"); at >= 0; at = zip.indexOf("PK\1\2", at + 46))
            qToLittleEndian(100'000, zip.data() + at + kSize);
        const QByteArray both = read(zip)["error"].replace(",", "");
        QVERIFY2(both.contains("10000 files") && both.contains("500 MB"), both);

        const QByteArray folders = zipOf(ZipMembers(30'001, {"b/", ""}));
        QVERIFY(read(folders)["error"].replace(",", "").contains("30000"));
        QVERIFY(read(zipOf({{"a", folders}}))["a"].replace(",", "").contains("1000 files"));
    }

    void decodesNames_data()
    {
        QTest::addColumn<QList<QByteArray>>("stored");
        QTest::addColumn<QStringList>("expected");
        QTest::addColumn<NameEncoding>("encoding");
        QTest::addColumn<bool>("alsoExtracted");
        const auto row = [](const char *title, NameEncoding encoding, const QList<QByteArray> &stored, QStringList expected,
                            bool alsoExtracted = true) {
            expected.sort();
            QTest::newRow(title) << stored << expected << encoding << alsoExtracted;
        };
        using enum NameEncoding;
        const QByteArray kim = "\xb1\xe8", ttom = "\x8c\x63", hongChang = "\xc8\xab\xc3\xa2";
        row("UTF-8", Cp437, {"김똠/a", "José", "Иван", "李明"}, {"김똠/a", "José", "Иван", "李明"});
        row("UTF-8 that is valid CP949", Cp949, {"José", "Conceição", "à"}, {"José", "Conceição", "à"});
        row("CP949", Cp949, {kim + ttom + "/a", ttom + "A"}, {"김똠/a", "똠A"});
        row("CP949, partly valid UTF-8", Cp949, {kim, "lab" + hongChang}, {"김", "lab홍창"}, false);
        row("CP437", Cp437, {"Jos\x82", "M\x81ller", "Wei\xe1"}, {"José", "Müller", "Weiß"});
        row("Latin-1", Latin1, {"Jos\xe9", "M\xfcller"}, {"José", "Müller"});
        row("in a UTF-8 folder", Cp949, {"학생들/" + kim}, {"학생들/김"});
        row("invalid names stay distinct", Cp949, {"Ren\x82/a", "Ren\x8a/a"}, {"Ren%82/a", "Ren%8A/a"});
        row("decomposed", Cp437, {QString("학생/é").normalized(QString::NormalizationForm_D).toUtf8()}, {"학생/é"}, false);
    }
    void decodesNames()
    {
        QFETCH(QList<QByteArray>, stored);
        QFETCH(QStringList, expected);
        QFETCH(NameEncoding, encoding);
        QFETCH(bool, alsoExtracted);
        QCOMPARE(read(zipOf(named(stored)), encoding).keys(), expected);
        if (alsoExtracted)
            QCOMPARE(readExtracted(named(stored), encoding).keys(), expected);
    }

    void onlyTheDownloadsOwnNamesNeedAnEncoding()
    {
        const auto needEncoding = [this](const ZipMembers &members) {
            return listZip(zipOf(members))->undecodedNames.needEncoding;
        };
        QVERIFY(needEncoding(named({"a", "\xb1\xe8"})));
        QVERIFY(!needEncoding(named({"a", "김", "José"})));
        QVERIFY(!needEncoding(named({"a\x1b"})));
        QVERIFY(!needEncoding({{"a.zip", zipOf(named({"\xb1\xe8"}))}}));
    }

    void declaredEncodingComesFirst()
    {
        QCOMPARE(read(zipOf(named({"ȫâ"}), {.declaresUtf8 = true})).keys(), QStringList{"ȫâ"});
        const ZipStyle style{.unicodePaths = {{"??", "ȫâ"}, {"\x88\xa2\xa0\xad", "Иван"}}};
        QCOMPARE(read(zipOf(named({"??", "\x88\xa2\xa0\xad", "\xb1\xe8"}), style), NameEncoding::Cp949).keys(),
                 (QStringList{"ȫâ", "Иван", "김"}));
        // The field is out of date if a program that does not know it has renamed the file.
        QCOMPARE(read(zipOf(named({"old"}), {.unicodePaths = {{"old", "x"}}}).replace("old", "new")).keys(), QStringList{"new"});
        // libzip rejects the directory if the flag is wrong.
        QVERIFY(read(zipOf(named({"a", "\xb1\xe8"}), {.declaresUtf8 = true}))["error"].contains("corrupt"));
    }

    void leavesOutSystemFiles()
    {
        const ZipMembers members = named({"__MACOSX/a/._b", "a/._b", ".DS_Store", "a/Thumbs.db", "a/Desktop.ini", "a/~$b.docx",
                                          "a/.~lock.b.odt#", "a/~WRL0001.tmp", "a/Icon\r", "a/b:Zone.Identifier",
                                          ".Trashes/501/b", "$RECYCLE.BIN/b", "a/b", "a/.b", "a/~b", "a/my desktop.ini"});
        const QStringList expected{"a/.b", "a/b", "a/my desktop.ini", "a/~b"};
        QCOMPARE(read(zipOf(members)).keys(), expected);
        QCOMPARE(readExtracted(members).keys(), expected);
        QVERIFY(read(zipOf({{"ada.zip", zipOf(named({".DS_Store"}))}}))["ada.zip"].contains("only system files"));
    }

    void namesTheSubmitterOfEachFile()
    {
        const auto download = listZip(zipOf({{"ada_1_7_a.py", "x"},
                                             {"ada_LATE_1_8_b.zip", zipOf(named({"src/b.py"}))},
                                             {"ben_2_9_a.py", "x"},
                                             {"notes.txt", "x"}}));
        QVERIFY(download);
        QMap<QString, QStringList> byName;
        for (const ClassFile &file : download->files)
            byName[file.submitter.name] << file.path;
        const QMap<QString, QStringList> expected{
            {"", {"notes.txt"}}, {"ada", {"ada_1_7_a.py", "ada_LATE_1_8_b.zip/src/b.py"}}, {"ben", {"ben_2_9_a.py"}}};
        QCOMPARE(byName, expected);
    }
};

RETRYLAB_TEST(TestZipFiles)
#include "tst_zipfiles.moc"
