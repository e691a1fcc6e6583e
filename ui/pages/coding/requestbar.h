#pragma once

#include "handlers/checks/specification.h"

#include <QWidget>

class QLineEdit;
class QPushButton;

namespace retrylab {

/// The request that Try it sends, and the buttons that send it.
class RequestBar : public QWidget
{
    Q_OBJECT

public:
    RequestBar();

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

    QList<QLineEdit *> m_fields;
    QPushButton *m_send, *m_step, *m_empty;
};

} // namespace retrylab
