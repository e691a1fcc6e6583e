#pragma once

#include "classroom/gradebook/gradebook.h"

#include <QObject>

class QWidget;

namespace retrylab {

class GradingSession;

/// Asks for the platform's sheet, for the column if that is ambiguous, and for the name of the copy. Then writes the copy with
/// the reviews as they are stored at that moment, and shows who was left out and how to upload it. It deletes itself.
class GradebookExport : public QObject
{
    Q_OBJECT
public:
    /// The file dialog starts beside the download.
    GradebookExport(GradingSession &session, QWidget *parent);

Q_SIGNALS:
    void saved();

private:
    void read(const QString &source);
    void chooseColumn(const Gradebook &book);
    void chooseTarget(const Gradebook &book, const Gradebook::Column &column);
    void write(const Gradebook &book, const Gradebook::Column &column, const QString &target);
    void showReport(const QStringList &lines, LearningPlatform platform);
    void showError(const Error &error);

    GradingSession &m_session;
    QWidget *m_window;
    QString m_source;
};

} // namespace retrylab
