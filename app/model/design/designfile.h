#pragma once

#include "model/design/design.h"

#include <QByteArray>

// A design as a file, to be kept and shared: one JSON object in UTF-8.
//
//   format         "retrylab-design"
//   version        2; version 1 has the same fields, except vocabulary
//   title          1 to 60 characters of plain text
//   steps          a list of words, as "begin-immediate"; retrylab designs prints them
//   recordKey      true: requests has PRIMARY KEY(scope, rid)
//   leaseSeconds   may be left out: for how long a reserved key keeps others away; 0: for ever
//   relay          may be left out: the steps of the relay that empties the outbox
//   maxAgeSeconds  may be left out: after so long, check-age refuses a request
//   payloadAsJson  may be left out: true: a known number may come with the same JSON, its fields in another order; false: payloads
//                  are compared as text
//   anyPayload     optional: true: a known request ID gets its stored result, whatever the payload
//   vocabulary     optional: "queue" or "request-reply" (the default)
//
// Each step "insert-job" stores one item of the request.
//
// Another field is an error, since it is more likely misspelt than meant for nobody.
namespace retrylab {

inline constexpr int designFileVersion = 2;
inline constexpr qsizetype maxDesignFileBytes = 64 * 1024;

/// Refuses what is no such file, and names the place: a line, a field or a step. May be anybody's work: nothing of it gets
/// into a complaint but short pieces that can be shown. It need not be able to run: ask problemOf().
Result<Design> readDesign(const QByteArray &json);
QByteArray writeDesign(const Design &design);

/// The same from and to a file, whose name is in the complaint.
Result<Design> loadDesign(const QString &path);
Result<> saveDesign(const Design &design, const QString &path);

/// What a command line names: a built-in design by its id, or one from a file. It can run.
Result<Design> designOfArgument(const QString &argument);
QString designIds(); ///< All built-in ones, for complaints and help.

/// Why --kill or --inside was refused, and what may stand there. name: that of the design, as the user knows it.
QString noKillPointText(const QString &given, const QString &name, const Design &design, bool alsoOfRelay = true);
QString noStepText(const QString &given, const QString &name, const Design &design);

} // namespace retrylab
