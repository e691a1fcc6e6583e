#pragma once

#include "killpage/labview.h"
#include "widgets/banner.h"

class QAction;
class QLabel;
class QPushButton;

namespace retrylab {

/// The 3-minute tour: teaches the main idea on the lab page, revealing each part of the page when it is needed.
class Tour : public Banner
{
    Q_OBJECT
public:
    Tour(LabSession &session, std::function<LabView &()> lab, QWidget *parent = nullptr);

    /// `later` are the actions that stay hidden until the last stop.
    void begin(const QList<QAction *> &later);
    bool isOn() const { return m_at >= 0; }
    void end();

Q_SIGNALS:
    void lessonsWanted();

protected:
    void changeEvent(QEvent *event) override;

private:
    void go(int at);
    void follow();
    void retranslate();

    LabSession &m_session;
    std::function<LabView &()> m_lab;
    QList<QAction *> m_later;
    int m_at = -1;
    quint64 m_before = 0;      ///< The run that preceded this stop.
    bool m_hasCrashed = false; ///< The server has crashed in this stop's run.
    QLabel *m_text;
    QPushButton *m_next, *m_lessons, *m_end;
};

} // namespace retrylab
