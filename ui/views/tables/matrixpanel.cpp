#include "views/tables/matrixpanel.h"

#include "model/state/requestledger.h"
#include "widgets/theme.h"
#include "widgets/verdictpainting.h"

#include <QEvent>
#include <QHeaderView>
#include <QLabel>
#include <QMenu>
#include <QPainter>
#include <QProgressBar>
#include <QScrollBar>
#include <QTabBar>
#include <QTableWidget>
#include <QVBoxLayout>

#include <utility>

namespace retrylab {

namespace {

/// What the verdict is about, if the tables of the lab file do not tell it.
QString outsideWords(Verdict verdict, const Counts &counts, const Outcome::Outside &outside)
{
    const auto tells = [&](const std::optional<qint64> &done) {
        return done && isBad(verdict) && (verdict == Verdict::Duplicate ? *done > 1 : *done != counts.jobs);
    };
    return tells(outside.mails)   ? MatrixPanel::tr("emails: %1").arg(*outside.mails)
        : tells(outside.charges) ? MatrixPanel::tr("charges: %1").arg(*outside.charges)
                                 : QString();
}

/// The verdicts that a kill can lead to.
QList<Verdict> predictableVerdicts(const Experiment &experiment)
{
    QList<Verdict> verdicts(kAllVerdicts.begin(), kAllVerdicts.end());
    verdicts.removeOne(Verdict::Corrupt);
    verdicts.removeOne(Verdict::ReusedId);
    if (RequestLedger(experiment).evidence({}).expectsRecord && !experiment.keepSeconds)
        verdicts.removeOne(Verdict::OnceNoRecord);
    return verdicts;
}

} // namespace

void MatrixPanel::setVisible(bool visible)
{
    if (visible)
        make();
    const bool opens = visible && QWidget::isHidden();
    QWidget::setVisible(visible);
    if (opens)
        Q_EMIT opened();
}

void MatrixPanel::make()
{
    if (m_table)
        return;
    m_tabs = new QTabBar;
    m_table = new QTableWidget;
    m_predictions = new QLabel;
    m_progress = new QProgressBar;

    m_tabs->addTab(QString());
    m_tabs->addTab(QString());
    m_tabs->setExpanding(false);
    m_tabs->setDrawBase(false);
    m_tabs->setUsesScrollButtons(false);
    m_tabs->setElideMode(Qt::ElideNone);
    m_tabs->setCurrentIndex(m_set);
    connect(m_tabs, &QTabBar::currentChanged, this, [this](int set) {
        m_set = set;
        Q_EMIT setChanged(set);
    });

    m_table->setObjectName(QStringLiteral("matrix"));
    m_table->setColumnCount(3);
    m_table->setIconSize({8, 10});
    m_table->verticalHeader()->hide();
    m_table->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_table->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setTabKeyNavigation(false);
    m_table->horizontalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    m_table->horizontalHeader()->setSectionResizeMode(0, QHeaderView::Stretch);
    m_table->horizontalHeader()->setMinimumSectionSize(40);
    m_table->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_table->horizontalHeader()->setHighlightSections(false);
    m_table->horizontalHeader()->setSectionsClickable(false);
    connect(m_table, &QTableWidget::cellClicked, this, [this](int row, int column) {
        Q_EMIT rowPicked(row);
        if (column > 0 && isHidden(row) && !m_covered)
            predict(row);
    });
    connect(m_table, &QTableWidget::cellActivated, this, [this](int row) {
        if (isHidden(row) && !m_covered)
            predict(row);
        else if (m_outcomes.contains(row))
            Q_EMIT caseActivated(row);
    });

    m_progress->setTextVisible(false);
    m_progress->setFixedHeight(4);
    QSizePolicy keepsItsPlace = m_progress->sizePolicy();
    keepsItsPlace.setRetainSizeWhenHidden(true);
    m_progress->setSizePolicy(keepsItsPlace);

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(2);
    layout->addWidget(m_tabs);
    layout->addWidget(m_table, 1);
    layout->addWidget(m_predictions);
    layout->addWidget(m_progress);
    m_table->setRowCount(int(m_cases.size()));
    tellProgress();
    retranslate();
}

void MatrixPanel::setCases(const QList<Case> &cases)
{
    m_cases = cases;
    m_outcomes.clear();
    m_predicted.clear();
    if (!m_table)
        return;
    m_table->setRowCount(int(cases.size()));
    m_table->clearSelection();
    retranslate();
}

void MatrixPanel::setOutcome(int index, const Outcome &outcome)
{
    m_outcomes[index] = outcome;
    if (!m_table)
        return;
    fillRow(index);
    tellPredictions();
    tellProgress();
    scrollToFailure();
}

/// A table that is too long for its place must not show only safe rows.
void MatrixPanel::scrollToFailure()
{
    for (int row = 0; row < m_cases.size() && !m_hides; ++row) {
        if (const auto verdict = m_outcomes.value(row).verdict; verdict && isBad(*verdict) && !isHidden(row))
            return m_table->scrollToItem(m_table->item(row, 0));
    }
}

void MatrixPanel::setCurrent(int index)
{
    const int before = std::exchange(m_current, index);
    if (!m_table)
        return;
    for (int row : {before, index}) {
        if (row >= 0 && row < m_cases.size())
            fillRow(row);
    }
    if (index >= 0 && index < m_table->rowCount() && index != before)
        m_table->scrollToItem(m_table->item(index, 0));
}

void MatrixPanel::setRunning(bool running)
{
    m_running = running;
    if (!m_table)
        return;
    tellProgress();
    retranslate();
}

void MatrixPanel::tellProgress()
{
    m_progress->setRange(0, int(m_cases.size()));
    m_progress->setValue(int(m_outcomes.size()));
    m_progress->setVisible(m_running);
}

void MatrixPanel::setWide(bool wide)
{
    m_wide = wide;
    retranslate();
}

void MatrixPanel::setHidesOutcomes(bool hides)
{
    m_hides = hides;
    retranslate();
}

void MatrixPanel::setCovered(bool covered)
{
    if (std::exchange(m_covered, covered) == covered || !m_table)
        return;
    for (int row = 0; row < m_cases.size(); ++row)
        fillRow(row);
}

bool MatrixPanel::isWrong(int row) const
{
    const auto verdict = m_outcomes.value(row).verdict;
    return m_hides && verdict && m_predicted.value(row, *verdict) != *verdict;
}

QString MatrixPanel::rowLabel(int row) const
{
    return isWrong(row) ? m_cases[row].label() + QStringLiteral(" ✗") : m_cases[row].label();
}

void MatrixPanel::predict(int row)
{
    auto *menu = new QMenu(this);
    menu->setObjectName(QStringLiteral("predict"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addAction(tr("Outcome after the retry:"))->setEnabled(false);
    for (const Verdict verdict : predictableVerdicts(m_cases[row].experiment)) {
        menu->addAction(verdictLabel(verdict), this, [this, row, verdict] {
            m_predicted[row] = verdict;
            fillRow(row);
            tellPredictions();
            Q_EMIT predicted();
        });
    }
    menu->popup(m_table->viewport()->mapToGlobal(m_table->visualRect(m_table->model()->index(row, 1)).bottomLeft()));
}

void MatrixPanel::tellPredictions()
{
    int known = 0, right = 0;
    for (int row : m_predicted.keys()) {
        known += m_outcomes.value(row).verdict.has_value();
        right += m_outcomes.value(row).verdict.has_value() && !isWrong(row);
    }
    const bool cutsPower = !m_cases.isEmpty() && m_cases.constFirst().experiment.fault.cutsPower();
    m_predictions->setText(!m_hides ? (cutsPower ? tr("Worst simulated case: jobs · records") : tr("Counts: jobs · records"))
                           : known == 0 ? tr("Click a “?” to predict.") : tr("Correct predictions: %1 of %2").arg(right).arg(known));
}

/// The counts' columns are as wide as their widest possible content, and all rows as high as the highest label, so that
/// nothing moves when outcomes come in.
void MatrixPanel::fitCells()
{
    QFont bold = m_table->font(); // As the present row is.
    bold.setBold(true);
    const QFontMetrics metrics(bold);
    int height = metrics.size(0, QStringLiteral("0\n") + verdictWord(Verdict::Once)).height(); // Letters may be taller than the font.
    for (int column : {1, 2}) {
        QStringList samples = m_table->horizontalHeaderItem(column)->text().split(u'\n');
        samples << QStringLiteral("2 · 1  ×2");
        samples << verdictWord(Verdict::Corrupt);
        for (const Verdict verdict : predictableVerdicts(m_cases.value(0).experiment))
            samples << verdictWord(verdict);
        if (!m_cases.isEmpty() && m_cases.constFirst().experiment.design.sendsMail())
            samples << tr("emails: %1").arg(2);
        if (!m_cases.isEmpty() && m_cases.constFirst().experiment.design.charges())
            samples << tr("charges: %1").arg(2);
        int width = 0;
        for (const QString &sample : samples)
            width = std::max(width, metrics.horizontalAdvance(sample));
        m_table->setColumnWidth(column, width + 10);
    }
    const int gutter = m_table->iconSize().width() + 13;
    const int first = m_table->viewport()->width() - m_table->columnWidth(1) - m_table->columnWidth(2);
    const QRect room(0, 0, std::max(20, first - gutter), 9999);
    int word = 0;
    for (int row = 0; row < m_cases.size(); ++row) {
        const QString label = m_hides ? m_cases[row].label() + QStringLiteral(" ✗") : m_cases[row].label(); // Room for it, right or wrong.
        height = std::max(height, metrics.boundingRect(room, Qt::TextWordWrap, label).height());
        for (const QString &part : label.split(u' '))
            word = std::max(word, metrics.horizontalAdvance(part));
    }
    // Lines of Korean letters bring air of their own.
    m_table->verticalHeader()->setDefaultSectionSize(std::max(height + 3, 2 * metrics.height() + 8));
    m_table->setMinimumWidth(word + gutter + m_table->columnWidth(1) + m_table->columnWidth(2)
                             + m_table->verticalScrollBar()->sizeHint().width() + 2 * m_table->frameWidth());
}

void MatrixPanel::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    if (!m_table)
        return;
    layout()->activate(); // The table has its new width, too.
    fitCells();
    scrollToFailure();
}

/// The sign of the present row has a gutter of its own, so that labels neither shift nor wrap anew.
void MatrixPanel::drawMarkers()
{
    const qreal ratio = devicePixelRatioF();
    QPixmap map(QSize(8, 10) * ratio);
    map.setDevicePixelRatio(ratio);
    map.fill(Qt::transparent);
    m_noMarker = QIcon(map);
    QPainter painter(&map);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(colorsOf(palette()).transaction);
    painter.drawPolygon(QPolygonF{{1, 0.5}, {7, 5}, {1, 9.5}});
    painter.end();
    m_marker = QIcon(map);
}

void MatrixPanel::fillRow(int row)
{
    const Colors &c = colorsOf(palette());
    const auto put = [&](int column, const QString &text, const QString &tip) {
        QTableWidgetItem *item = m_table->item(row, column);
        if (!item) {
            item = new QTableWidgetItem;
            m_table->setItem(row, column, item);
        }
        item->setText(text);
        item->setToolTip(tip);
        item->setData(Qt::AccessibleTextRole, column == 0 ? text : tip);
        QFont font = m_table->font();
        font.setBold(row == m_current);
        item->setFont(font);
        item->setForeground(c.text);
        item->setBackground(row == m_current ? QBrush(c.transactionFill) : QBrush(c.base));
        item->setTextAlignment(column == 0 ? Qt::AlignLeft | Qt::AlignVCenter : Qt::Alignment(Qt::AlignCenter));
        return item;
    };
    const QString label = rowLabel(row);
    put(0, label, tr("Click to select this kill point. Double-click to view its run."))
        ->setIcon(row == m_current ? m_marker : m_noMarker);
    const Outcome outcome = m_outcomes.value(row);
    const auto cell = [&](int column, const std::optional<Counts> &counts, const std::optional<Judgement> &verdict,
                          const Outcome::Outside &outside) {
        if (isHidden(row)) {
            put(column, QStringLiteral("?"), tr("Click and make a prediction to reveal the outcome"))->setForeground(c.dim);
            return;
        }
        if (verdict == Verdict::Corrupt && !counts) { // Its rows cannot be counted.
            const auto [ink, paper] = verdictColors(*verdict, c);
            QTableWidgetItem *item = put(column, verdictLabel(*verdict), verdictWord(*verdict));
            item->setForeground(ink);
            item->setBackground(paper);
            return;
        }
        if (!counts || !verdict) {
            const QString state = m_outcomes.contains(row) ? tr("no crash") : m_running ? tr("running…") : tr("Not run yet");
            put(column, state, state)->setForeground(c.dim);
            return;
        }
        const auto [ink, paper] = verdictColors(*verdict, c);
        const QString beyond = outsideWords(verdict->verdict, *counts, outside);
        const QString both = beyond.isEmpty() ? verdictWord(*verdict) : verdictWord(*verdict) + QStringLiteral(", ") + beyond;
        QTableWidgetItem *item
            = put(column, QStringLiteral("%1 · %2  %3%4%5").arg(counts->jobs).arg(counts->records)
                              .arg(verdictSign(*verdict), QString(m_wide ? u' ' : u'\n'), m_wide || beyond.isEmpty() ? both : beyond),
                  tr("jobs %1, records %2: %3").arg(counts->jobs).arg(counts->records).arg(both)
                      + (isWrong(row) && column == 2 ? u'\n' + tr("predicted: %1").arg(verdictWord(m_predicted[row])) : QString()));
        item->setForeground(ink);
        item->setBackground(paper);
    };
    cell(1, outcome.afterKill, outcome.judgementAfterKill(), outcome.outsideAfterKill);
    cell(2, outcome.atEnd(), outcome.judgement(), outcome.outside);
}

void MatrixPanel::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange
        || event->type() == QEvent::FontChange)
        retranslate();
    QWidget::changeEvent(event);
}

