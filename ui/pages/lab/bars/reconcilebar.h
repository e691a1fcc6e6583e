#pragma once

#include <QWidget>

class QLabel;
class QPushButton;

namespace retrylab {

class Moment;

/// Compares the payment service's charges with the records, and offers to reconcile them.
class ReconcileBar : public QWidget
{
    Q_OBJECT
public:
    ReconcileBar();

    /// Uses the current language. It is hidden if the design makes no charges.
    void showMoment(const Moment &moment, bool canReconcile);
    /// Puts the button below the text, and makes the size independent of that text.
    void setNarrow(bool narrow);
    /// A blank bar keeps its room, so that the tables above stay in place.
    void setBlank(bool blank);
    /// Otherwise a scroll area would scroll before it shrinks the tables.
    bool hasHeightForWidth() const override { return false; }

Q_SIGNALS:
    void reconcileRequested();

protected:
    void changeEvent(QEvent *event) override;

private:
    void updateColor();

    QLabel *m_differences;
    QPushButton *m_reconcile;
};

} // namespace retrylab
