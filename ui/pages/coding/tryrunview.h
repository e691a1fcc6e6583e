#pragma once

#include "handlers/interactive/interactiverun.h"
#include "views/run/runviewer.h"

#include <QWidget>

#include <memory>

class QLabel;
class QPlainTextEdit;

namespace retrylab {

/// The diagram, the tables and the printed output of Try it, or instructions before the first request.
class TryRunView : public QWidget
{
    Q_OBJECT

public:
    TryRunView();

    /// Moves to the latest event.
    void showRun(const InteractiveRun &run);
    /// The description of the event at the slider. Null if that is the latest.
    QString rewoundEvent() const;
    /// Null unless the slider is at an earlier event of an attempt that ran this code.
    const Playback::Event *rewoundEventOf(const QString &code) const;
    void focusSlider() { m_viewer.slider()->setFocus(); }

Q_SIGNALS:
    void positionChanged();

protected:
    bool event(QEvent *event) override;

private:
    static QStringList instructionsFor(const Assignment &assignment);
    void fitDiagram();
    void showOutput(const InteractiveRun &run);

    RunViewer m_viewer{"tryPosition"};
    QLabel *m_instructions;
    QPlainTextEdit *m_output;
    std::shared_ptr<const Playback> m_playback;
    QStringList m_codes; ///< By attempt.
};

} // namespace retrylab
