#pragma once

#include "ui/pages/lab/consistency/actions.h"
#include "ui/window/windowtest.h"

namespace retrylab::consistency {

/// Operates a real window that has its own settings and lab file.
class PageDriver : private WindowTest
{
public:
    PageDriver();
    ~PageDriver();
    Q_DISABLE_COPY_MOVE(PageDriver)

    QWidget &window() const { return *m_window; }
    /// Performs the action and waits until the page is at rest. Returns false if the page does not offer it now.
    bool perform(const Action &action);
    /// The page did not come to rest.
    bool isStuck() const { return m_isStuck; }

private:
    void start();
    bool dispatch(const QString &name, const QString &value);
    bool trigger(const QString &name);
    bool chooseInMenu(const QString &button, const QString &item);
    bool clickButton(const QString &name);
    bool setField(const QString &name, const QString &value);
    bool chooseClientMode(const QString &mode);
    bool clickKillPoint(bool isOfRelay, int choice);
    bool clickTimeline(int choice);
    bool clickKillButton(int choice);
    bool rewindToMessage(int choice);
    bool clickItem(const QString &name, int choice);
    bool step(int times);
    void setSpeed(bool isUnlimited);
    template<typename T>
    T *offered(const QString &name) const;

    void waitUntil(const std::function<bool()> &isDone);
    qsizetype waitForRun();
    void waitForPage();

    QTimer m_tick;
    bool m_isStuck = false;
};

} // namespace retrylab::consistency
