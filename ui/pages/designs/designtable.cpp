#include "pages/designs/designtable.h"

#include "export/sheet/guaranteesheet.h"
#include "guarantees/usecases.h"
#include "pages/designs/designshelf.h"
#include "views/explanation/headlinebar.h"
#include "views/guarantees/guaranteepanel.h"
#include "views/guarantees/guaranteeview.h"
#include "widgets/card.h"
#include "widgets/plaincombo.h"
#include "widgets/style.h"
#include "widgets/taborder.h"

#include <QCheckBox>
#include <QLabel>
#include <QPushButton>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {
constexpr int kChapterEntry = 0, kAllEntry = 1, kFirstUseCaseEntry = 2;
}

DesignTable::DesignTable(const DesignShelf &shelf, const QString &workerProgram)
    : m_shelf(shelf), m_headline(new HeadlineBar), m_panel(new GuaranteePanel(workerProgram, GuaranteePanel::Fit::Scroll)),
      m_showTitle(new QLabel), m_detail(new QLabel), m_status(new QLabel), m_show(new PlainCombo), m_level(new PlainCombo),
      m_journal(new PlainCombo), m_receiver(new QCheckBox), m_use(new QPushButton)
{
    m_detail->setObjectName(u"guaranteeDetail"_s);
    m_detail->setTextFormat(Qt::PlainText);
    m_detail->setWordWrap(true);
    m_detail->setAlignment(Qt::AlignTop);
    m_detail->setMinimumHeight(2 * fontMetrics().height());
    m_use->setObjectName(u"useDesign"_s);
    m_use->setProperty(kPrimaryProperty, true);

    auto *footer = new QHBoxLayout;
    footer->addWidget(m_detail, 1);
    footer->addWidget(m_status);
    footer->addWidget(m_use);
    QVBoxLayout *column = makePageLayout(*this);
    column->addWidget(m_headline);
    column->addLayout(makeSwitches());
    column->addWidget(m_panel, 1);
    column->addLayout(footer);
    tabThrough(*column);

    connect(m_use, &QPushButton::clicked, this, &DesignTable::useSelectedDesign);
    GuaranteeView &view = m_panel->view();
    connect(&view, &GuaranteeView::counterexampleChosen, this, &DesignTable::counterexampleChosen);
    connect(view.selectionModel(), &QItemSelectionModel::currentChanged, this, &DesignTable::showState);
    connect(&m_panel->source(), &GuaranteeSource::changed, this, &DesignTable::showState);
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
    m_receiver->setObjectName(u"tableReceiver"_s);
    auto *row = new QHBoxLayout;
    const std::array fields{std::pair(m_showTitle, m_show), std::pair(new QLabel(u"synchronous"_s), m_level),
                            std::pair(new QLabel(u"journal"_s), m_journal)};
    for (const auto &[title, combo] : fields) {
        title->setBuddy(combo);
        combo->setAccessibleName(title->text());
        combo->showWhole(combo == m_show ? kFirstUseCaseEntry : combo->count());
        row->addWidget(title);
        row->addWidget(combo, combo == m_show ? 1 : 0);
        connect(combo, &QComboBox::activated, this, &DesignTable::requestTable);
    }
    row->addWidget(m_receiver);
    connect(m_receiver, &QCheckBox::clicked, this, &DesignTable::requestTable);
    return row;
}

void DesignTable::setSettings(const GuaranteeSettings &settings)
{
    m_level->setCurrentIndex(m_level->findData(int(settings.synchronous)));
    m_journal->setCurrentIndex(m_journal->findData(int(settings.journal)));
    m_receiver->setChecked(settings.receiverDeduplicates);
    requestTable();
}

void DesignTable::selectCurrentDesign()
{
    requestTable();
    select(m_shelf.current());
}

void DesignTable::select(const Design &design)
{
    const QList<DesignGuarantees> &rows = m_panel->source().table().rows;
    const int row = int(std::ranges::find(rows, design, &DesignGuarantees::design) - rows.begin());
    if (GuaranteeView &view = m_panel->view(); row < rows.size() && view.currentIndex().row() != row)
        view.setCurrentIndex(view.model()->index(row, 0));
}

