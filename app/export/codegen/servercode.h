#pragma once

#include "export/codegen/codelanguage.h"
#include "model/design/design.h"
#include "model/experiment/experiment.h"

namespace retrylab {

/// A line of generated code and the step it belongs to.
struct CodeLine
{
    QString text;
    int step = -1;      ///< Index into the design's steps or its relay's; -1 if none.
    bool relay = false; ///< step is an index into the relay's steps.
    bool operator==(const CodeLine &) const = default;
};

/// The lines, without a line break after the last one.
QString textOfCode(const QList<CodeLine> &lines);

/// The code of the request handler and of the relay. It calls kill_point() at each kill point whose ID is in killPoints.
QList<CodeLine> serverCode(const Design &design, CodeLanguage language, const QStringList &killPoints = {});
/// The pragmas of the connection. Empty with the default ones, unless the power is cut.
QList<CodeLine> durabilityCode(const Experiment &experiment, CodeLanguage language);

} // namespace retrylab
