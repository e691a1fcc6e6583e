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

    void show(const SavedRun &slide, bool isFirst);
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
};

} // namespace retrylab
