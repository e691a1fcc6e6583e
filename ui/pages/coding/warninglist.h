#pragma once

#include "course/progress/programwarning.h"

#include <QTextEdit>

namespace retrylab {

/// The warnings of a test, on a tinted background. It is as tall as its text if there is room, and hidden without any.
class WarningList : public QTextEdit
{
    Q_OBJECT

public:
    WarningList();

    void showWarnings(const QList<ProgramWarning> &warnings);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void changeEvent(QEvent *event) override;

private:
    void refresh();

    QList<ProgramWarning> m_warnings;
};

} // namespace retrylab
