#pragma once

#include "runfile/runfile.h"

#include <QObject>

namespace retrylab {

class ElidedLabel;
class ExperimentModel;
class LabLayout;
class LabNarrator;
class LabSession;
class PlaybackModel;
class PredictionController;
class RunList;
class SideBySide;

/// The saved runs on the lab page: their list and captions, moving through them as a lecture, and comparing two of them.
/// Its widgets are created on first use, because most sessions open no saved runs.
class LectureController : public QObject
{
    Q_OBJECT
public:
    LectureController(const LabSession &session, ExperimentModel &experiment, PlaybackModel &playback,
                      PredictionController &predictions, const LabNarrator &narrator, LabLayout &layout);

    /// Appends the runs to the list, and shows the first of them.
    RunList &open(const QList<SavedRun> &runs);
    /// Call when a presentation starts or ends. A presentation shows the current run from its start.
    void updatePresenting();

    /// Reveals events until the headline changes or a question opens. At the end of a run, starts the next one, if any.
    void advance();
    /// Shows the end of the previous run. Returns false if there is none.
    bool showPreviousRun();
    /// Whether the user has left a saved run for the live run and can return to it.
    bool canReturn() const;
    void returnToLecture();

    /// The side-by-side view while it is shown, otherwise nullptr.
    SideBySide *comparison() const;

Q_SIGNALS:
    void failed(const retrylab::Error &error);

private:
    void createList();
    void showRun(const SavedRun &run, bool fromStart);
    void showCaption(const QString &text);
    void close();
    void compare(QList<SavedRun> runs);
    void endComparison();

    const LabSession &m_session;
    ExperimentModel &m_experiment;
    PlaybackModel &m_playback;
    PredictionController &m_predictions;
    const LabNarrator &m_narrator;
    LabLayout &m_layout;
    RunList *m_list = nullptr;
    ElidedLabel *m_caption = nullptr; ///< Elided, so that a long caption cannot push the panels off the screen.
    SideBySide *m_comparison = nullptr;
    bool m_isOpen = false;
};

} // namespace retrylab
