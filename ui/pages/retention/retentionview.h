#pragma once

#include "model/experiment/retention.h"
#include "session/labsession.h"
#include "session/pageview.h"
#include "views/run/runviewer.h"

#include <QMap>

class QLabel;
class QLineEdit;
class QPushButton;

namespace retrylab {

class HeadlineBar;
class PlainCombo;
class RetentionBand;
class SettingsRow;
class WhyPanel;

/// How long records are kept against how long clients may retry: a retry is dragged to any time and really run, on the
/// lab's clock.
class RetentionView : public PageView
{
    Q_OBJECT
public:
    explicit RetentionView(const QString &workerProgram, QWidget *parent = nullptr);

    void start() override;
    StartAction startAction() const override;
    QWidget *choices() const override;
    void step(int by) override;
    void showExample() override { start(); }
    FigureContent figureContent() const override;
    QList<std::pair<QString, Sheet>> sheets() const override;

protected:
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    QLineEdit *addPeriod(const char *name, qint64 seconds);
    void readFields();
    void take(const Recording &recording, const Outcome &outcome);
    Experiment experiment() const;
    void retranslate();
    void explainExperiment();
    void describeResult();

    LabSession m_session; ///< Of its own, so that the lab's run goes on.
    SettingsRow *m_row;
    QLineEdit *m_keep, *m_window, *m_at;
    PlainCombo *m_policy;
    QPushButton *m_replay;
    QLabel *m_problem;
    RetentionBand *m_band;
    HeadlineBar *m_headline;
    RunViewer m_viewer{"retentionRewind"};
    WhyPanel *m_why;
    Retention m_retention;
    qint64 m_retryAt = 3 * 3600;
    std::optional<Recording> m_recording; ///< Of the last run.
    QMap<qint64, Outcome> m_outcomes;     ///< With these periods, by when the client asked again.
    bool m_runsAgain = false; ///< Asked for while one was running.
    int m_set = -1;
    bool m_filling = false;
    std::pair<qint64, std::optional<Judgement>> m_lastAllowed; ///< The time and result of a retry at the end of the retry window.
};

} // namespace retrylab
