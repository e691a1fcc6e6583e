#pragma once

#include "classroom/grading/gradestore.h"

#include <QWidget>

class QComboBox;
class QLabel;
class QLineEdit;

namespace retrylab {

/// What to grade, how to score it, and how to run it.
class GradeSettingsBar : public QWidget
{
    Q_OBJECT
public:
    /// Takes ownership of `actions`, and places them at the end of the first row.
    explicit GradeSettingsBar(const QList<QWidget *> &actions);

    /// Shows only the fields that apply to the assignment. Keeps what the teacher has entered, unless the assignment changes.
    void setSettings(const Assignment &assignment, const GradingSettings &settings);
    GradingSettings settings() const;
    void setEditable(bool isEditable);

Q_SIGNALS:
    void assignmentChosen(const QString &id);
    void settingsChanged();
    void returnPressed();

protected:
    void changeEvent(QEvent *event) override;

private:
    void retranslate();

    const Assignment *m_loadedAssignment = nullptr;
    GradingSettings m_loaded;
    QLabel *m_assignmentLabel, *m_ruleLabel, *m_scoringLabel, *m_commandLabel, *m_buildLabel, *m_mainLabel;
    QComboBox *m_assignment, *m_rule, *m_scoring;
    QLineEdit *m_command, *m_build, *m_mainName;
};

} // namespace retrylab
