#pragma once

#include "classroom/grading/classgrades.h"
#include "pages/classroom/savequeue.h"

#include <QHash>

#include <memory>

namespace retrylab {

/// Grades a class in the background, and saves each grade and each edit as soon as it is made. Another window or app
/// may change the same reviews: edits are merged with the stored ones, and exports must call reloadReviews() first.
class GradingSession : public QObject
{
    Q_OBJECT
public:
    enum class State { Idle, Reading, Grading };

    GradingSession(QString download, ClassGrades grades);

    const QString &download() const { return m_download; }
    const ClassGrades &grades() const { return m_grades; }
    /// Set if the last reload found that the reviews cannot be read, or that the download has been replaced.
    const std::optional<Error> &readError() const { return m_readError; }
    State state() const { return m_state; }
    const SaveQueue &saves() const { return m_saves; }
    SaveQueue &saves() { return m_saves; }

    /// Reads the download again for another assignment.
    void open(const Assignment &assignment);
    /// Reads the download again, in case it has been replaced. Does nothing unless the session is idle.
    void reopen(NameEncoding encoding);
    /// Reads the stored reviews, and calls `done` once grades() has them.
    void reloadReviews(const std::function<void()> &done = {});
    /// Runs the code of these rows. Other settings than before discard every result; see ClassGrades::rowsToGrade().
    /// Unless canConfine(), the teacher must have agreed to unconfinedGradingText().
    void grade(const GradingSettings &settings, const QList<qsizetype> &rows);
    /// Null unless this object has graded the row.
    std::shared_ptr<const Grade> gradeOf(qsizetype row) const { return m_tested.value(row); }
    /// Keeps the grades that are finished.
    void cancel() { m_task.requestStop(); }
    /// The teacher has changed `shown` to `edit`. While they are typing, `shown` may be older than the row's edit.
    void setEdit(qsizetype row, const TeacherEdit &shown, const TeacherEdit &edit);
    /// Chooses between the row's edit and the first that conflicts with it.
    void resolveConflict(qsizetype row, bool usesOther);
    /// Translates the results that were made by this object. Stored ones keep their language.
    void retranslate();

Q_SIGNALS:
    /// Any row may have changed, and so may their number.
    void reset();
    void rowChanged(qsizetype row);
    /// Also when ClassGrades::problem, readError() or the error of saves() changes.
    void stateChanged();
    void progressed(int checks, int allChecks);

private:
    void setState(State state, const std::optional<Error> &problem = {});
    void useSettings(const GradingSettings &settings);
    void addGrade(qsizetype row, const Grade &grade);
    void setGrades(const ClassGrades &grades);
    void saveChange(qsizetype row);
    void readReviews(const QList<ClassGrades::Row> &rows, const std::function<void()> &done);
    void adoptReview(qsizetype row, const Review &stored);
    void setStoredReview(qsizetype row, const Review &stored);

    QString m_download;
    ClassGrades m_grades;
    QHash<qsizetype, std::shared_ptr<const Grade>> m_tested; ///< By row.
    QHash<QString, ReviewChange> m_changes;                  ///< By the key of their row, until they are saved.
    std::optional<Error> m_readError;
    State m_state = State::Idle;
    SaveQueue m_saves;
    BackgroundTask m_task{QStringLiteral("grading")};
};

} // namespace retrylab
