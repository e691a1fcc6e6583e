#include "window/alldesignsdialog.h"

#include "export/copycontroller.h"
#include "export/figuredialog.h"
#include "export/sheet/guaranteesheet.h"
#include "export/sheetdialog.h"
#include "guarantees/usecases.h"
#include "views/guarantees/guaranteepanel.h"
#include "views/guarantees/guaranteeview.h"
#include "widgets/plaincombo.h"
#include "widgets/taborder.h"

#include <QAction>
#include <QBoxLayout>
#include <QCheckBox>
#include <QEvent>
#include <QLabel>
#include <QPushButton>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {
constexpr int kChapterEntry = 0, kAllEntry = 1, kFirstUseCaseEntry = 2;
}

AllDesignsDialog::AllDesignsDialog(const QString &workerProgram, QWidget *parent)
    : QDialog(parent), m_panel(new GuaranteePanel(workerProgram, GuaranteePanel::Fit::Scroll)), m_showTitle(new QLabel),
      m_advice(new QLabel), m_detail(new QLabel), m_status(new QLabel), m_show(new PlainCombo), m_level(new PlainCombo),
      m_journal(new PlainCombo), m_receiver(new QCheckBox), m_copy(new QPushButton), m_figure(new QPushButton),
      m_text(new QPushButton), m_use(new QPushButton), m_close(new QPushButton)
{
    m_advice->setObjectName(u"advice"_s);
    m_detail->setObjectName(u"guaranteeDetail"_s);
    for (QLabel *label : {m_advice, m_detail}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
    }
    m_detail->setAlignment(Qt::AlignTop);
    m_detail->setMinimumHeight(2 * fontMetrics().height());
    auto *column = new QVBoxLayout(this);
    column->addLayout(makeSwitches());
    column->addWidget(m_advice);
    column->addWidget(m_panel, 1);
    column->addWidget(m_detail);
    column->addLayout(makeButtons());
    tabThrough(*column);

    GuaranteeView &view = m_panel->view();
    connect(&view, &GuaranteeView::counterexampleChosen, this, &AllDesignsDialog::counterexampleChosen);
    connect(view.selectionModel(), &QItemSelectionModel::currentChanged, this, &AllDesignsDialog::showState);
    connect(&m_panel->source(), &GuaranteeSource::changed, this, &AllDesignsDialog::showState);
    retranslate();
    const int line = fontMetrics().height();
    resize(QSize(68 * line, 43 * line).boundedTo(parent->size() - QSize(line, line)));
}

QLayout *AllDesignsDialog::makeSwitches()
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
        connect(combo, &QComboBox::activated, this, &AllDesignsDialog::requestTable);
    }
    row->addWidget(m_receiver);
    connect(m_receiver, &QCheckBox::clicked, this, &AllDesignsDialog::requestTable);
    return row;
}

QLayout *AllDesignsDialog::makeButtons()
{
    auto *row = new QHBoxLayout;
    for (const auto &[button, name] :
         {std::pair(m_copy, "copyTable"), std::pair(m_figure, "exportTableFigure"), std::pair(m_text, "exportTableText"),
          std::pair(m_use, "useDesign"), std::pair(m_close, "closeTable")}) {
        button->setObjectName(QString::fromLatin1(name));
        button->setAutoDefault(false);
        row->addWidget(button);
    }
    row->insertWidget(row->indexOf(m_use), m_status, 1);
    connect(m_copy, &QPushButton::clicked, this, [this, copy = (new CopyController(this))->action()] {
        m_panel->view().setFocus();
        copy->trigger();
    });
    connect(m_figure, &QPushButton::clicked, this, &AllDesignsDialog::exportFigure);
    connect(m_text, &QPushButton::clicked, this, &AllDesignsDialog::exportText);
    connect(m_use, &QPushButton::clicked, this, [this] {
        const GuaranteeTable table = m_panel->source().table();
        accept();
        Q_EMIT designChosen(table.rows[m_panel->view().currentIndex().row()].design, table.settings);
    });
    connect(m_close, &QPushButton::clicked, this, &QDialog::reject);
    return row;
}

