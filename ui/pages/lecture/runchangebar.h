#pragma once

#include "pages/lab/bars/labbar.h"

class QPushButton;

namespace retrylab {

class ElidedLabel;
class LabView;
class LectureDocument;

/// Stands above the Lab while the user changes the run of a slide there, and offers to replace that run.
class RunChangeBar : public LabBar
{
    Q_OBJECT
public:
    /// Adds itself to the Lab.
    RunChangeBar(LectureDocument &document, LabView &lab);

    /// Shows the selected slide's run in the Lab.
    void begin();

Q_SIGNALS:
    /// The user has replaced the run, or cancelled. The Lab has their own settings again.
    void finished(bool isReplaced);

protected:
    void changeEvent(QEvent *event) override;

private:
    void finish(bool isReplaced);
    void refresh();

    LectureDocument &m_document;
    LabView &m_lab;
    ElidedLabel *m_text;
    QPushButton *m_replace, *m_cancel;
    int m_row = -1;
    QList<Event> m_events; ///< Of the slide's run, which tell whether the slide is still in that row.
};

} // namespace retrylab
