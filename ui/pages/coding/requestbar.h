#pragma once

#include "handlers/checks/assignment.h"

#include <QWidget>

class QLabel;
class QLineEdit;
class QPushButton;

namespace retrylab {

/// The request that Try it sends, and the buttons that send it.
class RequestBar : public QWidget
{
    Q_OBJECT

public:
    RequestBar();

    /// A client chooses its own keys, so it gets no request ID.
    void setAssignment(const Assignment &assignment);
    Request request() const;
    void setCanSend(bool canSend);
    void focusSend();

Q_SIGNALS:
    void sendRequested(bool startsStepping);
    void emptyingRequested();

protected:
    void changeEvent(QEvent *event) override;

private:
    void retranslate();

    QList<QLabel *> m_labels;
    QList<QLineEdit *> m_fields;
    QPushButton *m_send, *m_step, *m_empty;
};

} // namespace retrylab
