#include "pages/crash/outsidepanel.h"

#include "model/history/reconciliation.h"
#include "views/tables/tablepanel.h"
#include "widgets/card.h"
#include "widgets/theme.h"

#include <QEvent>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace retrylab {

OutsidePanel::OutsidePanel(QWidget *parent) : QWidget(parent), m_layout(new QVBoxLayout(this))
{
    m_layout->setContentsMargins(0, 0, 0, 0);
    m_layout->setSpacing(kPageSpacing);
    hide();
}

/// Called on first use. Most designs call no external service, and the tables would add 5% to the start-up time.
void OutsidePanel::makeTables()
{
    m_outbox = new TablePanel(RowsModel::Table::Outbox);
    m_mails = new TablePanel(RowsModel::Table::Mails);
    m_charges = new TablePanel(RowsModel::Table::Charges);
    m_numbers = new TablePanel(RowsModel::Table::Numbers);
    m_differences = new QLabel;
    m_reconcile = new QPushButton;
    m_reconcile->setObjectName(QStringLiteral("reconcile"));
    m_differences->setTextFormat(Qt::PlainText);
    m_differences->setWordWrap(true);
    connect(m_reconcile, &QPushButton::clicked, this, &OutsidePanel::reconcileRequested);
    m_caption = new QLabel;
    m_caption->setObjectName(QStringLiteral("outsideCaption"));
    auto *services = new Card({m_caption});
    for (TablePanel *table : {m_mails, m_charges, m_numbers})
        services->contents().addWidget(table, 1);
    auto *reconciliation = new QHBoxLayout;
    reconciliation->addWidget(m_differences, 1);
    reconciliation->addWidget(m_reconcile);
    services->contents().addLayout(reconciliation);
    m_layout->addWidget(m_outbox, 4);
    m_layout->addWidget(services, 5);
    retranslate();
}

void OutsidePanel::show(const Moment &moment)
{
    const bool isReached = moment.reachesOutside();
    setVisible(isReached);
    if (!isReached)
        return;
    if (!m_reconcile)
        makeTables();
    m_outbox->setVisible(moment.hasOutbox());
    m_mails->setVisible(moment.wantsMail());
    m_charges->setVisible(moment.wantsCharge());
    m_numbers->setVisible(moment.usesCache());
    for (TablePanel *table : {m_outbox, m_mails, m_charges, m_numbers}) {
        if (!table->isHidden())
            table->show(moment);
    }
    m_differences->setVisible(moment.wantsCharge());
    m_reconcile->setVisible(moment.wantsCharge());
    if (!moment.wantsCharge())
        return;
    // The two lists may differ while a request is in progress.
    const QList<Difference> differences = moment.hasEnded() ? reconciliationOf(moment) : QList<Difference>();
    m_count = int(differences.size());
    const auto &records = moment.records();
    const bool isRunning = !moment.hasEnded() && !(records.isEmpty() && moment.charges().isEmpty());
    m_isOpen = isRunning ||
               std::any_of(records.begin(), records.end(), [](const Moment::Record &one) { return !one.row.result; });
    QStringList lines;
    for (const Difference &difference : differences)
        lines << describe(difference);
    m_differences->setToolTip(lines.join(u'\n'));
    retranslate();
}

QList<TablePanel *> OutsidePanel::shownTables() const
{
    QList<TablePanel *> tables{m_outbox, m_mails, m_charges, m_numbers};
    tables.removeIf([this](const TablePanel *table) { return isHidden() || table->isHidden(); });
    return tables;
}

int OutsidePanel::extraHeight() const
{
    if (isHidden())
        return 0;
    return m_caption->sizeHint().height() + 2 * kPageSpacing + (m_reconcile->isHidden() ? 0 : m_reconcile->sizeHint().height());
}

void OutsidePanel::setReconcilable(bool can)
{
    m_can = can;
    if (m_reconcile)
        m_reconcile->setEnabled(m_can && m_count > 0);
}

void OutsidePanel::changeEvent(QEvent *event)
{
    if (m_reconcile && (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange))
        retranslate();
    QWidget::changeEvent(event);
}

void OutsidePanel::retranslate()
{
    m_caption->setText(tr("Outside the transaction"));
    m_caption->setToolTip(tr("These rows belong to external services. Neither a rollback nor a power cut undoes them."));
    m_differences->setText(m_count > 0 ? tr("mismatches: %1").arg(m_count)
                           : m_isOpen  ? tr("cannot compare yet: a request is in progress")
                                       : tr("charges and records match"));
    QPalette ink = palette();
    ink.setColor(QPalette::WindowText, m_count == 0 ? colorsOf(ink).dim : colorsOf(ink).bad);
    m_differences->setPalette(ink);
    m_reconcile->setText(tr("Reconcile"));
    m_reconcile->setToolTip(
        tr("Compare the payment service’s charges with the records, refund unrecorded or duplicate charges, and create missing "
           "ones. Reconciliation is idempotent: repeating it changes nothing."));
    setReconcilable(m_can);
}

} // namespace retrylab
