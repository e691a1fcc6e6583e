#pragma once

#include <chrono>
#include <functional>

namespace retrylab {

/// How long a logout or a termination signal waits for work to be saved.
inline constexpr std::chrono::seconds terminationGrace{4};

/// Called from another thread when a signal is about to end the process. It must return at once; the process lives until `done`
/// is called, or for terminationGrace.
using TerminationHandler = std::function<void(const std::function<void()> &done)>;

/// An empty handler removes the previous one, which is not running when this returns.
void setTerminationHandler(TerminationHandler handler);

/// Adds a further handler for as long as it exists.
class TerminationHook
{
public:
    explicit TerminationHook(TerminationHandler handler);
    ~TerminationHook();
    TerminationHook(const TerminationHook &) = delete;
    TerminationHook &operator=(const TerminationHook &) = delete;
};

/// Calls the handlers and waits for them.
void runTerminationHandler();

/// Sets what a command prints before a signal ends it. It is called from another thread, before standard output is closed.
/// An empty function removes the previous one, which is not running when this returns.
void setInterruptReport(std::function<void()> report);
void runInterruptReport();

} // namespace retrylab
