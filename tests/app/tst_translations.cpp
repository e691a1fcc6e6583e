#include "support/i18n/language.h"
#include "support/labtest.h"

#include <QDirIterator>
#include <QProcess>
#include <QXmlStreamReader>

using namespace retrylab;

namespace {

struct Translated
{
    QString source;
    QString translation;
    QString type;
    QString context = {};
    QString comment = {};
    bool hasCount = false;
};

QMap<QString, Translated> messagesOf(const QString &path)
{
    QMap<QString, Translated> messages;
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        qFatal("no %s", qPrintable(path));
    QXmlStreamReader xml(&file);
    QString context;
    Translated message;
    bool hasCount = false;
    while (!xml.atEnd()) {
        xml.readNext();
        if (!xml.isStartElement())
            continue;
        if (xml.name() == u"name") {
            context = xml.readElementText();
        } else if (xml.name() == u"message") {
            hasCount = xml.attributes().hasAttribute("numerus");
        } else if (xml.name() == u"source") {
            message = {xml.readElementText(), {}, {}, context, {}, hasCount};
        } else if (xml.name() == u"comment") {
            message.comment = xml.readElementText();
        } else if (xml.name() == u"translation") {
            message.type = xml.attributes().value(QStringLiteral("type")).toString();
            message.translation = xml.readElementText(QXmlStreamReader::IncludeChildElements).trimmed();
            messages.insert(context + u'/' + message.source + u'/' + message.comment, message);
        }
    }
    return messages;
}

} // namespace

/// Korean is complete and says what the source says now.
class TestTranslations : public QObject
{
    Q_OBJECT
    const QString m_ts = QStringLiteral(RETRYLAB_SOURCE_DIR "/resources/translations/retrylab_ko.ts");

private Q_SLOTS:
    void everyTextOfTheSourcesIsTranslated()
    {
        QTemporaryDir folder;
        const QString fresh = folder.filePath(QStringLiteral("fresh.ts"));
        QProcess lupdate;
        lupdate.start(QStringLiteral(RETRYLAB_LUPDATE),
                      {QStringLiteral("-silent"), QStringLiteral("-locations"), QStringLiteral("none"),
                       QStringLiteral("-I"), QStringLiteral(RETRYLAB_SOURCE_DIR "/app"), QStringLiteral("-I"),
                       QStringLiteral(RETRYLAB_SOURCE_DIR "/ui"), QStringLiteral(RETRYLAB_SOURCE_DIR "/app"), QStringLiteral(RETRYLAB_SOURCE_DIR "/ui"),
                       QStringLiteral("-ts"), fresh});
        QVERIFY(lupdate.waitForFinished(waitLimitMs()));
        QCOMPARE(lupdate.exitCode(), 0);
        const auto inSources = messagesOf(fresh);
        const auto translated = messagesOf(m_ts);
        QVERIFY(inSources.size() > 50);
        for (auto it = inSources.cbegin(); it != inSources.cend(); ++it)
            QVERIFY2(translated.contains(it.key()), qPrintable(it.key()));
        for (auto it = translated.cbegin(); it != translated.cend(); ++it)
            QVERIFY2(inSources.contains(it.key()), qPrintable(QStringLiteral("no longer in the sources: ") + it.key()));
    }

    void translationsAreWhole()
    {
        const QRegularExpression place(QStringLiteral("%(L?\\d+|n)"));
        const auto placesOf = [&](const QString &text) {
            QStringList places;
            for (auto it = place.globalMatch(text); it.hasNext();)
                places << it.next().captured();
            places.removeDuplicates(); // "done %1 times" may have been said by "%1 jobs" already.
            places.sort();
            return places;
        };
        for (const Translated &message : messagesOf(m_ts)) {
            QVERIFY2(message.type.isEmpty(), qPrintable(message.source));
            QVERIFY2(!message.translation.isEmpty(), qPrintable(message.source));
            QCOMPARE(placesOf(message.translation), placesOf(message.source));
        }
    }

    /// Which one is right, 은 or 는, 이 or 가, depends on how the value is read: no sentence lets one hang on a value.
    void noParticleFollowsAValue()
    {
        const QRegularExpression particle(QStringLiteral("%(L?\\d+|n)[”’\"']?(은|는|이|가|을|를|과|와|으로|로|은\\(는\\)|이\\(가\\)|을\\(를\\))(?![가-힣])"));
        for (const Translated &message : messagesOf(m_ts))
            QVERIFY2(!particle.match(message.translation).hasMatch(), qPrintable(message.translation));
    }

    void everyTranslationIsFound()
    {
        Language::use(QStringLiteral("ko"));
        const auto restore = qScopeGuard([] { Language::use(QStringLiteral("en")); });
        const auto messages = messagesOf(m_ts);
        QVERIFY(messages.size() > 1000);
        for (const Translated &message : messages) {
            const QString found = QCoreApplication::translate(qUtf8Printable(message.context), qUtf8Printable(message.source),
                                                              qUtf8Printable(message.comment), message.hasCount ? 7 : -1);
            QString expected = message.translation;
            if (message.hasCount)
                expected.replace(QRegularExpression("%L?n"), "7");
            QCOMPARE(found.trimmed(), expected);
        }
    }