void MatrixPanel::retranslate()
{
    if (!m_table)
        return;
    m_tabs->setAccessibleName(tr("Cases to show"));
    m_tabs->setTabText(0, tr("This design"));
    m_tabs->setTabToolTip(0, tr("Every kill point of the design"));
    m_tabs->setTabText(1, tr("The three basic cases"));
    m_tabs->setTabToolTip(1, tr("A crash before COMMIT, after COMMIT, and after committing only the effect"));
    const bool cutsPower = !m_cases.isEmpty() && m_cases.constFirst().experiment.fault.cutsPower();
    QStringList titles{cutsPower ? tr("power cut") : tr("killed"), cutsPower ? tr("after the\nrestart") : tr("just after\nthe kill"),
                       cutsPower ? tr("at the\nend") : tr("after\nthe retry")};
    if (m_wide)
        titles.replaceInStrings(QStringLiteral("\n"), QStringLiteral(" "));
    m_table->setHorizontalHeaderLabels(titles);
    m_table->horizontalHeaderItem(0)->setToolTip(cutsPower ? tr("Where the power is cut") : tr("Where the worker is killed"));
    m_table->horizontalHeaderItem(1)->setToolTip(tr("jobs · records before the retry"));
    m_table->horizontalHeaderItem(2)->setToolTip(tr("jobs · records after the retry, if there is one"));
    drawMarkers();
    m_table->setAccessibleName(tr("Outcomes: jobs and records at each kill point"));
    m_table->setProperty("copyNote", m_table->accessibleName());
    m_table->setWhatsThis(tr("The state after a crash at each point, and after the retry. Press Enter to view the run for the "
                             "selected row."));
    fitCells();
    for (int i = 0; i < m_cases.size(); ++i)
        fillRow(i);
    tellPredictions();
}

} // namespace retrylab
