#pragma once

#include "views/timeline/scene.h"

#include <QList>
#include <QString>

#include <functional>
#include <optional>

namespace retrylab {

class TimelineModel;

/// How much space the steps of a sequence diagram take, from most to least.
enum class StepDetail {
    OneLine,
    TwoLines,
    Folded, ///< Consecutive steps that do not affect the outcome share a box.
};

/// The lanes and labelled items of a sequence diagram, in order but without coordinates.
struct Sequence
{
    struct Lane
    {
        enum class Role : quint8 { Client, Worker, Database, Service };
        Role role = Role::Client;
        QString title;
        QString toolTip = {};
        bool hasLabelsAbove = true; ///< If not, it moves close to the lane above.
        QString titleSoFar = {};    ///< Drawn in the room of `title`, if that names a process that is still to come.
        int firstEvent = -1;        ///< The lane is hidden until this event has happened.
    };
    /// An arrow from a step to a box on the lane of the database or of a service.
    struct Effect
    {
        QString arrowLabel;
        Tone arrowTone = Tone::Plain;
        QString text;
        Tone tone = Tone::Plain;
    };
    struct Item
    {
        enum class Kind : quint8 {
            Step,
            Wait,
            Message,
            LostMessage,
            Note,
            Death,
            State,
            Consequence, ///< A state that results from the steps before it, such as a rollback.
            PowerCut,
            TimeJump,
            Divergence,
            Fold, ///< Stands for hidden items. Its text is a tooltip.
        };
        /// Its part in the whole run, whatever the position.
        enum class Role : quint8 {
            None,
            Latest, ///< The last item of an unfinished run.
            Fault,
            Harm,   ///< It repeats, loses or overwrites an effect.
            Check,  ///< What it finds decides how the request goes on.
            Result, ///< A reply that arrives, or a client that gives up.
            Write,  ///< It changes rows, which may not be committed yet.
            Turn,   ///< It waits for a lock, rolls back, or begins another pass of the relay.
        };
        Kind kind = Kind::Step;
        Tone tone = Tone::Plain;
        int lane = 0;
        int target = -1; ///< The lane at which its arrow points, or the last lane that a power cut affects.
        QString text = {};
        ShapeSource source = {};
        Effect effect = {};      ///< Of a step with a target.
        bool isExternal = false; ///< A step that no rollback can undo.
        Role role = Role::None;
        /// The text and tone of a step at the position, if later events change them. Its box has the final size.
        std::optional<std::pair<QString, Tone>> lookSoFar = {};
    };
    /// A background that stretches along a lane from one item to another.
    struct Span
    {
        enum class Kind : quint8 { Transaction, Wait, InFlight };
        Kind kind = Kind::Transaction;
        int lane = 0;
        int first = 0;
        int last = -1; ///< -1: it lasts to the end.
    };

    QList<Lane> lanes; ///< From top to bottom: clients, workers, relays, the database, external services.
    QList<Item> items;
    QList<Span> spans;
    int stepLines = 1;    ///< The lines of text in the highest step.
    bool isDense = false; ///< It has less padding, to leave the height to its text.
    /// With SceneOptions::isRevealed, the number of events that the spans and bands may show.
    std::optional<qsizetype> revealed = {};
};

/// The diagram of a run that has no Timeline. Its texts are already translated.
struct DiagramData
{
    QStringList events; ///< The description of each.
    std::function<Sequence(StepDetail)> diagram;
    bool hasEnded = true; ///< Otherwise it is not folded, and scrolls to its latest event.
};

/// What a sequence diagram shows.
struct SequenceSource
{
    const TimelineModel *model = nullptr;
    int row = -1;            ///< Only this row of the RequestLog, or the whole run.
    int divergence = -1;     ///< The event before which a line marks the first difference from another run.
    QList<int> clients = {}; ///< With a row: those of its clients whose attempts are drawn.
};

Sequence buildSequence(const SequenceSource &source, StepDetail detail, const SceneOptions &options);

} // namespace retrylab
