#include "powercutpage/powercutform.h"

#include "durability/modeltext.h"
#include "powercutpage/levelsmodel.h"
#include "widgets/plaincombo.h"
#include "widgets/theme.h"

#include <QCheckBox>
#include <QFormLayout>
#include <QLabel>
#include <QLocale>
#include <QProgressBar>
#include <QPushButton>
#include <QRadioButton>
#include <QSpinBox>

#include <utility>

namespace retrylab {

namespace {

constexpr int kMaxTransactions = 4; ///< More can be recorded, but not overlooked.

} // namespace

PowerCutForm::PowerCutForm(QWidget *parent)
    : SearchForm(parent), m_all(new QPushButton), m_journal(new PlainCombo), m_synchronous(new PlainCombo),
      m_transactions(new QSpinBox), m_checkpointAfter(new QSpinBox), m_checkpoint(new QCheckBox), m_where(new QLabel),
      m_atMark(new QRadioButton), m_anywhere(new QRadioButton), m_model(new QLabel)
{
    m_all->setObjectName(QStringLiteral("all"));
    setFocusProxy(m_all);
    m_form->addRow(m_all);
    connect(m_all, &QPushButton::clicked, this, &PowerCutForm::allRequested);
    for (Journal journal : allJournals())
        m_journal->addItem(journalWord(journal), int(journal));
    for (Synchronous level : allSynchronous())
        m_synchronous->addItem(QStringLiteral("%1 (%2)").arg(synchronousWord(level)).arg(int(level)), int(level));
    m_transactions->setRange(1, kMaxTransactions);
    m_checkpointAfter->setRange(1, kMaxTransactions);
    m_journal->showWhole();
    m_synchronous->showWhole();
    addField(m_journal, "journal");
    addField(m_synchronous, "synchronous");
    addField(m_transactions, "transactions");
    addField(m_checkpointAfter, "checkpointAfter", m_checkpoint);
    m_checkpoint->setObjectName(QStringLiteral("checkpoint"));
    connect(m_journal, &QComboBox::currentIndexChanged, this, &PowerCutForm::userChanged);
    connect(m_synchronous, &QComboBox::currentIndexChanged, this, &PowerCutForm::userChanged);
    connect(m_transactions, &QSpinBox::valueChanged, this, &PowerCutForm::userChanged);
    connect(m_checkpointAfter, &QSpinBox::valueChanged, this, &PowerCutForm::userChanged);
    connect(m_checkpoint, &QCheckBox::toggled, this, &PowerCutForm::userChanged);

    addLine();
    m_atMark->setObjectName(QStringLiteral("atMark"));
    m_anywhere->setObjectName(QStringLiteral("anywhere"));
    m_atMark->setChecked(true);
    m_form->addRow(m_where);
    m_form->addRow(m_atMark);
    m_form->addRow(m_anywhere);
    connect(m_anywhere, &QRadioButton::toggled, this, [this] {
        if (!m_filling)
            Q_EMIT whereChanged();
    });
    addSearch("cut", "cancel", "coverage", 3);
    m_note->setObjectName(QStringLiteral("disclaimer"));
    m_model->setObjectName(QStringLiteral("model"));
    m_model->setTextInteractionFlags(Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
    m_model->setFocusPolicy(Qt::StrongFocus);
    connect(m_model, &QLabel::linkActivated, this, &PowerCutForm::modelRequested);
    m_form->addRow(m_model);

    updateFields();
    retranslate();
    setExploring(false);
}

void PowerCutForm::setWorkload(const Workload &workload)
{
    m_workload = workload;
    updateFields();
}

bool PowerCutForm::cutsAnywhere() const
{
    return m_anywhere->isChecked();
}

void PowerCutForm::setCutsAnywhere(bool anywhere)
{
    m_filling = true;
    (anywhere ? m_anywhere : m_atMark)->setChecked(true);
    m_filling = false;
}

void PowerCutForm::userChanged()
{
    if (m_filling)
        return;
    m_workload.settings.journal = Journal(m_journal->currentData().toInt());
    m_workload.settings.synchronous = Synchronous(m_synchronous->currentData().toInt());
    m_workload.transactions = m_transactions->value();
    const bool wal = m_workload.settings.journal == Journal::Wal;
    m_workload.checkpointAfter = wal && m_checkpoint->isChecked()
        ? std::min(m_checkpointAfter->value(), m_workload.transactions) : 0;
    updateFields();
    Q_EMIT workloadChanged();
}

void PowerCutForm::updateFields()
{
    m_filling = true;
    m_journal->setCurrentIndex(m_journal->findData(int(m_workload.settings.journal)));
    m_synchronous->setCurrentIndex(m_synchronous->findData(int(m_workload.settings.synchronous)));
    m_transactions->setValue(m_workload.transactions);
    const bool wal = m_workload.settings.journal == Journal::Wal;
    if (!wal)
        m_workload.checkpointAfter = 0;
    m_checkpoint->setEnabled(wal);
    m_checkpoint->setChecked(m_workload.checkpointAfter > 0);
    m_checkpointAfter->setEnabled(wal && m_checkpoint->isChecked());
    m_checkpointAfter->setMaximum(m_workload.transactions);
    if (m_workload.checkpointAfter > 0)
        m_checkpointAfter->setValue(m_workload.checkpointAfter);
    m_filling = false;
}

void PowerCutForm::setReady(bool ready)
{
    m_ready = ready;
    setExploring(m_exploring);
}

void PowerCutForm::setExploring(bool exploring)
{
    m_exploring = exploring;
    m_states = 0;
    setWorking(exploring, m_ready);
    updateCoverage();
}

void PowerCutForm::setProgress(int done, int total, quint64 states)
{
    m_states = states;
    m_progress->setRange(0, total > 1 ? total : 0);
    m_progress->setValue(done);
    updateCoverage();
}

void PowerCutForm::setCoverage(const std::optional<Exploration> &found)
{
    m_found = found;
    if (m_found) {
        for (OutcomeClass &one : m_found->classes) { // Their examples are large.
            OutcomeClass count;
            count.states = one.states;
            one = std::move(count);
        }
    }
    updateCoverage();
}

void PowerCutForm::updateCoverage()
{
    QString text;
    if (m_exploring)
        text = tr("Disk states tested so far: %1").arg(QLocale().toString(m_states));
    else if (m_found)
        text = coverageText(*m_found);
    else if (m_ready)
        text = tr("No disk states tested yet");
    tellCoverage(text, !m_exploring && m_found);
}

void PowerCutForm::retranslate()
{
    SearchForm::retranslate();
    m_all->setText(tr("All %1 settings").arg(LevelsModel::cellCount()));
    m_all->setToolTip(tr("Compare journal modes and synchronous levels by their cost on this machine and their risk in a power cut"));
    name(m_journal, tr("journal"), tr("PRAGMA journal_mode: a rollback journal (and how it is cleared on commit) or a write-ahead log"));
    name(m_synchronous, tr("synchronous"), tr("PRAGMA synchronous: controls when SQLite calls fsync"));
    name(m_transactions, tr("Transactions"), tr("Number of requests handled in sequence, one transaction each"));
    const QString checkpointTip = tr("WAL only: the WAL is copied into the database after this transaction");
    m_checkpoint->setText(tr("Checkpoint after"));
    describe(m_checkpoint, tr("Checkpoint after"), checkpointTip);
    describe(m_checkpointAfter, tr("Checkpoint after transaction"), checkpointTip);
    m_where->setText(tr("Where to cut"));
    m_atMark->setText(tr("at the red line"));
    m_atMark->setToolTip(tr("Cut the power only at the red line. Click between two operations to move it."));
    m_anywhere->setText(tr("anywhere"));
    m_anywhere->setToolTip(tr("Cut the power at every point and collect all possible outcomes"));
    for (QRadioButton *button : {m_atMark, m_anywhere})
        button->setAccessibleDescription(button->toolTip());
    m_start->setText(tr("Cut the power"));
    m_start->setToolTip(tr("Test the disk states that a power cut can leave. SQLite itself opens and recovers each one."));
    m_start->setIcon(glyphIcon(Glyph::Kill, palette()));
    m_note->setText(powerCutDisclaimer());
    m_model->setText(QStringLiteral("<a href=\"model\">%1</a>").arg(tr("The model").toHtmlEscaped()));
    m_model->setToolTip(tr("The rules of the simulation, and what it does not cover"));
    updateCoverage();
}

} // namespace retrylab
