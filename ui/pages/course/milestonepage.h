#pragma once

#include "course/progress/coursestatus.h"
#include "model/experiment/experiment.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace retrylab {

class FieldColumn;
class GuaranteePanel;
struct CoursePart;
struct CourseStage;

/// Shows the progress on the core path beside the list: at the end of a sitting, or below the task of a coding stage.
class MilestonePage : public QWidget
{
    Q_OBJECT
public:
    explicit MilestonePage(const QString &workerProgram, QWidget *parent = nullptr);

    /// `id` is a stage's, kSittingRecapId or kCourseSummaryId.
    void setItem(const QString &id);
    /// Also updates the texts to the current language.
    void setStatus(const CourseStatus &status);
    QPushButton *primaryButton() const;
    void focusText();
    /// Takes ownership of parts that only the summary shows: `results` above its text, and `name` above the buttons.
    void addToSummary(const QList<QWidget *> &results, QWidget *name);

Q_SIGNALS:
    void editorRequested(const QString &stage);
    void nextRequested();
    void itemRequested(const QString &id);
    void practiceRequested();
    void handInRequested();
    void manualRequested(const QString &link);
    void counterexampleChosen(const retrylab::Experiment &experiment);

protected:
    void changeEvent(QEvent *event) override;

private:
    void refresh();
    QString stageText(const CourseStage &stage) const;
    QString progressText() const;
    QString recapText() const;
    QStringList titlesLeftIn(const CoursePart &part) const;
    QString summaryText() const;

    QString m_id;
    CourseStatus m_status;
    FieldColumn *m_column;
    QList<QWidget *> m_summaryParts;
    QLabel *m_title, *m_text, *m_tableTitle;
    GuaranteePanel *m_table;
    QPushButton *m_edit, *m_next, *m_continue, *m_handIn, *m_practise, *m_guide;
};

} // namespace retrylab
