#pragma once

#include "pages/durability/levelssession.h"
#include "session/showncommit.h"

#include <QWidget>

class QLabel;
class QToolButton;

namespace retrylab {

class CommitSource;
class SettingsGrid;

/// The right column of the Durability page: the worst outcome of every setting, and on request the time that its commits take.
class SafetyColumn : public QWidget
{
    Q_OBJECT
public:
    /// The source must outlive it.
    explicit SafetyColumn(const CommitSource &source);

    /// Also shows TRUNCATE and PERSIST if it is one of them.
    void setChosen(const FileSettings &settings);
    bool showsAllModes() const;
    /// Those of the visible cells.
    QList<SettingResult> results() const;
    const QList<LevelCell> &measuredCells() const { return m_measured; }

Q_SIGNALS:
    void settingsPicked(const retrylab::FileSettings &settings);
    void modesToggled();
    void modelRequested();
    void failed(const retrylab::Error &error);

protected:
    void changeEvent(QEvent *event) override;

private:
    QList<SettingResult> resultsOf(const QList<Journal> &journals) const;
    QString conclusion() const;
    QString timingNote() const;
    void toggleMeasuring();
    void refresh();

    const CommitSource &m_source;
    QLabel *m_title, *m_subtitle, *m_conclusion, *m_hint, *m_timing;
    SettingsGrid *m_grid, *m_otherGrid;
    QToolButton *m_measure, *m_otherModes, *m_model;
    FileSettings m_chosen;
    QList<LevelCell> m_measured;
    QString m_fileSystem;
    LevelsSession m_session; ///< Last, so that it ends before what its signals change.
};

} // namespace retrylab
