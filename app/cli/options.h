#pragma once

#include "cli/exitcode.h"
#include "export/sheet/sheet.h"
#include "model/experiment/experiment.h"
#include "storage/labfile/rows.h"

#include <optional>

namespace retrylab {

class Invocation;

/// The values of the options that many commands have. An option that a command lacks keeps its default.
struct Options
{
    Format format = Format::Table;
    Experiment base; ///< The design (one-commit if the command takes none) and the settings.
    QString keep;    ///< Folder for the lab files; if empty, they are removed.
    QString saveRun; ///< File for the runs, as typed; may be empty.
    QString page;    ///< The output of a page command, as typed; may be empty.
    bool masksPage = false;
    bool force = false; ///< See replacing.h.
    std::optional<Counts> expect;

    static Result<Options> read(const Invocation &call);

    /// Prints in the chosen format, on standard error if a file goes to standard output. isSearch: see printSearch().
    void print(Sheet sheet, bool isSearch = false) const;
    /// Reports a difference from --expect.
    bool meetsExpectation(const QString &name, const std::optional<Counts> &counts) const;
};

Error badArgument(const QString &why);

/// Like designOfArgument(), but also reads a pipe or "-", and suggests what a wrong argument may have meant.
Result<Design> readDesignArgument(const QString &argument);

/// The experiment with the kill point of --kill, if there is one.
Result<Experiment> withKillOption(const Experiment &experiment, const Invocation &call);

} // namespace retrylab
