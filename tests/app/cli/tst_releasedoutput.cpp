#include "cli/invocation.h"
#include "support/released/comparison.h"
#include "support/released/releasedfiles.h"
#include "support/storedfiles.h"
#include "support/testprogram.h"

#include <QDir>
#include <QJsonArray>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>

#include <algorithm>
#include <set>

using namespace retrylab;

/// Programs written against the last release keep working. See tests/data/released/README.md.
class TestReleasedOutput : public QObject
{
    Q_OBJECT

    using Format = released::OutputFormat;

    struct RecordedCommand
    {
        QString line;
        QJsonObject result; ///< Empty if the command has not been recorded yet.
    };

    const QDir m_folder{RETRYLAB_SOURCE_DIR "/tests/data/released/output"};
    const QJsonObject m_rules = released::readObject(m_folder.filePath("rules.json"));

    static bool fillsGradebook(const QString &line) { return line.contains("--gradebook"); }
    static Format formatOf(const QString &line)
    {
        if (fillsGradebook(line))
            return Format::Csv;
        return line.endsWith("--format json") ? Format::Json : line.endsWith("--format csv") ? Format::Csv : Format::Prose;
    }
    static QString commandOf(const QString &line) { return Invocation(QProcess::splitCommand(line)).command().name; }

    /// The arguments of a recorded line, after the upgrade steps that remove an option.
    QStringList upgradedArguments(const QString &line) const
    {
        QStringList arguments = QProcess::splitCommand(line);
        for (const QString &option : ruleFields("removedOptions", commandOf(line)))
            arguments.removeAll(option);
        return arguments;
    }

    QList<RecordedCommand> recordings(const QString &filePattern = "*.txt") const
    {
        static const QRegularExpression start("^\\$ ", QRegularExpression::MultilineOption);
        QList<RecordedCommand> commands;
        for (const QFileInfo &file : m_folder.entryInfoList({filePattern}, QDir::Files, QDir::Name)) {
            for (const QString &entry : QString::fromUtf8(stored::read(file.filePath())).split(start, Qt::SkipEmptyParts)) {
                RecordedCommand command{entry.section('\n', 0, 0), {}};
                const QString heading = entry.section('\n', 1, 1); // "exit 0 in 1.3.0"
                const int exitCode = heading.section(' ', 1, 1).toInt();
                if (!heading.isEmpty())
                    command.result = released::parseOutput(exitCode, entry.section('\n', 2), formatOf(command.line));
                commands << command;
            }
        }
        return commands;
    }

    /// The fields that the rules of this kind list for a command.
    QSet<QString> ruleFields(const QString &kind, const QString &command) const
    {
        QSet<QString> fields;
        for (const QJsonValue field : m_rules[kind][command].toArray())
            fields << field.toString();
        return fields;
    }

