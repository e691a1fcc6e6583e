#pragma once

#include "course/lessons/reviewkey.h"
#include "session/guaranteesource.h"

namespace retrylab {

/// Finds the key of a code review in the background, while the student reads. The window reports its errors; see FailedWork.
class ReviewSource : public QObject
{
    Q_OBJECT
public:
    explicit ReviewSource(const QString &workerProgram);

    void setHandler(const Experiment &handler);
    /// It searches only while it is active.
    void setActive(bool isActive);
    const std::optional<ReviewKey> &key() const { return m_key; }

Q_SIGNALS:
    void found();

private:
    void runCases();
    void finish(const Result<ReviewKey> &result);

    Experiment m_handler;
    std::optional<ReviewKey> m_key;
    bool m_isRunning = false;
    GuaranteeSource m_guarantees;
    FailedWork m_failure{[this] { runCases(); }};
    ScratchRunner m_runner;
};

} // namespace retrylab
