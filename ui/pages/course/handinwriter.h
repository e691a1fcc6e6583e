#pragma once

#include "pages/course/lessonreport.h"

#include <QObject>

class QLineEdit;

namespace retrylab {

class LessonSession;
class ProgressStore;

/// Saves the learner's hand-in: it keeps the name, asks for the file, and reports what the file leaves out.
class HandInWriter : public QObject
{
    Q_OBJECT
public:
    /// The arguments must outlive it. `page` is the parent of its dialogs and of the name field.
    HandInWriter(QWidget &page, ProgressStore &store, LessonSession &session);

    QLineEdit *nameField() const { return m_name; }
    /// The lessons whose answers are handed in.
    void setLessons(const QList<Lesson> &lessons) { m_lessons = lessons; }
    /// Asks for the learner's name if it is empty, and then for a file name.
    void start();
    /// `chosen` applies if the path has no known extension.
    void write(const QString &path, ReportFormat chosen = ReportFormat::Pdf);
    void retranslate();

Q_SIGNALS:
    /// `unfinished` has the titles of lessons with draft answers, which a hand-in does not include.
    void saved(const QString &path, const QStringList &unfinished, const QString &notice);

private:
    void chooseFile();
    void reportSaved(const QString &path, const QString &notice);

    QWidget &m_page;
    ProgressStore &m_store;
    LessonSession &m_session;
    QLineEdit *m_name;
    QList<Lesson> m_lessons;
};

} // namespace retrylab
