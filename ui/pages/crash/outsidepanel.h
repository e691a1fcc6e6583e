#pragma once

#include "model/history/moment.h"

#include <QWidget>

class QBoxLayout;
class QLabel;
class QPushButton;

namespace retrylab {

class TablePanel;

/// What lies beyond the COMMIT of jobs and requests: the outbox, and the services' own tables. Shows those that the
/// experiment's designs reach, and nothing with the others.
class OutsidePanel : public QWidget
{
    Q_OBJECT
public:
    explicit OutsidePanel(QWidget *parent = nullptr);

    using QWidget::show;
    void show(const Moment &moment);
    /// Only a settled run can be reconciled.
    void setReconcilable(bool can);
    QList<TablePanel *> shownTables() const;
    /// The height of everything but the tables.
    int extraHeight() const;
    /// Otherwise a scroll area would scroll before it shrinks the tables.
    bool hasHeightForWidth() const override { return false; }

Q_SIGNALS:
    /// The payment service's list and the records are to be compared, and what differs is to be mended.
    void reconcileRequested();

protected:
    void changeEvent(QEvent *event) override;

private:
    void makeTables();
    void retranslate();

    QBoxLayout *m_layout;
    TablePanel *m_outbox = nullptr, *m_mails = nullptr, *m_charges = nullptr, *m_numbers = nullptr;
    QLabel *m_differences = nullptr, *m_caption = nullptr;
    QPushButton *m_reconcile = nullptr;
    int m_count = 0; ///< Differences at the moment that is shown.
    bool m_isOpen = false; ///< A request was in progress then.
    bool m_can = false;
};

} // namespace retrylab
