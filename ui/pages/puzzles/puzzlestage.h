#pragma once

#include "views/run/runviewer.h"

#include <QWidget>

class QBoxLayout;
class QLabel;
class QTabBar;

namespace retrylab {

class HeadlineBar;
class ScrollPane;
class StepGuide;

/// The white part of a puzzle: its introduction and limits, the headline and trace, and the tables. In a narrow window, the
/// tables are below the trace. If it is also low, they get a tab.
class PuzzleStage : public QWidget
{
    Q_OBJECT
public:
    PuzzleStage();

    HeadlineBar &headline() const { return *m_headline; }
    /// Uses the current language and palette. `intro` and `hints` are HTML.
    void setTexts(const QString &title, const QString &intro, const QString &hints, const QString &keys);
    /// Before the first move, the trace is nearly empty, so the texts above it get more room.
    void setLimits(const QStringList &limits, bool hasMoved);
    /// At its end, the diagram offers `choices`.
    void setRecording(const Recording &recording, const QList<Choice> &choices);
    void showTrace();
    void setTabOrderAfter(QWidget *previous);

Q_SIGNALS:
    void chosen(const retrylab::Choice &choice);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    enum Tab { Trace, Sql, Tables };
    void arrange();

    bool m_hasMoved = false;
    DiagramOffers m_offers;
    RunViewer m_viewer{"puzzleRewind", RunTables::Arrangement::Column};
    QLabel *m_title, *m_intro, *m_limits, *m_hints, *m_keys;
    ScrollPane *m_header;
    HeadlineBar *m_headline;
    QTabBar *m_tabs;
    StepGuide *m_guide;
    QWidget *m_tables;
    QBoxLayout *m_body;
};

} // namespace retrylab
