#include "killpage/choicebar.h"

#include "widgets/designlist.h"
#include "widgets/elidedbutton.h"
#include "widgets/plaincombo.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QSpinBox>
#include <QToolButton>

#include <algorithm>

namespace retrylab {

namespace {

/// These three show the main idea: no record, a late record, and an atomic commit.
constexpr std::array<QStringView, 3> kLarge{u"effect-only", u"effect-first", u"one-commit"};

} // namespace

ChoiceBar::ChoiceBar(QWidget *parent)
    : QWidget(parent), m_designTitle(new QLabel), m_clientsTitle(new QLabel), m_synchronousTitle(new QLabel),
      m_borrowed(new QLabel), m_others(new ElidedButton), m_more(new QToolButton), m_giveBack(new QToolButton),
      m_menu(new QMenu(this)), m_clients(new QSpinBox), m_synchronous(new PlainCombo)
{
    auto *row = new QHBoxLayout;
    auto *borrowed = new QHBoxLayout;
    borrowed->addWidget(m_borrowed);
    borrowed->addWidget(m_giveBack);
    borrowed->addStretch();
    auto *rows = new QVBoxLayout(this);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->setSpacing(3);
    rows->addLayout(row);
    rows->addLayout(borrowed);
    row->addWidget(m_designTitle);
    for (int i = 0; i < int(m_large.size()); ++i) {
        auto *button = new ElidedButton;
        button->setObjectName(QStringLiteral("design-%1").arg(kLarge[std::size_t(i)]));
        button->setCheckable(true);
        button->setFocusPolicy(Qt::TabFocus);
        connect(button, &QToolButton::clicked, this, [this, i] {
            showDesign(); // Clicking the selected button must not uncheck it.
            Q_EMIT designPicked(*findDesign(kLarge[std::size_t(i)]));
        });
        row->addWidget(button);
        m_large[std::size_t(i)] = button;
    }
    m_others->setObjectName(QStringLiteral("otherDesigns"));
    m_others->setMenu(m_menu);
    m_others->setPopupMode(QToolButton::InstantPopup);
    m_others->setCheckable(true);
    row->addWidget(m_others);
    row->addStretch();
    m_clients->setObjectName(QStringLiteral("clientsInSight"));
    m_clients->setRange(limits::clients.low, limits::clients.high);
    m_clients->setKeyboardTracking(false);
    m_clientsTitle->setBuddy(m_clients);
    m_synchronous->setObjectName(QStringLiteral("synchronousInSight"));
    m_synchronousTitle->setBuddy(m_synchronous);
    for (const Synchronous level : {Synchronous::Off, Synchronous::Normal, Synchronous::Full, Synchronous::Extra})
        m_synchronous->addItem(synchronousWord(level), int(level));
    m_synchronous->showWhole();
    m_more->setObjectName(QStringLiteral("moreSettings"));
    m_more->setCheckable(true);
    m_giveBack->setObjectName(QStringLiteral("ownSettings"));
    for (QToolButton *button : std::initializer_list<QToolButton *>{m_others, m_more, m_giveBack})
        button->setFocusPolicy(Qt::TabFocus); // After a click, Space must still reach the presentation.
    for (QWidget *part : std::initializer_list<QWidget *>{m_clientsTitle, m_clients, m_synchronousTitle, m_synchronous, m_more})
        row->addWidget(part);
    connect(m_clients, &QSpinBox::valueChanged, this, [this](int clients) {
        if (!m_filling)
            Q_EMIT clientsPicked(clients);
    });
    connect(m_synchronous, &QComboBox::activated, this,
            [this] { Q_EMIT synchronousPicked(Synchronous(m_synchronous->currentData().toInt())); });
    connect(m_more, &QToolButton::clicked, this, &ChoiceBar::moreToggled);
    connect(m_giveBack, &QToolButton::clicked, this, [this] {
        Q_EMIT ownSettingsWanted();
        if (m_leadsToAdvice)
            Q_EMIT adviceWanted();
    });
    retranslate();
}

void ChoiceBar::setExperiment(const Experiment &experiment)
{
    m_filling = true;
    m_experiment = experiment;
    m_clients->setValue(experiment.clients);
    m_synchronous->setCurrentIndex(m_synchronous->findData(int(experiment.file.synchronous)));
    m_filling = false;
    showDesign();
}

void ChoiceBar::setOwnDesigns(const QList<Design> &own)
{
    m_own = own;
    fillMenu();
}

void ChoiceBar::setBorrowedFrom(const QString &place)
{
    m_place = place;
    retranslate();
}

void ChoiceBar::setLeadsToAdvice(bool leads)
{
    m_leadsToAdvice = leads;
    retranslate();
}

void ChoiceBar::setMoreShown(bool shown)
{
    for (QWidget *part : std::initializer_list<QWidget *>{m_clientsTitle, m_clients, m_synchronousTitle, m_synchronous})
        part->setVisible(!shown && !m_presenting); // The drawer has the same fields.
    m_more->setChecked(shown);
    m_more->setArrowType(shown ? Qt::LeftArrow : Qt::RightArrow);
}

bool ChoiceBar::isMoreShown() const
{
    return m_more->isChecked();
}

void ChoiceBar::setPresenting(bool presenting)
{
    m_presenting = presenting;
    m_designTitle->setVisible(!presenting);
    m_more->setVisible(!presenting);
    retranslate(); // A presentation does not show where the settings came from.
}

void ChoiceBar::showDesign()
{
    QPalette marked = palette(); // Visible from the back of a room.
    marked.setColor(QPalette::Button, marked.color(QPalette::Highlight));
    marked.setColor(QPalette::ButtonText, marked.color(QPalette::HighlightedText));
    const auto mark = [&marked](ElidedButton *button, bool isChosen) {
        button->setUnelidedWidth(isChosen ? 20 : 5); // In a narrow window, the other buttons shrink first.
        button->setChecked(isChosen);
        button->setPalette(isChosen ? marked : QPalette());
    };
    bool isLarge = false;
    for (int i = 0; i < int(m_large.size()); ++i) {
        const bool isChosen = m_experiment.design.id == kLarge[std::size_t(i)];
        mark(m_large[std::size_t(i)], isChosen);
        isLarge = isLarge || isChosen;
    }
    mark(m_others, !isLarge);
    m_others->setText(isLarge ? tr("%1 more").arg(builtInDesigns().size() + m_own.size() - qsizetype(kLarge.size()))
                              : m_experiment.design.title());
    m_others->setToolTip(isLarge ? tr("All designs, by category")
                                 : m_experiment.design.title() + u'\n' + tr("All designs, by category"));
}

void ChoiceBar::fillMenu()
{
    m_menu->clear();
    addDesigns(*m_menu, m_own, [this](const Design &design) { Q_EMIT designPicked(design); });
    m_menu->addSeparator();
    m_menu->addAction(tr("Which design should I use?"), this, &ChoiceBar::adviceWanted);
    showDesign();
}

void ChoiceBar::retranslate()
{
    m_designTitle->setText(tr("Design"));
    for (int i = 0; i < int(m_large.size()); ++i) {
        const Design &design = *findDesign(kLarge[std::size_t(i)]);
        m_large[std::size_t(i)]->setText(design.title());
        m_large[std::size_t(i)]->setToolTip(design.summary());
    }
    m_clientsTitle->setText(tr("Clients"));
    m_clients->setToolTip(tr("Number of clients sending requests"));
    m_clients->setAccessibleName(m_clientsTitle->text());
    m_synchronousTitle->setText(QStringLiteral("synchronous"));
    m_synchronous->setToolTip(tr("PRAGMA synchronous: controls when SQLite calls fsync"));
    m_synchronous->setAccessibleName(m_synchronousTitle->text());
    m_more->setText(tr("More"));
    m_more->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_more->setToolTip(tr("Other settings: request, attempts, backoff, journal and services"));
    setMoreShown(m_more->isChecked());
    for (QWidget *part : std::initializer_list<QWidget *>{m_borrowed, m_giveBack})
        part->setVisible(!m_place.isEmpty() && !m_presenting);
    m_borrowed->setText(tr("Using temporary settings from “%1”.").arg(m_place));
    m_giveBack->setText(m_leadsToAdvice ? tr("Back to the questions") : tr("Restore my settings"));
    m_giveBack->setToolTip(tr("Restore all your previous settings"));
    fillMenu();
}

void ChoiceBar::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace retrylab
