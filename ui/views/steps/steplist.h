#pragma once

#include <QList>
#include <QString>

namespace retrylab {

/// The content of a vertical list of steps. A step is any line of text, such as a statement or a file operation.
struct StepList
{
    /// A short text at the right edge.
    struct Note
    {
        enum class Style { Dim, Good, Warning, Bad, Link };
        QString text = {};
        Style style = Style::Dim;
    };

    struct Step
    {
        enum class Emphasis {
            None,
            Strong,
            StruckOut,
            OutsideBox, ///< It happens between the steps of a box, but is not part of their commit.
            Lost,       ///< Its message is lost. A cross and the note follow the text.
        };
        QString text;
        QString toolTip = {};
        Note note = {};
        Emphasis emphasis = Emphasis::None;
    };

    /// Surrounds the steps from `first` to `last` of its section. It stays open at an end that lies outside the section.
    struct Box
    {
        int first = 0, last = 0;
    };

    /// A place between two steps where a crash can happen.
    struct CutPoint
    {
        enum class Mark {
            None,
            Possible,       ///< One of several places where the crash may happen.
            Here,           ///< The crash happens at this point.
            InsideNextStep, ///< The crash happens during the step that follows.
        };
        int stepsBefore = 0;      ///< In its section.
        QString description = {}; ///< The tooltip, and the text for screen readers.
        Note note = {};
        Mark mark = Mark::None;
    };

    /// The steps of one process.
    struct Section
    {
        QString title = {};
        QList<Step> steps = {};
        QList<Box> boxes = {};
        QList<CutPoint> cutPoints = {}; ///< From the top down.
    };

    QList<Section> sections;
    /// The steps are phrases instead of code. They use the proportional font, and the room of a note that they do not have.
    bool isProse = false;
    /// No note will be added later, so the notes get exactly the width that they need.
    bool hasFinalNotes = false;

    /// The steps of all sections. A step's or a cut point's index in these lists is its number.
    QList<Step> steps() const { return joined(&Section::steps); }
    QList<CutPoint> cutPoints() const { return joined(&Section::cutPoints); }

private:
    template<typename T>
    QList<T> joined(QList<T> Section::*member) const
    {
        QList<T> all;
        for (const Section &section : sections)
            all += section.*member;
        return all;
    }
};

} // namespace retrylab
