#pragma once

#include "export/runfile/runfile.h"
#include "model/history/timeline.h"
#include "trace/runalignment.h"
#include "session/exportable.h"
#include "views/run/runviewer.h"

#include <QWidget>

class QBoxLayout;
class QPushButton;
class QShortcut;

namespace retrylab {

class FittedLabel;
class HeadlineBar;

/// Two aligned runs, each under its own heading. They step together, and their first difference is marked. In a narrow window,
/// they are one above the other.
class SideBySide : public QWidget, public Exportable
{
    Q_OBJECT
public:
    explicit SideBySide(QWidget *parent = nullptr);

    /// Shows their end, or their start in a presentation. A step of a lecture always shows their end.
    void setRuns(const SavedRun &a, const SavedRun &b, bool isStep = false);
    bool isStep() const { return m_isStep; }
    void setPresenting(bool presenting);
    /// Beside the slider.
    QBoxLayout &runControlsPlace() const { return *m_runControlsPlace; }
    /// Moves one column forward (1) or back (-1), stopping at either end.
    void step(int by);

    FigureContent figureContent() const override;
    QList<std::pair<QString, Sheet>> sheets() const override;

Q_SIGNALS:
    void closed();

protected:
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    struct Side
    {
        QString words; ///< The caption.
        FittedLabel *name = nullptr;
        HeadlineBar *headline = nullptr;
        RunViewer viewer{nullptr, RunTables::Arrangement::Paired};
    };
    QBoxLayout *makeColumn(int run);
    void showMoment(int columns);
    void pickPosition(int run, qsizetype position);
    void retranslate();
    void fit();
    QString describeColumn(int column) const;

    RunAlignment m_alignment;
    int m_columns = 0; ///< The number of columns shown.
    std::array<Side, 2> m_sides;
    QBoxLayout *m_runs, *m_runControlsPlace;
    FittedLabel *m_difference;
    RunSlider *m_rewind;
    QPushButton *m_back;
    QShortcut *m_escape;
    bool m_presenting = false;
    bool m_isStep = false;
};

} // namespace retrylab
