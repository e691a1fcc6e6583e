#pragma once

#include "narration/subject.h"

#include <QWidget>

class QLabel;
class QListWidget;

namespace retrylab {

/// Shows the value or lease that the design is about. Hidden for other designs.
class SubjectPanel : public QWidget
{
    Q_OBJECT
public:
    explicit SubjectPanel(QWidget *parent = nullptr);

    void setSubject(const Subject &subject);
    QSize sizeHint() const override { return minimumSizeHint(); }
    QSize minimumSizeHint() const override { return QSize(7, 6) * fontMetrics().height(); }

private:
    QLabel *m_title;
    QListWidget *m_lines = nullptr; ///< Created on first use, to keep start-up fast.
    Subject m_subject;
};

} // namespace retrylab