    void addCommandRows(const QString &filePattern, Sample *sample = nullptr) const
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QJsonObject>("recorded");
        for (const RecordedCommand &command : recordings(filePattern)) {
            if (!sample || sample->selects())
                QTest::newRow(qPrintable(command.line)) << command.line << command.result;
        }
    }

    /// Runs the command once, as record.py does, and compares the result with its recording.
    void compareWithRecording() const
    {
        QFETCH(QString, line);
        QFETCH(QJsonObject, recorded);
        QVERIFY2(!recorded.isEmpty(), "there is no recording; run record.py");
        const QTemporaryDir scratch;
        const QString home = QDir(scratch.path()).canonicalPath();
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        for (const QString &name : environment.keys()) {
            if (name.startsWith("XDG_"))
                environment.remove(name);
        }
        environment.insert("HOME", home);
        environment.insert("LC_ALL", "C.UTF-8");
        environment.insert("LANGUAGE", "en");
        environment.insert("QT_QPA_PLATFORM", "offscreen");
        QProcess process;
        process.setProcessEnvironment(environment);
        process.setWorkingDirectory(released::writableCopy(m_folder.filePath("inputs"), home + "/work"));
        process.setStandardInputFile(QProcess::nullDevice());
        process.start(QCoreApplication::applicationDirPath() + "/retrylab", upgradedArguments(line));
        QVERIFY(process.waitForFinished(waitLimitMs()));
        QCOMPARE(process.exitStatus(), QProcess::NormalExit);
        const QByteArray bytes = fillsGradebook(line) ? stored::read(process.workingDirectory() + "/feedback/gradebook.csv")
                                                      : process.readAllStandardOutput();
        const QString output = QString::fromUtf8(bytes).replace(process.workingDirectory(), "WORK");

        const QString command = commandOf(line);
        released::Tolerance tolerance{.growingLists = ruleFields("catalogues", command)};
        for (const char *kind : {"prose", "times", "environment"})
            tolerance.ignoredFields += ruleFields(kind, command);
        const QJsonObject actual = released::parseOutput(process.exitCode(), output, formatOf(line));
        QList<released::Correction> corrections;
        for (const QJsonValue entry : m_rules["corrections"][line].toArray())
            corrections.append({entry["path"].toString(), entry["value"], entry["reason"].toString()});
        QStringList problems = released::outputProblems(recorded, actual, tolerance, corrections);
        if (!problems.isEmpty())
            problems << QString::fromUtf8(process.readAllStandardError());
        VERIFY_NONE(problems);
    }

    /// The output is JSON if it starts with a brace, and otherwise CSV.
    static QJsonObject parsed(const QString &output, int exitCode = 0)
    {
        return released::parseOutput(exitCode, output, output.startsWith('{') ? Format::Json : Format::Csv);
    }

