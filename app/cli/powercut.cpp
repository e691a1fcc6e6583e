#include "cli/powercut.h"

#include "cli/options.h"
#include "durability/modeltext.h"
#include "files/typedpath.h"
#include "i18n/contexts.h"
#include "sheet/powercutsheets.h"

#include <QCommandLineParser>
#include <QDir>
#include <QFileInfo>
#include <QLocale>

namespace retrylab {

namespace {

constexpr int kMaxTransactions = 20;

/// What was asked for, checked.
struct Asked
{
    Format format = Format::Table;
    Workload workload;
    ExploreOptions how;
    QString cut; ///< "all", "ackN" or a number.
    bool table = false;
    bool operations = false;
    int keepNumber = 0;
    QString keepFolder;
};

void declare(QCommandLineParser &parser)
{
    parser.setApplicationDescription(
        CommandLineText::tr("Shows the possible outcomes of a power cut during a few transactions. %1").arg(powerCutDisclaimer()));
    parser.addOptions({
        {option(u"journal"), CommandLineText::tr("Journal mode: DELETE, TRUNCATE, PERSIST or WAL."), option(u"MODE"),
         option(u"DELETE")},
        {option(u"synchronous"), CommandLineText::tr("PRAGMA synchronous: OFF, NORMAL, FULL or EXTRA."), option(u"LEVEL"),
         option(u"FULL")},
        {option(u"transactions"), CommandLineText::tr("Number of transactions, 1 to %1.").arg(kMaxTransactions), option(u"N"),
         option(u"2")},
        {option(u"checkpoint"), CommandLineText::tr("WAL only: run a checkpoint after this many transactions."), option(u"N")},
        {option(u"cut"), CommandLineText::tr("When to cut the power: all, ackN (just after the Nth acknowledgement), or a "
                                             "number of file operations."), option(u"K"), option(u"all")},
        {option(u"states"), CommandLineText::tr("If a cut has more disk states than this, test a sample of about this size."),
         option(u"N"), QString::number(ExploreOptions::defaultStatesPerCut)},
        {option(u"seed"), CommandLineText::tr("Random seed for the sample."), option(u"N"), option(u"1")},
        {option(u"format"), CommandLineText::tr("Output format: %1.").arg(formatWords()), option(u"FORMAT"),
         option(u"table")},
        {option(u"keep-state"), CommandLineText::tr("Save the example in row N as a lab file in the folder DIR, for further "
                                                    "experiments."),
         option(u"N DIR")},
        {option(u"operations"), CommandLineText::tr("Only print a numbered list of the file operations.")},
        {option(u"table"), CommandLineText::tr("Measure every journal mode and synchronous level instead.")},
        {option(u"lang"), CommandLineText::tr("Language: en or ko."), option(u"LANGUAGE")},
    });
    parser.addPositionalArgument(option(u"DIR"), CommandLineText::tr("Output folder for --keep-state."), option(u"[DIR]"));
}

/// A whole number within bounds, or why it is none.
Result<int> number(const QCommandLineParser &parser, const char16_t *name, int least, int most)
{
    bool ok = false;
    const QString value = parser.value(option(name));
    const int n = value.toInt(&ok);
    if (!ok || n < least || n > most)
        return badArgument(CommandLineText::tr("--%1: expected a number from %3 to %4, got “%2”")
                               .arg(option(name), value).arg(least).arg(most));
    return n;
}

Result<Asked> read(const QCommandLineParser &parser)
{
    Asked asked;
    const auto format = formatFromWord(parser.value(option(u"format")));
    if (!format)
        return badArgument(CommandLineText::tr("--format: invalid value “%1”; expected one of: %2")
                               .arg(parser.value(option(u"format")), formatWords()));
    asked.format = *format;
    const auto journal = journalFromWord(parser.value(option(u"journal")));
    if (!journal)
        return badArgument(CommandLineText::tr("--journal: invalid value “%1”; expected DELETE, TRUNCATE, PERSIST or WAL")
                               .arg(parser.value(option(u"journal"))));
    const auto level = synchronousFromWord(parser.value(option(u"synchronous")));
    if (!level)
        return badArgument(CommandLineText::tr("--synchronous: invalid value “%1”; expected OFF, NORMAL, FULL or EXTRA")
                               .arg(parser.value(option(u"synchronous"))));
    asked.workload.settings = {*journal, *level};
    const auto transactions = number(parser, u"transactions", 1, kMaxTransactions);
    if (!transactions)
        return transactions.error();
    asked.workload.transactions = *transactions;
    if (parser.isSet(option(u"checkpoint"))) {
        if (*journal != Journal::Wal)
            return badArgument(CommandLineText::tr("--checkpoint requires --journal WAL"));
        const auto after = number(parser, u"checkpoint", 1, *transactions);
        if (!after)
            return after.error();
        asked.workload.checkpointAfter = *after;
    }
    const auto states = number(parser, u"states", 1, 1'000'000'000);
    if (!states)
        return states.error();
    asked.how.statesPerCut = quint64(*states);
    const auto seed = number(parser, u"seed", 0, 2'147'483'647);
    if (!seed)
        return seed.error();
    asked.how.seed = quint32(*seed);
    asked.cut = parser.value(option(u"cut"));
    asked.table = parser.isSet(option(u"table"));
    asked.operations = parser.isSet(option(u"operations"));
    const QStringList folders = parser.positionalArguments();
    if (parser.isSet(option(u"keep-state"))) {
        const auto row = number(parser, u"keep-state", 1, 1'000'000);
        if (!row)
            return row.error();
        if (folders.size() != 1 || folders[0].isEmpty())
            return badArgument(CommandLineText::tr("--keep-state takes a row number and a folder"));
        asked.keepNumber = *row;
        asked.keepFolder = pathFromText(folders[0]);
        if (QFileInfo(asked.keepFolder).exists() && !QFileInfo(asked.keepFolder).isDir())
            return badArgument(CommandLineText::tr("--keep-state: “%1” is not a folder").arg(folders[0]));
        // What lies there may be somebody's: nothing is written over.
        if (QFileInfo::exists(QDir(asked.keepFolder).filePath(option(u"lab.sqlite"))))
            return badArgument(CommandLineText::tr("--keep-state: “%1” already contains lab.sqlite; choose another folder").arg(folders[0]));
    } else if (!folders.isEmpty()) {
        return badArgument(CommandLineText::tr("powercut: unexpected argument “%1”").arg(folders[0]));
    }
    if (asked.table) {
        for (const char16_t *name : {u"journal", u"synchronous", u"transactions", u"checkpoint", u"cut", u"keep-state",
                                     u"operations"}) {
            if (parser.isSet(option(name)))
                return badArgument(CommandLineText::tr("--table measures all settings and cannot be used with --%1").arg(option(name)));
        }
    }
    return asked;
}

Result<QList<Cut>> cutsFor(const Trace &trace, const QString &word)
{
    if (word == u"all")
        return everyCut(trace);
    bool ok = false;
    if (word.startsWith(u"ack")) {
        const int commit = word.mid(3).toInt(&ok);
        if (ok && commit >= 1 && commit <= trace.commits.size())
            return QList<Cut>{cutAfterCommit(trace, commit)};
    } else {
        const int operations = word.toInt(&ok);
        if (ok && operations >= 0 && operations <= trace.ops.size())
            return QList<Cut>{cutAfter(trace, operations)};
    }
    return badArgument(CommandLineText::tr("--cut: invalid value “%1”; expected all, ack1 to ack%2, or 0 to %3")
                           .arg(word).arg(trace.commits.size()).arg(trace.ops.size()));
}

} // namespace

int powercut(const QStringList &arguments, QTextStream &out, QTextStream &err)
{
    const auto fail = [&](const QString &line, ExitCode code) {
        err << "retrylab: " << line << '\n';
        return int(code);
    };
    QCommandLineParser parser;
    declare(parser);
    const auto help = parser.addHelpOption();
    if (!parser.parse(arguments))
        return fail(parser.errorText(), ExitBadArguments);
    if (parser.isSet(help)) {
        out << helpOf(parser, QStringLiteral("powercut"));
        return ExitOk;
    }
    const auto asked = read(parser);
    if (!asked)
        return fail(asked.error().text(), ExitBadArguments);
    if (asked->table) {
        LevelTableOptions options;
        options.seed = asked->how.seed;
        if (parser.isSet(option(u"states")))
            options.statesPerCut = asked->how.statesPerCut;
        const auto cells = measureLevels(options);
        if (!cells)
            return fail(cells.error().text(), ExitCouldNotRun);
        Sheet sheet = levelsSheet(*cells, QDir::tempPath());
        sheet.facts[QStringLiteral("seed")] = asked->how.seed;
        print(sheet, asked->format, out);
        return ExitOk;
    }
    const auto trace = record(asked->workload);
    if (!trace)
        return fail(trace.error().text(), ExitCouldNotRun);
    const auto cuts = cutsFor(*trace, asked->cut);
    if (!cuts)
        return fail(cuts.error().text(), ExitBadArguments);
    if (asked->operations) {
        print(operationsSheet(*trace, asked->workload), asked->format, out);
        return ExitOk;
    }
    const Exploration found = explore(*trace, *cuts, asked->how);
    if (asked->keepNumber > found.classes.size())
        return fail(CommandLineText::tr("--keep-state: no such row; the last row is %1").arg(found.classes.size()), ExitBadArguments);
    Sheet sheet = outcomesSheet(*trace, found, asked->workload);
    sheet.facts[QStringLiteral("cut")] = asked->cut;
    if (asked->keepNumber > 0) {
        const auto written = writeState(found.classes[asked->keepNumber - 1].example, asked->keepFolder);
        if (!written)
            return fail(written.error().text(), ExitCouldNotRun);
        sheet.notes << CommandLineText::tr("Saved row %1 to %2.").arg(asked->keepNumber).arg(QDir::toNativeSeparators(*written));
    }
    print(sheet, asked->format, out);
    return ExitOk;
}

} // namespace retrylab
