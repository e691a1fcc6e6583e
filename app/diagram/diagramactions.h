#pragma once

#include "diagram/systemdiagram.h"

// What the user can do with the parts of a diagram.
namespace retrylab {

/// What a page allows.
struct DiagramOffers
{
    QList<Choice> choices = {};
    /// Any message that was not lost can be dropped, duplicated or delayed, by replaying the run up to it.
    bool replaysMessages = false;
    bool cutsPower = false;  ///< A kill cuts the power instead.
    bool isStepping = false; ///< A click on a worker never kills it, even if it cannot step.
    bool canCover = false;

    bool operator==(const DiagramOffers &) const = default;
};

struct DiagramAction
{
    enum class Kind {
        Choose, ///< Executes `choice`.
        Delay,  ///< Holds back the message that `choice` would deliver.
        Select, ///< Shows the trace of the client in `choice`.
        Cover,
        Fold,
    };

    Kind kind = Kind::Choose;
    QString text = {};
    Choice choice = {};
    std::optional<DiagramMessage> message = {};

    bool is(Choice::Kind chosen) const { return kind == Kind::Choose && choice.kind == chosen; }
};

/// Step and Kill come first.
QList<DiagramAction> actionsOf(const DiagramProcess &process, const DiagramOffers &offers);
/// Selecting it comes first.
QList<DiagramAction> actionsOf(const DiagramClient &client, const DiagramOffers &offers);
QList<DiagramAction> actionsOf(const DiagramMessage &message, const DiagramOffers &offers);
/// Nothing unless the message is in flight at that moment.
std::optional<Choice> choiceFor(Choice::Kind kind, const DiagramMessage &message, const Moment &now);

} // namespace retrylab
