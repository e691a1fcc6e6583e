#pragma once

#include "cli/exitcode.h"
#include "design/designfile.h"
#include "experiment/experiment.h"
#include "labfile/rows.h"
#include "sheet/sheet.h"

#include <QCommandLineParser>

#include <optional>

namespace retrylab {

/// A name or a value of an option, as Qt's parser takes it.
QString option(const char16_t *name);

/// An option that is a whole number, and where it goes.
struct NumberOption
{
    const char16_t *name;
    limits::Range range;
    int Experiment::*field = nullptr;
    int ClientPolicy::*policy = nullptr; ///< Instead of field.
    int FileSettings::*file = nullptr;   ///< Instead of both.

    int &in(Experiment &experiment) const;
};

void declareNumber(QCommandLineParser &parser, const NumberOption &option, const QString &description, const QString &unit);
/// Leaves the experiment as it is where the option was not given. The first thing wrong, as one line.
Result<> readNumber(const QCommandLineParser &parser, const NumberOption &option, Experiment &experiment);

/// What every verb that runs something understands.
struct Options
{
    Format format = Format::Table;
    Experiment base; ///< The right design, with the settings asked for.
    QString keep;    ///< Folder for the lab files; empty: they are removed.
    QString saveRun; ///< File for the runs; empty: none. Only of verbs with saveRunOption().
    std::optional<Counts> expect;
    QStringList notes; ///< To stand below the table, first.

    /// keepOption: the name of the option for keep, where "keep" means something else.
    /// unlisted: options that the command refuses, which are left out of its help.
    static void declare(QCommandLineParser &parser, const QString &keepOption = QStringLiteral("keep"), const QStringList &unlisted = {});
    /// The first thing wrong, as one line.
    static Result<Options> read(const QCommandLineParser &parser, const QString &keepOption = QStringLiteral("keep"));
};

/// For verbs that search: messages take their way.
QCommandLineOption messagesOption();
/// The parser's help for a verb that is called so, as “run race”.
QString helpOf(const QCommandLineParser &parser, const QString &verb);
Error badArgument(const QString &why);
/// What may stand where a design is asked for, for help.
QString designArgumentText();

} // namespace retrylab
