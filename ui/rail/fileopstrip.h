#pragma once

#include "history/moment.h"

#include <QHash>
#include <QWidget>

#include <optional>

class QLabel;
class QToolButton;

namespace retrylab {

class ElidedLabel;
class FileOpTrack;

/// What the rail's steps are from inside: the file operations that SQLite really performed, recorded from the runs of
/// the present design with the present journal and synchronous. Folded away at first. Any operation is a kill point.
class FileOpStrip : public QWidget
{
    Q_OBJECT
public:
    explicit FileOpStrip(QWidget *parent = nullptr);

    /// Whose operations to show, and where the kill point is.
    void setExperiment(const Experiment &experiment);
    /// Learns the operations that the moment knows, and shows how far its request has come.
    void setMoment(const Moment &moment, int activeWorker);
    bool isUnfolded() const;
    FileOpTrack &track() { return *m_track; }

Q_SIGNALS:
    /// An operation of a step; none takes the kill point back to the place before the step.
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
