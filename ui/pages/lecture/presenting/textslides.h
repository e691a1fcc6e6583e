#pragma once

#include "export/lecture/slide.h"

#include <QObject>

class QWidget;

namespace retrylab {

class CommitSlide;
class GuaranteePanel;
class LabLayout;
class TextSlideView;

/// Fills the presented Lab with a slide that has no run. Its view and each kind of picture are created on first use.
class TextSlides : public QObject
{
    Q_OBJECT
public:
    TextSlides(LabLayout &layout, QString workerProgram);

    /// Call it on entering any slide. A commit starts at its first frame, or at its last.
    void enter(const SavedRun &slide, bool isAtEnd);
    void show(const SavedRun &slide, bool isFirst);
    /// Plays the commit of the entered slide. Returns false at either end, and for any other slide.
    bool turnFrame(int by);
    bool isBeforeCut() const;
    /// What the caption bar shows above it. Its row is empty otherwise, so it takes the title of a picture, which needs the room.
    static Slide captionOf(const SavedRun &slide);

Q_SIGNALS:
    /// A failure was clicked in the table of guarantees.
    void counterexampleChosen(const retrylab::Experiment &experiment);

private:
    QWidget *pictureOf(const SavedRun &slide);

    LabLayout &m_layout;
    QString m_workerProgram;
    TextSlideView *m_view = nullptr;
    GuaranteePanel *m_guarantees = nullptr;
    CommitSlide *m_commit = nullptr;
    bool m_playsCommit = false;
};

} // namespace retrylab
