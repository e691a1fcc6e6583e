#include "pages/designs/designtable.h"

#include "export/sheet/guaranteesheet.h"
#include "guarantees/guaranteetext.h"
#include "guarantees/usecases.h"
#include "pages/designs/designshelf.h"
#include "views/explanation/headlinebar.h"
#include "views/guarantees/guaranteepanel.h"
#include "views/guarantees/guaranteeview.h"
#include "widgets/card.h"
#include "widgets/plaincombo.h"
#include "widgets/screenreader.h"
#include "widgets/taborder.h"
#include "widgets/textwidgets.h"

#include <QLabel>
#include <QScopedValueRollback>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {
constexpr int kChapterEntry = 0, kAllEntry = 1, kFirstUseCaseEntry = 2;
}

DesignTable::DesignTable(DesignShelf &shelf, const QString &workerProgram)
    : m_shelf(shelf), m_headline(new HeadlineBar), m_panel(new GuaranteePanel(workerProgram, GuaranteePanel::Fit::Scroll)),
      m_withoutKey(workerProgram), m_showTitle(new QLabel), m_detail(new QLabel), m_status(new NoteLabel), m_show(new PlainCombo),
      m_level(new PlainCombo), m_journal(new PlainCombo)
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    m_headline->setInColumn(true);
    m_headline->setReservesRoom(false);
    m_detail->setObjectName(u"guaranteeDetail"_s);
    m_detail->setTextFormat(Qt::PlainText);
    m_detail->setWordWrap(true);
    m_detail->setAlignment(Qt::AlignTop);
    m_detail->setMinimumHeight(2 * fontMetrics().height());
    QVBoxLayout *column = makePageLayout(*this);
    column->addWidget(m_headline);
    column->addLayout(makeSwitches());
    column->addWidget(m_panel, 1);
    auto *footer = new QHBoxLayout;
    footer->addWidget(m_detail, 1);
    footer->addWidget(m_status, 0, Qt::AlignTop);
    column->addLayout(footer);
    tabThrough(*column);

    GuaranteeView &view = m_panel->view();
    view.allowCompact();
    connect(&view, &GuaranteeView::counterexampleChosen, this, &DesignTable::counterexampleChosen);
    connect(view.selectionModel(), &QItemSelectionModel::currentChanged, this, &DesignTable::takeSelection);
    connect(&m_panel->source(), &GuaranteeSource::changed, this, &DesignTable::showState);
    connect(&m_withoutKey, &GuaranteeSource::changed, this, &DesignTable::showKeyNote);
    connect(&shelf, &DesignShelf::changed, this, &DesignTable::requestTable);
    retranslate();
}

QLayout *DesignTable::makeSwitches()
{
    m_show->setObjectName(u"shownDesigns"_s);
    m_show->addItems(QStringList(kFirstUseCaseEntry + useCases().size()));
    m_level->setObjectName(u"tableLevel"_s);
    for (const Synchronous level : allSynchronous())
        m_level->addItem(synchronousWord(level), int(level));
    m_journal->setObjectName(u"tableJournal"_s);
    for (const Journal journal : allJournals())
        m_journal->addItem(journalWord(journal), int(journal));
    auto *row = new QHBoxLayout;
    const std::array fields{std::pair(m_showTitle, m_show), std::pair(new QLabel(u"journal_mode"_s), m_journal),
                            std::pair(new QLabel(u"synchronous"_s), m_level)};
    for (const auto &[title, combo] : fields) {
        title->setBuddy(combo);
        combo->setAccessibleName(title->text());
        combo->showWhole(combo == m_show ? kFirstUseCaseEntry : combo->count());
        row->addWidget(title);
        row->addWidget(combo, combo == m_show ? 1 : 0);
        connect(combo, &QComboBox::activated, this, combo == m_show ? &DesignTable::chooseList : &DesignTable::requestTable);
    }
    return row;
}

void DesignTable::setSettings(const GuaranteeSettings &settings)
{
    m_level->setCurrentIndex(m_level->findData(int(settings.synchronous)));
    m_journal->setCurrentIndex(m_journal->findData(int(settings.journal)));
    m_receiverDeduplicates = settings.receiverDeduplicates;
    requestTable();
}

GuaranteeSettings DesignTable::selectedSettings() const
{
    return {Journal(m_journal->currentData().toInt()), Synchronous(m_level->currentData().toInt()), m_receiverDeduplicates};
}

void DesignTable::showAdvice()
{
    m_show->setCurrentIndex(kFirstUseCaseEntry);
    chooseList();
}

QList<Design> DesignTable::listedDesigns() const
{
    const int entry = m_show->currentIndex();
    if (entry >= kFirstUseCaseEntry)
        return useCases().at(entry - kFirstUseCaseEntry).designs;
    return entry == kAllEntry ? builtInDesigns() : chapterDesigns();
}

void DesignTable::chooseList()
{
    m_visitors.clear();
    if (m_show->currentIndex() >= kFirstUseCaseEntry)
        m_shelf.choose(listedDesigns().constFirst());
    requestTable();
    showHeadline();
}

