#pragma once

#include <QList>
#include <QString>

#include <optional>

namespace retrylab {

/// One thing that could happen next in a run, where more than one could: what a scheduler would decide.
struct Choice
{
    enum class Kind {
        Step,   ///< Worker index does its announced step, or tries the lock again that it waits for.
        Kill,   ///< Worker index dies where it is.
        Client, ///< Client index stops waiting for a reply, or ends its back-off: its clock rings.
        Lock,   ///< Worker index stops waiting for a lock.
        Arrival, ///< A message on its way, a request of client index or a reply to it, arrives,
        Loss,    ///< or is lost,
        Copy,    ///< or there are two of it from now on.
    };
    Kind kind = Kind::Step;
    int index = 0; ///< Of the worker or client within the run, from 0.
    int untilOp = -1; ///< Step: no further than before this file operation of it, from 0; -1: the whole step.
    bool ofReply = false; ///< Of a message: it is a reply.
    int which = 0;        ///< Of a message: which of such on their way, from 0; in the order in which they were sent.

    bool isOfMessage() const { return kind >= Kind::Arrival; }
    bool isOfClient() const { return kind == Kind::Client || isOfMessage(); }
    /// The same without untilOp, as Run::choices() has it.
    Choice whole() const { return {kind, index, -1, ofReply, which}; }
    bool operator==(const Choice &) const = default;
};

/// Who went when. A run of the same experiment that follows it comes out the same.
using Schedule = QList<Choice>;

/// "1 1 2 1.3 k1 c1": numbers from 1; 1.3: only up to file operation 3 of the step; k: killed, c: the client's clock rings,
/// w: the lock wait is over, a: the client's request arrives, x: it is lost, d: it is doubled; ar, xr, dr: the same of a reply;
/// a1.2: the second of several.
QString scheduleText(const Schedule &schedule);
/// Whether it says of a message what can only happen where messages take their way.
bool takesMessages(const Schedule &schedule);
std::optional<Schedule> scheduleFromText(QStringView text);
/// What the signs of scheduleText() mean, in the present language.
QString scheduleSigns();

} // namespace retrylab
