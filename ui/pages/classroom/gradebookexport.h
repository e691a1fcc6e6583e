#pragma once

#include "classroom/gradebook/gradebook.h"
#include "classroom/grading/classgrades.h"

#include <QObject>

class QWidget;

namespace retrylab {

/// Asks for the platform's sheet, for the column if that is ambiguous, and for the name of the copy. Then writes the copy and
/// shows who was left out. It deletes itself.
class GradebookExport : public QObject
{
    Q_OBJECT
public:
    /// The file dialog starts in `folder`.
    GradebookExport(ClassGrades grades, const QString &folder, QWidget *parent);

Q_SIGNALS:
    void saved();

private:
    void read(const QString &source);
    void chooseColumn(const Gradebook &book);
    void chooseTarget(const Gradebook &book, const Gradebook::Column &column);
    void write(const Gradebook &book, const Gradebook::Column &column, const QString &target);
    void showReport(const QStringList &lines);
    void showError(const Error &error);

    ClassGrades m_grades;
    QWidget *m_window;
    QString m_source;
};

} // namespace retrylab
