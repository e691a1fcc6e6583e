#pragma once

#include "course/progress/progress.h"

#include <QWidget>

class QLabel;

namespace retrylab {

/// Offers each lesson and code review whose latest answers have a mistake.
class MissedList : public QWidget
{
    Q_OBJECT
public:
    MissedList();

    /// Also updates the texts to the current language.
    void setProgress(const QList<Lesson> &lessons, const Progress &progress);

Q_SIGNALS:
    void retryRequested(const QString &lesson);

private:
    QLabel *m_title;
    QList<QWidget *> m_links;
};

} // namespace retrylab
