#pragma once

#include "pages/lecture/editor/slidepreview.h"
#include "session/commitsource.h"
#include "session/guaranteesource.h"

class QLabel;
class QToolButton;

namespace retrylab {

class LectureDocument;
class SegmentedControl;

/// The middle of the Lecture page: the selected slide's question or answer. It fills in the pictures that take a search as their
/// results arrive.
class SlideColumn : public QWidget
{
    Q_OBJECT
public:
    SlideColumn(const LectureDocument &document, const QString &workerProgram, SlidePreview::Renderer renderer);

    void setAnswerShown(bool shown);
    /// The selected slide with the results found so far. Nothing if the lecture has no slides.
    std::optional<SavedRun> computedSlide() const;
    QImage picture() const { return m_preview->fullPicture(); }

Q_SIGNALS:
    /// The user has turned to the answer.
    void answerPicked();
    void labWanted();

protected:
    bool event(QEvent *event) override;

private:
    void search();
    void showSlide();
    void retranslate();
    QString note() const;

    const LectureDocument &m_document;
    GuaranteeSource m_guarantees;
    CommitSource m_commits;
    SegmentedControl *m_side;
    SlidePreview *m_preview;
    QLabel *m_note;
    QToolButton *m_nextPage, *m_changeRun;
};

} // namespace retrylab
