#pragma once

#include "handlers/checks/programreport.h"

// How requests, replies and injected faults are described, in the current language.

namespace retrylab {

QString quotedText(const QString &text); ///< In one line, and shortened if it is long.
/// The end of a program's output, without blank lines.
QStringList lastLines(const QByteArray &output, qsizetype count);
QString caughtErrorText(const TraceEntry &error);

QString requestText(const Request &request);
/// What a run was started for: a request, an order or a pass of the relay.
QString invocationText(const Exchange &exchange);
/// A sentence, for the relay or the client once it has returned.
QString returnText(const Exchange &exchange);
QString replyText(const std::optional<Reply> &reply); ///< As the program prints it.
QString runText(const ProgramRun &run);               ///< The reply, or else the last output.
QString timeZoneText(int hours);
/// "NORMAL", or "FULL or EXTRA".
QString levelText(const CommitSettings &settings);
/// A sentence. Empty if the settings are unknown.
QString commitSettingsText(const std::optional<CommitSettings> &settings);
/// What the checker did in this step, besides sending a request.
QString faultText(const ExecutedStep &executed);
/// How a run without a reply ended, as a sentence.
QString endText(const ProgramEnd &end);

} // namespace retrylab
