#pragma once

#include <QStringList>

namespace retrylab {

class LabSession;
class LabView;

/// The status bar's fields about the subject of the lab page: its journal mode, its synchronous level and its workers.
QStringList subjectStatus(const LabView &lab);
/// Where the rows on the page come from. `lab` is null while another page is shown.
QString fileStatus(const LabSession &session, const LabView *lab);

} // namespace retrylab
