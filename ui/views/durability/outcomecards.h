#pragma once

#include "session/showncommit.h"
#include "widgets/accessibleitemlist.h"

#include <QWidget>

namespace retrylab {

/// The outcomes of a power cut during a commit, worst first, each with its explanation. It only reports what the user picks.
class OutcomeCards : public QWidget, public AccessibleItemList
{
    Q_OBJECT
public:
    OutcomeCards();

    void setCommit(const ShownCommit &shown);
    /// Where room is short, only the worst outcome is explained, and the others share one row below it.
    void setBrief(bool isBrief);
    QRectF cardRect(int outcome) const { return cardRects(width()).value(outcome); }

    int itemCount() const final;
    int currentItem() const override { return m_shown.outcome; }
    QString itemText(int outcome) const override;
    int heightForWidth(int width) const override;

Q_SIGNALS:
    /// With -1 when the chosen one is picked again.
    void picked(int outcome);

protected:
    void changeEvent(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    Verdict verdictOf(int outcome) const { return m_shown.analysis->cuts[m_shown.cut].outcomes[outcome].verdict; }
    QString explanationOf(int outcome) const;
    QString cardText(int outcome) const { return m_isBrief && outcome > 0 ? QString() : explanationOf(outcome); }
    QString title() const;
    qreal titleHeight(int width) const;
    QList<QRectF> cardRects(int width) const;
    void refresh();

    ShownCommit m_shown;
    bool m_isBrief = false;
};

} // namespace retrylab
