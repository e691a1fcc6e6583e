#pragma once

#include "model/history/moment.h"

#include <QHash>
#include <QWidget>

#include <optional>

class QLabel;
class QToolButton;

namespace retrylab {

class ElidedLabel;
class FileOpTrack;

/// The file operations that SQLite performed within each step, recorded from runs with the current design, journal mode and
/// synchronous level. Collapsed at first. Every operation can be a kill point.
class FileOpStrip : public QWidget
{
    Q_OBJECT
public:
    explicit FileOpStrip(QWidget *parent = nullptr);

    /// Selects the operations to show, and the kill point.
    void setExperiment(const Experiment &experiment);
    /// Records the operations in `moment`, and marks the progress of its request.
    void setMoment(const Moment &moment, int activeWorker);
    bool isUnfolded() const;
    FileOpTrack &track() { return *m_track; }

Q_SIGNALS:
    /// The user picked a file operation as the kill point. Without `op`, the kill point is before the step.
    void killOpPicked(int step, std::optional<int> op);
    void unfolded(bool unfolded);

protected:
    void changeEvent(QEvent *event) override;

private:
    void retranslate();
    void showSentence();

    QToolButton *m_toggle;
    ElidedLabel *m_sentence;
    FileOpTrack *m_track;
    Experiment m_experiment;
    QHash<QString, QList<QList<FileOp>>> m_known; ///< By design, journal and synchronous.
};

} // namespace retrylab