void AllDesignsDialog::setSettings(const GuaranteeSettings &settings)
{
    m_level->setCurrentIndex(m_level->findData(int(settings.synchronous)));
    m_journal->setCurrentIndex(m_journal->findData(int(settings.journal)));
    m_receiver->setChecked(settings.receiverDeduplicates);
    requestTable();
}

void AllDesignsDialog::setOwnDesigns(const QList<Design> &own)
{
    m_own = own;
    requestTable();
}

void AllDesignsDialog::showChapter()
{
    m_show->setCurrentIndex(kChapterEntry);
    requestTable();
}

void AllDesignsDialog::showAdvice()
{
    m_show->setCurrentIndex(kFirstUseCaseEntry);
    requestTable();
}

void AllDesignsDialog::requestTable()
{
    const int entry = m_show->currentIndex();
    const UseCase use = useCases().value(entry - kFirstUseCaseEntry);
    const QList<Design> designs = entry == kChapterEntry ? chapterDesigns()
                                  : entry == kAllEntry   ? builtInDesigns() + m_own
                                                         : use.designs;
    m_panel->source().setTable(
        GuaranteeTable::of(designs, {Journal(m_journal->currentData().toInt()), Synchronous(m_level->currentData().toInt()),
                                     m_receiver->isChecked()}));
    m_advice->setVisible(!use.designs.isEmpty());
    if (use.designs.isEmpty())
        return;
    m_advice->setText(tr("Recommended: %1").arg(designs.constFirst().title()) + u'\n' + use.caution + u' ' +
                      tr("Every design also needs a synchronous level that survives a power cut."));
    m_show->setPurpose(m_advice->text());
    if (GuaranteeView &view = m_panel->view(); !view.currentIndex().isValid())
        view.setCurrentIndex(view.model()->index(0, 0));
}

/// An export is a snapshot, so it waits for the search.
void AllDesignsDialog::showState()
{
    const bool isSearching = m_panel->source().isSearching();
    for (QPushButton *button : {m_copy, m_figure, m_text})
        button->setEnabled(!isSearching);
    const QModelIndex current = m_panel->view().currentIndex();
    m_use->setEnabled(current.isValid());
    m_status->setText(isSearching ? tr("Searching with real workers…") : QString());
    const QStringList parts{current.data(Qt::AccessibleTextRole).toString(),
                            current.data(Qt::AccessibleDescriptionRole).toString()};
    m_detail->setText(current.isValid() ? parts.join(current.column() > 0 ? u" "_s : u": "_s)
                                        : tr("Select a cell to see what was tested."));
}

void AllDesignsDialog::exportFigure()
{
    FigureContent content;
    content.title = tr("What each design survives");
    content.guarantees = m_panel->source().table();
    (new FigureDialog(content, colorsOf(palette()).dark ? Scheme::Dark : Scheme::Light, this))->show();
}

void AllDesignsDialog::exportText()
{
    Sheet sheet = guaranteeSheet(m_panel->source().table());
    if (m_advice->isVisible())
        sheet.notes = m_advice->text().split(u'\n') + sheet.notes;
    (new SheetDialog({{tr("Guarantees"), sheet}}, this))->show();
}

void AllDesignsDialog::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange) {
        retranslate();
        requestTable();
    }
    QDialog::changeEvent(event);
}

void AllDesignsDialog::retranslate()
{
    setWindowTitle(tr("All designs"));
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
    m_copy->setText(tr("Copy"));
    m_figure->setText(tr("Export as a figure…"));
    m_text->setText(tr("Export as text…"));
    m_use->setText(tr("Use this design"));
    m_use->setToolTip(tr("Set up the selected design with the settings of this table"));
    m_close->setText(tr("Close"));
    showState();
}

} // namespace retrylab
