#include "pages/designs/breakform.h"

#include "widgets/designlist.h"
#include "widgets/plaincombo.h"

#include <QCheckBox>
#include <QEvent>
#include <QPushButton>
#include <QSpinBox>
#include <QToolButton>

#include <utility>

namespace retrylab {

namespace {

constexpr int kUsualKills = 1000;

} // namespace

BreakForm::BreakForm(DesignShelf &shelf) : m_shelf(shelf)
{
    m_design = add(new PlainCombo, "builtDesign");
    m_way = add(new PlainCombo, "searchMode");
    m_workers = addNumber("raceWorkers", limits::searchedWorkers, limits::searchedWorkers.low);
    m_withKills = add(new QCheckBox, "withKills");
    m_clients = addNumber("chaosClients", Chaos::clientRange, Chaos::usualClients);
    m_kills = addNumber("chaosKills", Chaos::killRange, kUsualKills);
    m_withMessages = add(new QCheckBox, "withMessages");
    m_more = add(new QToolButton, "moreSearchSettings");
    m_recognises = add(new QCheckBox, "breakRecognises");
    m_journal = add(new PlainCombo, "breakJournal");
    m_byItself = add(new QCheckBox, "byItself");
    m_seed = addNumber("chaosSeed", limits::seed, ClientPolicy().seed);
    m_ownProgram = add(new QPushButton, "ownProgram");

    m_design->showWhole(int(builtInDesigns().size()));
    m_way->addItems(QStringList(int(Way::Chance) + 1));
    for (Journal journal : allJournals())
        m_journal->addItem(journalWord(journal), int(journal));
    m_more->setCheckable(true);
    m_more->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    for (PlainCombo *combo : {m_way, m_journal}) {
        combo->showWhole();
        connect(combo, &QComboBox::currentIndexChanged, this, &BreakForm::showFields);
    }
    for (const auto *toggle :
         std::initializer_list<QAbstractButton *>{m_withKills, m_byItself, m_recognises, m_withMessages, m_more})
        connect(toggle, &QAbstractButton::toggled, this, &BreakForm::showFields);
    connect(m_design, &QComboBox::activated, this, [this](int index) { m_shelf.choose(m_shelf.all().at(index)); });
    connect(&m_shelf, &DesignShelf::changed, this, &BreakForm::showFields);
    connect(m_ownProgram, &QPushButton::clicked, this, &BreakForm::ownProgramRequested);
    retranslate();
}

QSpinBox *BreakForm::addNumber(const char *name, limits::Range range, int value)
{
    QSpinBox *number = add(new QSpinBox, name);
    number->setCorrectionMode(QAbstractSpinBox::CorrectToNearestValue);
    number->setRange(range.low, range.high);
    number->setGroupSeparatorShown(true);
    number->setValue(value);
    connect(number, &QSpinBox::valueChanged, this, &BreakForm::changed);
    return number;
}

Way BreakForm::way() const
{
    return Way(m_way->currentIndex());
}

SearchQuestion BreakForm::question(Way way) const
{
    SearchQuestion question{way};
    Experiment &experiment = question.experiment;
    experiment.design = m_shelf.current();
    experiment.file.journal = Journal(m_journal->currentData().toInt());
    experiment.receiverRecognises = experiment.design.sendsMail() && m_recognises->isChecked();
    if (way == Way::Orders) {
        experiment = m_withMessages->isChecked() ? lossyOf(experiment) : raceOf(experiment, m_workers->value());
        question.killsToo = m_withKills->isChecked();
        question.eachByItself = m_byItself->isChecked();
    } else if (way == Way::Chance) {
        experiment.clients = m_clients->value();
        experiment.policy.seed = m_seed->value();
        question.kills = m_kills->value();
    }
    experiment.messages = m_withMessages->isChecked();
    return question;
}

void BreakForm::follow(const Experiment &lab)
{
    const Experiment before = std::exchange(m_lab, lab);
    if (lab.file.journal != before.file.journal)
        m_journal->setCurrentIndex(m_journal->findData(int(lab.file.journal)));
    if (lab.receiverRecognises != before.receiverRecognises)
        m_recognises->setChecked(lab.receiverRecognises);
    if (lab.design != before.design)
        m_shelf.choose(lab.design);
}

/// A setting under More stays in view while it changes the result.
void BreakForm::showFields()
{
    const Design &current = m_shelf.current();
    nameDesigns(*m_design, m_shelf.all());
    m_design->setCurrentIndex(int(m_shelf.all().indexOf(current)));
    m_design->setToolTip(current.title() + u'\n' + current.summary());
    m_way->setToolTip(m_way->currentData(Qt::ToolTipRole).toString());
    const bool showsMore = m_more->isChecked();
    m_more->setArrowType(showsMore ? Qt::LeftArrow : Qt::RightArrow);
    m_workers->setVisible(way() == Way::Orders && !m_withMessages->isChecked()); // Message faults use one client.
    m_withKills->setVisible(way() == Way::Orders);
    m_clients->setVisible(way() == Way::Chance);
    m_kills->setVisible(way() == Way::Chance);
    m_recognises->setVisible(current.sendsMail() && (showsMore || m_recognises->isChecked()));
    m_journal->setVisible(showsMore || Journal(m_journal->currentData().toInt()) != FileSettings().journal);
    m_byItself->setVisible(showsMore && way() == Way::Orders);
    m_seed->setVisible(showsMore && way() == Way::Chance);
    m_ownProgram->setVisible(showsMore);
    Q_EMIT changed();
}

void BreakForm::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    SettingsRow::changeEvent(event);
}

