#pragma once

#include "handlers/checks/programstage.h"

#include <QMap>
#include <QTextBrowser>

#include <optional>

namespace retrylab {

/// A stage's task and the hints that were asked for, or the instructions for testing any program.
class TaskView : public QTextBrowser
{
    Q_OBJECT
public:
    TaskView();

    /// Without a stage, it explains how to test any program.
    void setStage(std::optional<ProgramStage> stage);
    /// Shown before the task, unless it is empty.
    void setWarning(const QString &text);
    bool hasMoreHints() const;
    int shownHints() const;
    void showNextHint();

protected:
    void changeEvent(QEvent *event) override;

private:
    QString stageHtml(ProgramStage stage) const;
    void refresh();

    std::optional<ProgramStage> m_stage;
    QMap<ProgramStage, int> m_shownHints;
    QString m_warning;
};

} // namespace retrylab