std::optional<Design> DesignTable::selectedDesign() const
{
    const int row = m_panel->view().currentIndex().row();
    return row < 0 ? std::nullopt : std::optional(m_panel->view().table().rows[row].design);
}

void DesignTable::useSelectedDesign()
{
    if (const auto design = selectedDesign())
        Q_EMIT designChosen(*design, GuaranteeSettings(m_panel->source().table().settings));
}

void DesignTable::showAdvice()
{
    m_show->setCurrentIndex(kFirstUseCaseEntry);
    requestTable();
}

void DesignTable::requestTable()
{
    const int entry = m_show->currentIndex();
    const UseCase use = useCases().value(entry - kFirstUseCaseEntry);
    QList<Design> designs = entry == kChapterEntry ? chapterDesigns()
                            : entry == kAllEntry   ? builtInDesigns() + m_shelf.runnable()
                                                   : use.designs;
    if (const Design &current = m_shelf.current(); use.designs.isEmpty() && !designs.contains(current) && !problemOf(current))
        designs << current;
    m_panel->source().setTable(
        GuaranteeTable::of(designs, {Journal(m_journal->currentData().toInt()), Synchronous(m_level->currentData().toInt()),
                                     m_receiver->isChecked()}));
    m_advice.clear();
    if (use.designs.isEmpty()) {
        m_headline->showHeadline(
            {Headline::Kind::Ask, tr("Which design survives which fault?"),
             tr("Select a design to use it, edit its steps or search it deeper. Click a failure to play it in the Lab.")});
        return;
    }
    m_advice = {tr("Recommended: %1").arg(designs.constFirst().title()),
                use.caution + u' ' + tr("Every design also needs a synchronous level that survives a power cut.")};
    m_headline->showHeadline({Headline::Kind::Ask, m_advice[0], m_advice[1]});
    m_show->setPurpose(m_advice.join(u'\n'));
    if (!selectedDesign())
        select(designs.constFirst());
}

void DesignTable::showState()
{
    const bool isSearching = m_panel->source().isSearching();
    const QModelIndex current = m_panel->view().currentIndex();
    m_use->setEnabled(current.isValid());
    m_status->setText(isSearching ? tr("Searching with real workers…") : QString());
    const QStringList parts{current.data(Qt::AccessibleTextRole).toString(),
                            current.data(Qt::AccessibleDescriptionRole).toString()};
    m_detail->setText(current.isValid() ? parts.join(current.column() > 0 ? u" "_s : u": "_s)
                                        : tr("Select a cell to see what was tested."));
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
    sheet.notes = m_advice + sheet.notes;
    return {{tr("Guarantees"), sheet}};
}

void DesignTable::resizeEvent(QResizeEvent *event)
{
    m_headline->fitToWindow();
    QWidget::resizeEvent(event);
}

void DesignTable::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange) {
        retranslate();
        requestTable();
    }
    QWidget::changeEvent(event);
}

void DesignTable::retranslate()
{
    m_showTitle->setText(tr("Show"));
    m_show->setAccessibleName(m_showTitle->text());
    m_show->setToolTip(tr("Choose the rows, or get a recommendation for your case"));
    m_show->setItemText(kChapterEntry, tr("the chapter’s designs"));
    m_show->setItemText(kAllEntry, tr("all designs"));
    int entry = kFirstUseCaseEntry;
    for (const UseCase &use : useCases())
        m_show->setItemText(entry++, tr("which to use for %1").arg(use.title));
    m_level->setToolTip(tr("PRAGMA synchronous: how thoroughly SQLite waits for a commit to reach the disk"));
    m_journal->setToolTip(tr("PRAGMA journal_mode: how SQLite makes a commit atomic"));
    m_receiver->setText(tr("Receiver deduplicates"));
    m_receiver->setToolTip(tr("The service ignores a message whose ID it has already seen"));
    m_use->setText(tr("Use in the Lab"));
    m_use->setToolTip(tr("Set up the selected design with the settings of this table"));
    showState();
}

} // namespace retrylab
