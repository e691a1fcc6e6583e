#pragma once

#include "narration/tracealignment.h"
#include "run/exportable.h"
#include "runfile/runfile.h"

#include <QWidget>

class QHBoxLayout;
class QPushButton;
class QShortcut;

namespace retrylab {

class FittedLabel;
class HeadlineBar;
class RewindBar;
class TablePanel;
class TimelineView;

/// Two runs on one clock, one above the other: what each says and has at the moment that the slider chooses, and where they part.
/// Of what comes later nothing is shown.
class SideBySide : public QWidget, public Exportable
{
    Q_OBJECT
public:
    explicit SideBySide(QWidget *parent = nullptr);

    /// At their end; before an audience at their beginning.
    void setRuns(const SavedRun &a, const SavedRun &b);
    void setPresenting(bool presenting);
    /// One moment on, or with -1 one back, as far as there are any.
    void step(int by);

    FigureContent figureContent() const override;
    QList<std::pair<QString, Sheet>> sheets() const override;

Q_SIGNALS:
    void closed();

protected:
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    class Strip;
    struct Side
    {
        Timeline shown; ///< As it was at the moment that is looked at.
        QString words;  ///< For the class.
        FittedLabel *name = nullptr;
        HeadlineBar *headline = nullptr;
        TimelineView *timeline = nullptr;
        QHBoxLayout *tableRow = nullptr;
        QList<TablePanel *> tables;
    };
    QWidget *makeHead(Side &side);
    void makeTimeline(Side &side);
    void makeTables(Side &side);
    void showMoment(int columns);
    void showSide(Side &side);
    void retranslate();
    void fit();
    QString wordsAt(int column) const;

    TraceAlignment m_clock;
    int m_columns = 0; ///< So many are over.
    std::array<Side, 2> m_sides;
    Strip *m_strip;
    RewindBar *m_rewind;
    QPushButton *m_back;
    QWidget *m_tables;
    QShortcut *m_escape;
    bool m_presenting = false;
};

} // namespace retrylab