private Q_SLOTS:
    void commandsMatchTheRelease_data()
    {
        Sample sample = Sample::everyNth(3);
        addCommandRows("quick-*.txt", &sample);
    }
    SAMPLED void commandsMatchTheRelease() { compareWithRecording(); }

    void slowCommandsMatchTheRelease_data() { addCommandRows("slow-*.txt"); }
    SLOW void slowCommandsMatchTheRelease() { compareWithRecording(); }

    void everyCommandIsRecorded()
    {
        QCOMPARE(recordings().size(), recordings("quick-*.txt").size() + recordings("slow-*.txt").size());
        std::set<std::pair<QString, Format>> covered;
        QSet<int> exitCodes;
        for (const RecordedCommand &command : recordings()) {
            const QJsonObject &result = command.result;
            exitCodes << result["exit"].toInt();
            if (result["rows"].isArray() && !fillsGradebook(command.line))
                covered.insert({commandOf(command.line), formatOf(command.line)});
            if (result["exit"] == 0 || result["rows"].isArray())
                covered.insert({commandOf(command.line), Format::Prose});
        }
        QCOMPARE(exitCodes, (QSet{0, 1, 2, 3}));
        const QJsonObject options = released::readObject(m_folder.filePath("options.json"));
        QStringList problems;
        for (const CommandSpec &command : commandTable()) {
            if (command.isGroup() || command.summary.isEmpty())
                continue;
            if (!covered.contains({command.name, Format::Prose}))
                problems << command.name + " has no recording in which it runs";
            if (options[command.name].toArray().isEmpty())
                problems << command.name + " has no recorded options";
            const Option *format = command.findNamed("format");
            for (const auto &[name, kind] : {std::pair("csv", Format::Csv), std::pair("json", Format::Json)}) {
                if (format && format->choices.contains(name) && !covered.contains({command.name, kind}))
                    problems << command.name + " has no recording of --format " + name;
            }
        }
        VERIFY_NONE(problems);
    }

    void releasedOptionsAreAccepted()
    {
        const QList<CommandSpec> table = commandTable();
        const QJsonObject options = released::readObject(m_folder.filePath("options.json"));
        for (const QString &name : options.keys()) {
            const auto command = std::ranges::find(table, name, &CommandSpec::name);
            QVERIFY2(command != table.end(), qPrintable(name));
            for (const QJsonValue recorded : options[name].toArray()) {
                for (const QString &spelling : recorded["names"].toVariant().toStringList()) {
                    const QByteArray where = (name + ' ' + spelling).toUtf8();
                    const Option *option = command->findNamed(spelling.mid(spelling.startsWith("--") ? 2 : 1));
                    QVERIFY2(!option == ruleFields("removedOptions", name).contains(spelling), where);
                    if (!option)
                        continue;
                    QVERIFY2(option->takesValue() == recorded["takesValue"].toBool(), where);
                    const bool hasOtherDefault = recorded["default"].isString() &&
                                                 option->defaultValue != recorded["default"].toString();
                    QVERIFY2(hasOtherDefault == ruleFields("changedDefaults", name).contains(spelling), where);
                    for (const QString &choice : recorded["choices"].toVariant().toStringList())
                        QVERIFY2(option->choices.contains(choice), qPrintable(where + ' ' + choice));
                    for (const QJsonValue limit : recorded["accepts"].toArray())
                        QVERIFY2(option->range.low <= limit.toInteger() && limit.toInteger() <= option->range.high, where);
                }
            }
        }
    }

    void everyRuleApplies()
    {
        QHash<QString, QSet<QString>> fields;
        QStringList lines;
        for (const RecordedCommand &command : recordings()) {
            fields[commandOf(command.line)] += released::fieldsOf(command.result);
            QVERIFY2(!lines.contains(command.line), qPrintable(command.line));
            lines << command.line;
        }
        QCOMPARE(m_rules.keys(), (QStringList{"catalogues", "changedDefaults", "corrections", "environment", "prose",
                                              "removedOptions", "times"}));
        for (const char *kind : {"catalogues", "environment", "prose", "times"}) {
            for (const QString &command : m_rules[kind].toObject().keys()) {
                for (const QString &field : ruleFields(kind, command))
                    QVERIFY2(fields[command].contains(field) && field != "exit", qPrintable(command + ": " + field));
            }
        }
        for (const QString &line : m_rules["corrections"].toObject().keys())
            QVERIFY2(lines.contains(line), qPrintable(line));
    }

    void everyChangedOptionHasAnUpgradeStep()
    {
        const QString changes = QString::fromUtf8(stored::read(RETRYLAB_SOURCE_DIR "/resources/docs/changes.md"));
        const QString newestRelease = changes.section("\n## ", 1, 1);
        for (const char *kind : {"changedDefaults", "removedOptions"}) {
            for (const QString &command : m_rules[kind].toObject().keys()) {
                for (const QString &option : ruleFields(kind, command))
                    QVERIFY2(newestRelease.contains(option), qPrintable(command + ' ' + option));
            }
        }
    }

    void comparisonFindsBreaks_data()
    {
        QTest::addColumn<QString>("recorded");
        QTest::addColumn<QString>("actual");
        QTest::addColumn<QString>("problem");
        const auto csv = [](const char *name, const char *actual, const char *problem) {
            QTest::addRow("CSV: %s", name) << "id,jobs,note\na,1,x\nb,2,y\n" << actual << problem;
        };
        csv("same", "id,jobs,note\na,1,x\nb,2,y\n", "");
        csv("other prose", "id,jobs,note\na,1,\"one, \"\"two\"\"\nthree\"\nb,2,\n", "");
        csv("appended column", "id,jobs,note,more\na,1,x,0\nb,2,y,0\n", "");
        csv("inserted column", "id,more,jobs,note\na,0,1,x\nb,0,2,y\n", "columns.1 was \"jobs\", and is \"more\"");
        csv("reordered columns", "jobs,id,note\n1,a,x\n2,b,y\n", "columns.0 was \"id\", and is \"jobs\"");
        csv("renamed column", "id,count,note\na,1,x\nb,2,y\n", "rows.0.jobs is missing");
        csv("removed prose", "id,jobs\na,1\nb,2\n", "rows.0.note is missing");
        csv("changed value", "id,jobs,note\na,1,x\nb,3,y\n", "rows.1.jobs was \"2\", and is \"3\"");
        csv("reordered rows", "id,jobs,note\nb,2,y\na,1,x\n", "rows.0.id was \"a\", and is \"b\"");
        csv("appended row", "id,jobs,note\na,1,x\nb,2,y\nc,3,z\n", "rows had 2 entries, and has 3");
        csv("removed row", "id,jobs,note\na,1,x\n", "rows had 2 entries, and has 1");
        csv("unquoted comma", "id,jobs,note\na,1,x,x\nb,2,y\n", "the output is malformed");
        csv("open quote", "id,jobs,note\na,1,x\nb,2,y\n\"", "the output is malformed");
        csv("no output", "", "rows is missing");
        const auto json = [](const char *name, const char *actual, const char *problem) {
            QTest::addRow("JSON: %s", name) << "{\"rows\":[{\"jobs\":1,\"harm\":null,\"note\":\"x\"}]}"
                                            << QString(actual).replace('\'', '"') << problem;
        };
        json("other prose", "{'rows':[{'jobs':1,'harm':null,'note':'y'}]}", "");
        json("added fields", "{'more':1,'rows':[{'jobs':1,'harm':null,'note':'x','more':1}]}", "");
        json("removed null", "{'rows':[{'jobs':1,'note':'x'}]}", "rows.0.harm is missing");
        json("removed prose", "{'rows':[{'jobs':1,'harm':null}]}", "rows.0.note is missing");
        json("other type", "{'rows':[{'jobs':'1','harm':null,'note':'x'}]}", "rows.0.jobs was 1, and is \"1\"");
        json("other type of prose", "{'rows':[{'jobs':1,'harm':null,'note':[]}]}", "rows.0.note was \"x\", and is []");
        json("trailing text", "{'rows':[{'jobs':1,'harm':null,'note':'x'}]} Done.", "the output is malformed");
    }
    void comparisonFindsBreaks()
    {
        QFETCH(QString, recorded);
        QFETCH(QString, actual);
        QFETCH(QString, problem);
        const QStringList problems = released::outputProblems(parsed(recorded), parsed(actual), {{"rows.note"}});
        QVERIFY2(problem.isEmpty() ? problems.isEmpty() : problems.contains(problem), qPrintable(problems.join('\n')));
    }

    void cataloguesGrowOnlyAtTheEnd()
    {
        const auto problems = [](const char *actual) {
            return released::outputProblems(parsed("id\na\nb\n"), parsed(actual), {.growingLists = {"rows"}});
        };
        VERIFY_NONE(problems("id\na\nb\nc\n"));
        QCOMPARE(problems("id\na\nc\nb\n"), QStringList{"rows.1.id was \"b\", and is \"c\""});
        QCOMPARE(problems("id\na\n"), QStringList{"rows had 2 entries, and has 1"});
    }

    void correctionsNeedAReason()
    {
        const QJsonObject wrong = parsed("jobs,note\n1,x\n"), right = parsed("jobs,note\n2,x\n");
        const auto problems = [&](const QJsonObject &actual, const released::Correction &correction) {
            return released::outputProblems(wrong, actual, {{"rows.note"}}, {correction}).value(0);
        };
        const QString reason = "The second job was not counted.";
        QCOMPARE(problems(right, {"rows.0.jobs", "2", reason}), "");
        QCOMPARE(problems(right, {"rows.0.jobs", "2", " "}), "the correction of rows.0.jobs has no reason");
        QCOMPARE(problems(wrong, {"rows.0.jobs", "2", reason}), "rows.0.jobs was \"2\", and is \"1\"");
        QCOMPARE(problems(wrong, {"rows.0.jobs", "1", reason}), "the correction of rows.0.jobs is not needed");
        QCOMPARE(problems(wrong, {"rows.0.note", "y", reason}), "the correction of rows.0.note is not needed");
        QCOMPARE(problems(right, {"rows.1.jobs", "2", reason}),
                 "the correction of rows.1.jobs needs a recorded path and a value");
        QCOMPARE(problems(right, {"columns.0", "count", reason}), "the correction of columns.0 changes the fields, not a result");
        QCOMPARE(problems(right, {"rows.0", QJsonObject{{"jobs", "2"}}, reason}),
                 "the correction of rows.0 changes the fields, not a result");

        const QJsonObject failed = parsed("jobs,note\n1,x\n", 1);
        QCOMPARE(released::outputProblems(wrong, failed, {}), QStringList{"exit was 0, and is 1"});
        QCOMPARE(problems(failed, {"exit", 1, reason}), "");
    }
};

RETRYLAB_TEST(TestReleasedOutput)
#include "tst_releasedoutput.moc"
