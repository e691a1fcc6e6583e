#pragma once

#include "model/history/moment.h"

#include <QWidget>

class QComboBox;
class QLabel;
class QPushButton;

namespace retrylab {

/// Buttons that drop, duplicate, delay or deliver a message that is in flight at the playback position.
class DeliveryBar : public QWidget
{
    Q_OBJECT
public:
    explicit DeliveryBar(QWidget *parent = nullptr);

    /// Hides the bar if `messages` is empty. `canArrive` enables delivery, which needs the latest moment of a paused run.
    void setMessages(const QList<Moment::OnItsWay> &messages, bool canArrive);

Q_SIGNALS:
    /// The user has chosen to deliver, drop or duplicate the message.
    void chosen(const retrylab::Choice &choice);
    /// The message is to stay in flight until the user delivers it. `arrival` is the choice that would deliver it.
    void heldBack(const retrylab::Choice &arrival);

protected:
    void changeEvent(QEvent *event) override;

private:
    void retranslate();
    Choice choiceOf(Choice::Kind kind) const;
    QString nameOf(const Moment::OnItsWay &message) const;

    QList<Moment::OnItsWay> m_messages;
    QLabel *m_what;
    QComboBox *m_which; ///< Shown if there are several messages.
    QPushButton *m_drop, *m_duplicate, *m_delay, *m_deliver;
};

} // namespace retrylab
