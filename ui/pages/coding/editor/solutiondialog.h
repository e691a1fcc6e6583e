#pragma once

#include "handlers/checks/programstage.h"

#include <QDialog>

namespace retrylab {

/// Shows the student's code beside the model solution of a stage. It deletes itself when it is closed.
class SolutionDialog : public QDialog
{
    Q_OBJECT
public:
    SolutionDialog(const QString &code, ProgramStage stage, QWidget *parent);
};

} // namespace retrylab
