#include "cli/help.h"
#include "cli/invocation.h"
#include "cli/suggestion.h"
#include "cli/textlayout.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "support/terminal.h"

#include <QProcess>

#include <algorithm>

using namespace retrylab;

namespace {

QList<CommandSpec> documentedCommands()
{
    QList<CommandSpec> commands = commandTable();
    commands.removeIf([](const CommandSpec &command) { return command.summary.isEmpty() || command.isGroup(); });
    return commands;
}

QStringList exampleArguments(const CommandSpec &command)
{
    return QProcess::splitCommand(command.name + ' ' + command.example);
}

QString validValue(const Option &option)
{
    return option.choices.value(0, option.range.high > 0 ? QString::number(option.range.low) : "run");
}

int widestLine(const QString &text)
{
    int widest = 0;
    for (const QString &line : text.split('\n')) {
        if (!line.startsWith("  retrylab ")) // An example stays on one line, for copying.
            widest = std::max(widest, displayWidth(line));
    }
    return widest;
}

} // namespace

/// The command table and everything that is derived from it.
class TestCommandTable : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        qputenv("COLUMNS", "80");
        Language::use("en");
    }

    void examplesAreValid()
    {
        for (const CommandSpec &command : documentedCommands()) {
            const Invocation call(exampleArguments(command));
            QVERIFY2(!command.example.isEmpty(), qPrintable(command.name));
            QCOMPARE(call.error(), "");
            QCOMPARE(call.command().name, command.name);
        }
    }

    void spellingsAreUnique()
    {
        for (const CommandSpec &command : commandTable()) {
            QStringList spellings;
            for (const Option &option : command.options)
                spellings << option.spellings();
            QVERIFY2(spellings.removeDuplicates() == 0, qPrintable(command.name));
        }
    }

    /// The value "run" is also the name of a command.
    SLOW void everyOptionMayComeAnywhere()
    {
        for (const CommandSpec &command : documentedCommands()) {
            const QStringList example = exampleArguments(command);
            for (const Option &option : command.options) {
                if (option.isPositional() || Invocation(example).has(option.name))
                    continue;
                for (const QString &spelling : option.spellings()) {
                    for (qsizetype at = 0; at <= command.words().size(); ++at) {
                        const QStringList given = option.takesValue() ? QStringList{spelling, validValue(option)}
                                                                      : QStringList{spelling};
                        const Invocation call(example.first(at) + given + example.sliced(at));
                        QCOMPARE(call.error(), "");
                        QCOMPARE(call.command().name, command.name);
                        QCOMPARE(call.values(option.name), QStringList{given.value(1)});
                    }
                }
            }
        }
    }

    void rangesAndChoicesAreEnforced()
    {
        for (const CommandSpec &command : documentedCommands()) {
            for (const Option &option : command.options) {
                const auto accepts = [&](const QString &value) {
                    return Invocation(exampleArguments(command) << "--" + option.name + '=' + value).error().isEmpty();
                };
                const QByteArray where = (command.name + " --" + option.name).toUtf8();
                if (option.range.high > 0) {
                    QVERIFY2(accepts(QString::number(option.range.high)), where);
                    QVERIFY2(!accepts(QString::number(option.range.low - 1)), where);
                    QVERIFY2(!accepts(QString::number(option.range.high + 1LL)) && !accepts("nan"), where);
                }
                if (option.type == Option::Type::Choice)
                    QVERIFY2(!accepts("nonsense") && !accepts(""), where);
                if (!option.defaultValue.isEmpty() && !option.isPositional())
                    QVERIFY2(accepts(option.defaultValue), where);
            }
        }
    }

    void designIsAnArgumentOrAnOption()
    {
        for (const char *name :
             {"check", "schedules", "attack", "chaos", "run race", "run reconcile", "code -o x", "figure check -o x"}) {
            for (const char *design : {"payment-with-key", "--design payment-with-key"}) {
                const Invocation call(words(name) + words(design));
                QCOMPARE(call.error(), "");
                QCOMPARE(call.value(u"design"), "payment-with-key");
            }
            QVERIFY(!Invocation(words(name) + words("payment-no-key --design payment-no-key")).error().isEmpty());
        }
    }

    void anOptionThatIsNotListedIsAnError()
    {
        QStringList spellings{"--yes", "--help-all", "-?"};
        for (const CommandSpec &command : commandTable()) {
            for (const Option &option : command.options)
                spellings << option.spellings();
        }
        spellings.removeDuplicates();
        for (const char *typed : {"lessons check", "powercut --operations", "attack --new-program c a.c", "grade class"}) {
            const CommandSpec command = Invocation(words(typed)).command();
            for (const QString &spelling : std::as_const(spellings)) {
                if (!helpText(command).contains(QRegularExpression(" " + QRegularExpression::escape(spelling) + "[ ,\n]")))
                    QVERIFY2(Invocation(words(typed) << spelling).error().contains(spelling),
                             qPrintable(typed + (' ' + spelling)));
            }
        }
    }

    void theRestLacksOnlyTheWordsOfTheCommand()
    {
        QCOMPARE(Invocation(words("--title figure figure -o check check check")).rest(), words("--title figure -o check check"));
        QCOMPARE(Invocation(words("window -style fusion")).rest(), words("-style fusion"));
    }

    void syntaxOfValues()
    {
        for (const char *output : {"-o a=b", "-o=a=b", "--output a=b", "--output=a=b", "--output first -o a=b"})
            QCOMPARE(Invocation(words("code one-commit") + words(output)).value(u"output"), "a=b");
        QCOMPARE(Invocation(words("check -- --help")).value(u"design"), "--help");
        QCOMPARE(Invocation(words("run retention --keep 2h")).value(u"keep-records"), "2h");
        QCOMPARE(Invocation(words("run race --keep here")).value(u"keep-files"), "here");
        QCOMPARE(Invocation(words("--kills 5 chaos")).integer(u"kills"), 5);
        QCOMPARE(Invocation(words("--kills schedules outbox")).value(u"design"), "outbox");
        QCOMPARE(Invocation(words("run race --journal wal --synchronous 3")).error(), "");
    }

    void helpIsCompleteAndFits()
    {
        for (const QString &language : Language::all()) {
            Language::use(language);
            for (const CommandSpec &command : commandTable()) {
                const QString help = helpText(command), text = help.simplified();
                QVERIFY2(widestLine(help) <= 80, qPrintable(help));
                if (command.summary.isEmpty())
                    continue;
                QVERIFY(command.isGroup() || text.endsWith(command.example));
                for (const Option &option : command.options) {
                    const bool isShown = help.contains(QRegularExpression("\n  (\\w+, )?--" + option.name + "[ ,\n]"));
                    QVERIFY2(isShown == option.isNamed(), qPrintable(command.name + ' ' + option.name));
                    QCOMPARE(option.valueName.isEmpty(), !option.takesValue());
                    if (language != "en")
                        continue;
                    QVERIFY(option.defaultValue.isEmpty() || text.contains("Default: " + option.defaultValue + '.'));
                    QVERIFY(text.contains(option.choices.join(", ")));
                    if (option.range.high > 0 && option.range.high < INT_MAX)
                        QVERIFY(text.contains(QString("%1 to %2.").arg(option.range.low).arg(option.range.high)));
                }
            }
        }
    }

    void waysToAskForHelp()
    {
        const QString help = retrylabRun(words("run race --help")).out;
        QVERIFY(help.startsWith("Usage: retrylab run race [options] [DESIGN]"));
        for (const char *typed : {"help run race", "run race -h", "-h run race", "run race --tries 0 -h"}) {
            const Ended ended = retrylabRun(words(typed));
            QCOMPARE(ended.code, 0);
            QCOMPARE(ended.out, help);
        }
        for (const char *typed : {"help attack --program", "attack --program --help"})
            QVERIFY2(retrylabRun(words(typed)).out.startsWith("Usage: retrylab attack --program CMD"), typed);
        QCOMPARE(retrylabRun({"help"}).out, retrylabRun({"--help"}).out);
        QVERIFY(retrylabRun(words("help chek")).err.contains("“check”"));
        QVERIFY(!retrylabRun(words("help attack")).out.contains("--expect"));
    }

    void overviewFitsOneScreen()
    {
        for (const QString &language : Language::all()) {
            const QString overview = retrylabRun({"--help", "--lang", language}, {{"COLUMNS", "80"}}).out;
            const QStringList lines = overview.chopped(1).split('\n');
            QVERIFY2(lines.size() <= 40, qPrintable(overview));
            for (const QString &line : lines)
                QVERIFY2(displayWidth(line) <= 80, qPrintable(line));
            for (const char *command :
                 {"window", "designs", "run race", "run traffic", "guarantees", "check", "attack", "new", "test",
                  "attack --program", "lecture", "figure", "lessons collect", "grade", "help --all"})
                QVERIFY2(overview.contains(QString("\n  %1 ").arg(command)), command);
        }
    }

    void overviewStartsWithExamplesThatRun()
    {
        const QTemporaryDir folder;
        const auto restore = qScopeGuard([previous = QDir::currentPath()] { QDir::setCurrent(previous); });
        QVERIFY(QDir::setCurrent(folder.path()));
        const QStringList examples = retrylabRun({"--help"}).out.section("\n\n", 1, 1).split('\n').mid(1);
        QCOMPARE(examples.size(), 3);
        for (const QString &example : examples) {
            QVERIFY(example.startsWith("  retrylab "));
            QCOMPARE(retrylabRun(example.section("  ", 1, 1).split(' ').mid(1)).code, 0);
        }
    }

    void helpAllListsEveryCommand()
    {
        const Ended all = retrylabRun(words("help --all"));
        QCOMPARE(all.code, 0);
        for (const CommandSpec &command : documentedCommands()) {
            const bool isFigureOrPage = command.name.startsWith("figure ") || command.name.startsWith("page ");
            QVERIFY2(all.out.contains("\n  " + (isFigureOrPage ? command.words().constFirst() : command.name) + ' '),
                     qPrintable(command.name));
        }
        QVERIFY(all.out.contains("set-value-version") && all.out.contains("--version"));
        QCOMPARE(retrylabRun(words("help schedules --all")).out, retrylabRun(words("help schedules")).out);
    }

    void mistakes_data()
    {
        QTest::addColumn<QString>("message");
        QTest::newRow("chek one-commit --format csv") << "did you mean “check”?";
        QTest::newRow("chek --help") << "did you mean “check”?";
        QTest::newRow("race") << "did you mean “run race”?";
        QTest::newRow("run rcae") << "did you mean “run race”?";
        QTest::newRow("run --format csv") << "expected one of: kill-points, submit, race";
        QTest::newRow("page chek one-commit -o a.html") << "did you mean “page check”?";
        QTest::newRow("page one-commit -o a.html") << "did you mean “page check one-commit”?";
        QTest::newRow("check one-comit") << "did you mean “one-commit”?";
        QTest::newRow("check outbox --retry-design one-comit") << "did you mean “one-commit”?";
        QTest::newRow("check one-commit --formt csv") << "did you mean “--format”?";
        QTest::newRow("check one-commit -theme dark") << "check does not support -theme";
        QTest::newRow("check one-commit --format jsno") << "did you mean “json”?";
        QTest::newRow("--verison") << "did you mean “--version”?";
        QTest::newRow("dance") << "unknown command “dance”; see retrylab --help";
        QTest::newRow("missing.retrylab") << "missing.retrylab does not exist";
        QTest::newRow(". --bogus") << "unknown option “--bogus”";
        QTest::newRow("attack one-commit --expect 1,1") << "attack does not support --expect";
        QTest::newRow("attack --program python3 submit.py") << "put quotes around";
        QTest::newRow("schedules one-commit --all=yes") << "does not take a value";
        QTest::newRow("check one-commit --tries 2 --tries") << "--tries requires N";
        QTest::newRow("check one-commit --tries --lang=ko") << "expected an integer";
        QTest::newRow("--lang ko check one-commit --tries") << "--tries에 필요한 인수가 없습니다: N";
        QTest::newRow("code one-commit -onever.py") << "unknown option “-onever.py”";
        QTest::newRow("lessons list --hide-names") << "lessons list does not support --hide-names";
        QTest::newRow("run submit --relays 2") << "run submit does not support --relays";
        QTest::newRow("run reconcile --relays 2") << "run reconcile does not support --relays";
        QTest::newRow("grade class --yes") << "unknown option “--yes”";
        QTest::newRow("code one-commit") << "requires -o FILE";
        QTest::newRow("code one-commit -o never.c") << "only Python";
    }
    void mistakes()
    {
        QFETCH(QString, message);
        const Ended ended = retrylabRun(words(QTest::currentDataTag()));
        QCOMPARE(ended.code, 2);
        QCOMPARE(ended.out, "");
        QVERIFY2(ended.err.contains(message) && ended.err.count('\n') == 1, qPrintable(ended.err));
    }

    void onlyCloseWordsAreSuggested()
    {
        const QStringList known{"check", "chaos", "schedules"};
        QCOMPARE(closestWord("hceck", known), "check");
        QCOMPARE(closestWord("sched", known), "schedules");
        QCOMPARE(closestWord("CHAOS", known), "chaos");
        for (const QString &word : {QString(), QString("c"), QString("dance"), QString(100'000, 'c')})
            QCOMPARE(closestWord(word, known), "");
    }

    void completion_data()
    {
        QTest::addColumn<QString>("expected");
        QTest::newRow("ch") << "check chaos";
        QTest::newRow("run ") << "kill-points submit race traffic retention reconcile";
        QTest::newRow("help lessons c") << "check collect";
        QTest::newRow("run race --sch") << "--schedule";
        QTest::newRow("run retention --a") << "--at";
        QTest::newRow("run submit --rel") << "";
        QTest::newRow("figure c") << "check compare";
        QTest::newRow("page ") << "kill-points check schedules";
        QTest::newRow("page check one") << "one-commit";
        QTest::newRow("figure compare outbox one") << "one-commit";
        QTest::newRow("chaos --design effect") << "effect-only effect-first";
        QTest::newRow("designs --format ") << "table json csv markdown latex";
        QTest::newRow("designs --format=j") << "--format=json";
        QTest::newRow("designs --format = j") << "json";
        QTest::newRow("check effect-only --kill before") << "before-insert-job before-reply";
        QTest::newRow("check one-commit --inside c") << "commit";
        QTest::newRow("attack --pro") << "--program";
        QTest::newRow("check one-commit ") << "";
        QTest::newRow("code one-commit -o ") << "";
    }
    void completion()
    {
        QFETCH(QString, expected);
        const QStringList typed = QString(QTest::currentDataTag()).split(' ');
        QCOMPARE(retrylabRun(words("__complete --") + typed).out.simplified(), expected);
    }

    void wrapping()
    {
        QCOMPARE(wrapLine("one two three", 7), (QStringList{"one two", "three"}));
        QCOMPARE(wrapLine("  indented  text", 20), QStringList{"  indented  text"});
        QCOMPARE(wrapLine("a unbreakable b", 4), (QStringList{"a", "unbreakable", "b"}));
        QCOMPARE(wrapLine("a b\u00a0c", 3), (QStringList{"a", "b c"}));
        QCOMPARE(wrapLine("한글 한글", 8), (QStringList{"한글", "한글"}));
    }

    void outputFitsTheTerminal()
    {
        for (const char *typed : {"designs", "designs --lang ko", "check effect-first", "schedules effect-first"}) {
            const QString wrapped = retrylabRun(words(typed), {{"COLUMNS", "80"}}).out;
            QVERIFY2(widestLine(wrapped) <= 80, qPrintable(wrapped));
            QVERIFY(std::ranges::is_permutation(wrapped.simplified().split(' '),
                                                retrylabRun(words(typed)).out.simplified().split(' ')));
        }
        // In a pipe, notes are wrapped but rows are not.
        const QString piped = retrylabRun({"designs"}, {{"COLUMNS", ""}}).out;
        QCOMPARE(piped.section("\n\n", 0, 0).count('\n'), builtInDesigns().size());
        QVERIFY(widestLine(piped.section("\n\n", 1)) <= 80);
        for (const char *format : {"json", "csv", "markdown", "latex"})
            QCOMPARE(retrylabRun({"designs", "--format", format}, {{"COLUMNS", "40"}}).out,
                     retrylabRun({"designs", "--format", format}).out);
    }
};

RETRYLAB_TEST(TestCommandTable)
#include "tst_commandtable.moc"