void BreakForm::retranslate()
{
    const auto mode = [this](Way which, const QString &text, const QString &tip) {
        m_way->setItemText(int(which), text);
        m_way->setItemData(int(which), tip, Qt::ToolTipRole);
    };
    mode(Way::Attack, tr("all kills and races"),
         tr("Test every kill point and every interleaving of two workers, using real processes"));
    mode(Way::Orders, tr("interleavings"), tr("Run every interleaving of the workers’ steps, using real processes and files"));
    mode(Way::Chance, tr("random kills"),
         tr("Each round chooses at random which worker runs next, which client times out and which process is killed. "
            "After three attempts, clients are left undisturbed until they get a reply. Every request is then checked in "
            "the file."));
    setText(m_workers, tr("Workers"), tr("Number of clients that send the same request concurrently, each to a separate worker"));
    setText(m_withKills, tr("with kills"), tr("Also kill one worker at each point of every interleaving"));
    setText(m_withMessages, tr("with message faults"),
            tr("Also drop, duplicate and delay requests and replies. The interleavings then cover one client making at most two "
               "attempts."));
    setText(m_byItself, tr("do not merge states"),
            tr("Run every interleaving from start to finish, even if it reaches a state already visited. When off, interleavings "
               "that reach the same state are merged, which gives the same result in fewer runs."));
    setText(m_clients, tr("Clients"),
            tr("Number of concurrent clients. They send different requests in some rounds and the same request in others."));
    setText(m_kills, tr("Kills"), tr("Stop after this many workers have been killed"));
    setText(m_seed, tr("Seed"), tr("Random seed: the same seed produces the same kills"));
    setText(m_journal, tr("journal"), tr("PRAGMA journal_mode: determines what a reader and a writer can do concurrently"));
    setText(m_recognises, tr("Receiver deduplicates"),
            tr("The email service stores message IDs and never sends the same message twice"));
    setText(m_design, tr("Design"), tr("Start from a built-in design or one of your own"), false);
    setText(m_way, tr("Search mode"), tr("Which faults to test"), false);
    setText(m_more, tr("More"), tr("Other settings of the search"));
    setText(m_ownProgram, tr("Test my program…"), tr("Test your own program, written in any language"));
    showFields();
}

} // namespace retrylab