    /// lupdate names a context after the class around tr(). Without one of these two macros, the program uses the context of
    /// the base class instead, and the text stays English.
    void everyContextIsDeclared()
    {
        const QRegularExpression plain(R"(Q_DECLARE_TR_FUNCTIONS\(([\w:]+)\))");
        const QRegularExpression object(R"(\nclass (\w+)[^;{]*\{\s*Q_OBJECT\b)");
        QSet<QString> declared;
        for (const char *part : {"/app", "/ui"}) {
            QDirIterator files(RETRYLAB_SOURCE_DIR + QString(part), {"*.cpp", "*.h"}, QDir::Files, QDirIterator::Subdirectories);
            while (files.hasNext()) {
                QFile source(files.next());
                QVERIFY(source.open(QIODevice::ReadOnly));
                const QString text = QString::fromUtf8(source.readAll());
                for (const auto &match : plain.globalMatch(text))
                    declared << match.captured(1);
                for (const auto &match : object.globalMatch(text))
                    declared << "retrylab::" + match.captured(1);
            }
        }
        QSet<QString> undeclared;
        for (const Translated &message : messagesOf(m_ts)) {
            if (!declared.contains(message.context))
                undeclared << message.context;
        }
        QVERIFY2(undeclared.isEmpty(), qPrintable(undeclared.values().join(u' ')));
    }

    void aCrashIsNotCalledAKill()
    {
        for (const Translated &message : messagesOf(m_ts)) {
            if (message.source.contains(QRegularExpression("(?i)(?<!To )crash")) && !message.source.contains(u"kill", Qt::CaseInsensitive))
                QVERIFY2(!message.translation.contains(u"강제 종료"), qPrintable(message.source));
        }
    }

    void koreanWordingIsConsistent_data()
    {
        QTest::addColumn<QString>("forbidden");
        QTest::newRow("a test is not an exam") << "(?<!중간|기말)시험(?! 문제)";
        QTest::newRow("particles after a vowel") << "테스트’?(은|을|이|과|으로)(?![가-힣])";
        QTest::newRow("“before either” is not negative in Korean") << "어느 쪽도 [^.]*기 전에";
        QTest::newRow("ordinals use ordinal()") << "\\d번째";
        QTest::newRow("counts have a counter") << "(작업|기록|요청|결제|메일|프로세스|worker)[이가은는을를도]? (둘|셋|넷)(?! 다)";
    }
    void koreanWordingIsConsistent()
    {
        QFETCH(QString, forbidden);
        const QRegularExpression pattern(forbidden);
        QDirIterator files(RETRYLAB_SOURCE_DIR "/resources", {"*.md", "*.ts", "*.json"}, QDir::Files, QDirIterator::Subdirectories);
        QStringList found;
        while (files.hasNext()) {
            QFile file(files.next());
            QVERIFY(file.open(QIODevice::ReadOnly));
            if (const auto match = pattern.match(QString::fromUtf8(file.readAll())); match.hasMatch())
                found << file.fileName() + ": " + match.captured();
        }
        QVERIFY2(found.isEmpty(), qPrintable(found.join(u'\n')));
    }

    /// Users have not read the textbook that the course is based on.
    void noTextRefersToTheChapter()
    {
        // The exception is a JSON key.
        const QRegularExpression pattern("(?i)\\bchapters?\\b(?!\":)|교재|교과서|본문의 (설계|강제 종료)");
        QStringList paths{RETRYLAB_SOURCE_DIR "/README.md"}, found;
        const QStringList types{"*.md", "*.ts", "*.json", "*.py", "*.js", "*.c", "*.sh", "*.html", "*.xml", "*.in"};
        for (QDirIterator files(RETRYLAB_SOURCE_DIR "/resources", types, QDir::Files, QDirIterator::Subdirectories); files.hasNext();)
            paths << files.next();
        for (const QString &path : std::as_const(paths)) {
            QFile file(path);
            QVERIFY(file.open(QIODevice::ReadOnly));
            for (const QString &line : QString::fromUtf8(file.readAll()).split(u'\n').filter(pattern))
                found << path.section(u'/', -2) + ": " + line.trimmed().left(80);
        }
        QVERIFY2(found.isEmpty(), qPrintable(found.join(u'\n')));
    }

    void switchedWhileRunning()
    {
        const Error error{ErrorCode::FileMissing, QStringLiteral("x"), {}};
        const QString english = error.text();
        Language::use(QStringLiteral("ko"));
        QCOMPARE(Language::current(), QStringLiteral("ko"));
        QVERIFY(error.text() != english);
        QLocale::setDefault(QLocale(QStringLiteral("de_DE")));
        Language::use(QStringLiteral("xx"));
        QCOMPARE(Language::current(), QStringLiteral("ko"));
        QCOMPARE(QLocale().language(), QLocale::Korean);
        Language::use(QStringLiteral("en"));
        QCOMPARE(error.text(), english);
    }
};

RETRYLAB_TEST(TestTranslations)
#include "tst_translations.moc"