/// The user's designs come first, starting with the newest.
void DesignTable::requestTable()
{
    const QScopedValueRollback updating(m_isUpdating, true);
    const Design &current = m_shelf.current();
    const QList<Design> listed = listedDesigns(), own(m_shelf.own().crbegin(), m_shelf.own().crend());
    if (!(own + m_visitors + listed).contains(current))
        m_visitors << current;
    GuaranteeSettings settings = selectedSettings();
    settings.receiverDeduplicates = false; // The rows that depend on it have their own.
    GuaranteeSource &source = m_panel->source();
    source.setUrgentDesign(m_shelf.isOwn() ? current.id : QString());
    source.setTable(GuaranteeTable::withBothReceivers(own + m_visitors + listed, settings));

    const QList<DesignGuarantees> &rows = source.table().rows;
    const auto isSelected = [&](const DesignGuarantees &row) {
        return row.design == current && row.receiverDeduplicates.value_or(m_receiverDeduplicates) == m_receiverDeduplicates;
    };
    const int row = int(std::ranges::find_if(rows, isSelected) - rows.begin());
    if (GuaranteeView &view = m_panel->view(); view.currentIndex().row() != row)
        view.setCurrentIndex(view.model()->index(row, 0));
    showState();
}

void DesignTable::takeSelection()
{
    const QModelIndex index = m_panel->view().currentIndex();
    if (m_isUpdating || !index.isValid())
        return;
    const DesignGuarantees row = m_panel->view().table().rows[index.row()];
    m_receiverDeduplicates = row.receiverDeduplicates.value_or(m_receiverDeduplicates);
    m_shelf.choose(row.design);
    requestTable();
}

void DesignTable::showHeadline()
{
    const UseCase use = useCases().value(m_show->currentIndex() - kFirstUseCaseEntry);
    Headline headline{Headline::Kind::Ask, tr("Which design survives which fault?"),
                      tr("Select a design to see its steps, and change them to make your own. Click a failure to play it.")};
    if (!use.designs.isEmpty()) {
        headline.text = tr("Recommended: %1").arg(use.designs.constFirst().title());
        headline.detail = use.caution + u' ' + tr("Every design also needs a synchronous level that survives a power cut.");
    }
    m_headline->showHeadline(headline);
    m_show->setPurpose(headline.whole());
}

void DesignTable::showState()
{
    const QModelIndex current = m_panel->view().currentIndex();
    const QStringList parts{current.data(Qt::AccessibleTextRole).toString(),
                            current.data(Qt::AccessibleDescriptionRole).toString()};
    const QString separator = current.column() > 0 ? u" "_s : u": "_s;
    m_detail->setText(current.isValid() ? parts.join(separator) : QString());
    m_status->setText(m_panel->source().isSearching() ? tr("Searching…") : QString());
    speak(*m_panel, spokenResult());
    showKeyNote();
}

/// The guarantees of the user's selected design, once all of them are known.
QString DesignTable::spokenResult() const
{
    const GuaranteeTable &table = m_panel->view().table();
    const DesignGuarantees row = table.rows.value(m_panel->view().currentIndex().row());
    if (!m_shelf.isOwn() || problemOf(row.design) ||
        std::ranges::count(row.cells, Guarantee::State::Pending, &Guarantee::state) > 0)
        return {};
    QStringList sentences;
    for (const FaultClass fault : kFaultClasses)
        sentences << guaranteeSummary(row.under(fault), fault, table.settingsOf(row));
    return sentences.join(u' ');
}

/// The search without the key waits until the selected design holds under some fault.
void DesignTable::showKeyNote()
{
    const GuaranteeTable &table = m_panel->view().table();
    const DesignGuarantees row = table.rows.value(m_panel->view().currentIndex().row());
    Design withoutKey = row.design;
    withoutKey.recordKey = false;
    const bool mayNeedKey = row.design.recordKey && row.design.steps.contains(Step::InsertRecord) &&
                            std::ranges::count(row.cells, Guarantee::State::Holds, &Guarantee::state) > 0;
    m_withoutKey.setTable(GuaranteeTable::of(mayNeedKey ? QList{withoutKey} : QList<Design>(), table.settingsOf(row)));
    Q_EMIT keyNoteChanged(primaryKeyText(row, m_withoutKey.table().rows.value(0)));
}

FigureContent DesignTable::figureContent() const
{
    FigureContent content;
    content.title = tr("What each design survives");
    if (!m_panel->source().isSearching())
        content.guarantees = m_panel->source().table();
    return content;
}

QList<std::pair<QString, Sheet>> DesignTable::sheets() const
{
    if (m_panel->source().isSearching())
        return {};
    Sheet sheet = guaranteeSheet(m_panel->source().table());
    if (m_show->currentIndex() >= kFirstUseCaseEntry)
        sheet.notes = QStringList{m_headline->headline().text, m_headline->headline().detail} + sheet.notes;
    return {{tr("Guarantees"), sheet}};
}

void DesignTable::showEvent(QShowEvent *)
{
    m_withoutKey.setActive(true);
}

void DesignTable::hideEvent(QHideEvent *)
{
    m_withoutKey.setActive(false);
}

void DesignTable::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange) {
        retranslate();
        m_panel->source().setTable({}); // A row that cannot run has its reason as text.
        requestTable();
    }
    QWidget::changeEvent(event);
}

void DesignTable::retranslate()
{
    m_showTitle->setText(tr("Show"));
    m_show->setAccessibleName(m_showTitle->text());
    m_show->setToolTip(tr("Choose the rows, or get a recommendation for your case"));
    m_show->setItemText(kChapterEntry, tr("the main designs"));
    m_show->setItemText(kAllEntry, tr("all designs"));
    int entry = kFirstUseCaseEntry;
    for (const UseCase &use : useCases())
        m_show->setItemText(entry++, tr("which to use for %1").arg(use.title));
    m_level->setToolTip(tr("PRAGMA synchronous: how thoroughly SQLite waits for a commit to reach the disk"));
    m_journal->setToolTip(tr("PRAGMA journal_mode: how SQLite makes a commit atomic"));
    showHeadline();
}

} // namespace retrylab
