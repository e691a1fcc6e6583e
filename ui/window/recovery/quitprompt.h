#pragma once

#include "window/recovery/unsavedwork.h"

#include <QObject>

#include <functional>

class QWidget;

namespace retrylab {

class DesignShelf;
class OpenSources;
class ProgressStore;

/// Before quitting, saves answers, code and designs. If that fails, asks whether to retry, save a copy elsewhere or
/// lose them.
class QuitPrompt : public QObject
{
    Q_OBJECT
public:
    /// `answers` returns null while the window has no lessons page. `collect` returns what a copy must contain.
    QuitPrompt(QWidget *window, OpenSources &sources, DesignShelf &designs, std::function<ProgressStore *()> answers,
               std::function<UnsavedWork()> collect);

    /// True if everything is saved or the user gives it up. If a write has to finish first, returns false and emits confirmed()
    /// when that has become true.
    bool mayQuit();

Q_SIGNALS:
    void confirmed();

private:
    bool ask(const QList<Error> &copyErrors);
    bool startCopy();

    QWidget *m_window;
    OpenSources &m_sources;
    DesignShelf &m_designs;
    std::function<ProgressStore *()> m_answers;
    std::function<UnsavedWork()> m_collect;
    bool m_isWaiting = false;
};

} // namespace retrylab
