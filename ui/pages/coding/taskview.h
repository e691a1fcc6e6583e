#pragma once

#include "handlers/stages/handlertest.h"

#include <QMap>
#include <QTextBrowser>

#include <optional>

namespace retrylab {

/// A stage's task and the hints that were asked for, or the instructions for testing any program. Of a task's rules,
/// it spells out the current one, and the others on request.
class TaskView : public QTextBrowser
{
    Q_OBJECT
public:
    TaskView();

    /// Without a stage, it explains how to test any program.
    void setStage(std::optional<ProgramStage> stage);
    /// Shown before the task, unless it is empty.
    void setWarning(const QString &text);
    /// The first rule that the stage's latest test did not pass; see firstOpenRule().
    void setCurrentRule(qsizetype rule);
    /// A stage that has been passed has no current rule until it is tested again.
    void setPassed(bool isPassed);
    /// Which rule failed is not stored, so the stage has no current rule until it is tested again.
    void setFailedEarlier(ProgramStage stage);
    /// The first hint is about its failure.
    void setLastTest(const std::optional<HandlerTest> &test);
    bool hasMoreHints() const;
    int shownHints() const;
    void showNextHint();

protected:
    void changeEvent(QEvent *event) override;

private:
    QString hint(ProgramStage stage, int index) const;
    QString rulesHtml(ProgramStage stage) const;
    QString stageHtml(ProgramStage stage) const;
    void refresh();

    std::optional<ProgramStage> m_stage;
    std::optional<HandlerTest> m_lastTest;
    QMap<ProgramStage, int> m_shownHints;
    QMap<ProgramStage, qsizetype> m_currentRules;
    QList<ProgramStage> m_failedEarlier;
    QString m_warning;
    bool m_isPassed = false;
    bool m_showsAllRules = false;
};

} // namespace retrylab
