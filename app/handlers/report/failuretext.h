#pragma once

#include "handlers/checks/programreport.h"

namespace retrylab {

QString programFaultId(ProgramFault fault);          ///< Not translated: "duplicate", "wrong-answer", …
QString failureWords(const ProgramFailure &failure); ///< Translated: "duplicate job", …

QString quotedText(const QString &text); ///< In one line, and shortened if it is long.
/// The end of a program's output, without blank lines.
QStringList lastLines(const QByteArray &output, qsizetype count);
/// What a query returned, as a sentence. Empty if that is unknown.
QString queryResultText(const TraceEntry &statement);
QString caughtErrorText(const TraceEntry &error);

QString requestText(const Request &request);
/// What a run was started for: a request, an order or a pass of the relay.
QString invocationText(const Exchange &exchange);
/// A sentence, for the relay or the client once it has returned.
QString returnText(const Exchange &exchange);
QString replyText(const std::optional<Reply> &reply); ///< As the program prints it.
QString runText(const ProgramRun &run);               ///< The reply, or else the last output.
QString timeZoneText(int hours);
/// A sentence. Empty if the settings are unknown.
QString commitSettingsText(const std::optional<CommitSettings> &settings);
/// What the checker did in this step, besides sending a request. One sentence per entry.
QStringList faultLines(const ExecutedStep &executed);
QString faultText(const ExecutedStep &executed);

/// What the sandbox refused in the last step. Empty if it refused nothing.
QString refusalText(const ProgramFailure &failure);
QString expectedText(const ProgramFailure &failure);
QString actualText(const ProgramFailure &failure);
/// The counterexample: its cause, its numbered steps, the expected and actual result, the error output and the lesson. One entry
/// per line.
QStringList storyOf(const ProgramFailure &failure);

/// How a run without a reply ended, as a sentence.
QString endText(const ProgramEnd &end);

} // namespace retrylab
