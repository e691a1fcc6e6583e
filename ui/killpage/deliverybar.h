#pragma once

#include "history/moment.h"

#include <QWidget>

class QComboBox;
class QLabel;
class QPushButton;

namespace retrylab {

/// What can become of a message that is on its way at the moment which is shown.
class DeliveryBar : public QWidget
{
    Q_OBJECT
public:
    explicit DeliveryBar(QWidget *parent = nullptr);

    /// Nothing on the way: it hides. canArrive: the moment is the present one of a run that waits, so that the message can be let
    /// go.
    void setMessages(const QList<Moment::OnItsWay> &messages, bool canArrive);

Q_SIGNALS:
    /// It is to arrive, to be lost or to be doubled.
    void chosen(const retrylab::Choice &choice);
    /// It stays on its way until somebody lets it arrive; the arrival is given.
    void heldBack(const retrylab::Choice &arrival);

protected:
    void changeEvent(QEvent *event) override;

private:
    void retranslate();
    Choice choiceOf(Choice::Kind kind) const;
    QString nameOf(const Moment::OnItsWay &message) const;

    QList<Moment::OnItsWay> m_messages;
    QLabel *m_what;
    QComboBox *m_which; ///< Where there are several.
    QPushButton *m_lose, *m_double, *m_hold, *m_arrive;
};

} // namespace retrylab
