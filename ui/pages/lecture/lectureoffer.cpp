#include "pages/lecture/lectureoffer.h"

#include "export/lecture/scenario.h"
#include "widgets/card.h"
#include "widgets/scaledfont.h"
#include "widgets/style.h"
#include "widgets/textwidgets.h"

#include <QAction>
#include <QDir>
#include <QEvent>
#include <QPushButton>

namespace retrylab {

LectureOffer::LectureOffer(const Actions &actions, std::function<QStringList()> recentFiles)
    : m_recentFiles(std::move(recentFiles)), m_recent(new QVBoxLayout), m_suppliedTitle(new SectionTitle),
      m_suppliedText(new QLabel), m_ownTitle(new SectionTitle), m_ownText(new QLabel)
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    const auto makeButton = [](const char *name, QAction *action) {
        auto *button = new QPushButton;
        button->setObjectName(QString::fromLatin1(name));
        button->setToolTip(action->toolTip());
        connect(action, &QAction::changed, button, [button, action] { button->setToolTip(action->toolTip()); });
        connect(button, &QPushButton::clicked, action, &QAction::trigger);
        return button;
    };
    m_openSupplied = makeButton("openSuppliedLecture", actions.openSupplied);
    m_presentSupplied = makeButton("presentSuppliedLecture", actions.presentSupplied);
    m_presentShort = makeButton("presentShortLecture", actions.presentShort);
    m_new = makeButton("startLecture", actions.startNew);
    m_openFile = makeButton("openLectureFile", actions.openFile);
    m_openSupplied->setProperty(kPrimaryProperty, true);

    auto *column = new QVBoxLayout;
    column->setSpacing(kPageMargin);
    const auto addSection = [column](QLabel *title, QLabel *text, const QList<QPushButton *> &choices) {
        text->setWordWrap(true);
        auto *buttons = new QHBoxLayout;
        for (QPushButton *choice : choices)
            buttons->addWidget(choice);
        buttons->addStretch();
        column->addWidget(title);
        column->addWidget(text);
        column->addLayout(buttons);
    };
    column->addStretch(2);
    addSection(m_suppliedTitle, m_suppliedText, {m_openSupplied, m_presentSupplied, m_presentShort});
    column->addSpacing(3 * kPageMargin);
    addSection(m_ownTitle, m_ownText, {m_new, m_openFile});
    m_recent->setSpacing(3);
    column->addLayout(m_recent);
    column->addStretch(3);
    auto *row = new QHBoxLayout(this);
    row->addStretch(1);
    row->addLayout(column, 2);
    row->addStretch(1);
    retranslate();
}

void LectureOffer::listRecentFiles()
{
    constexpr int most = 4, linesOfWidth = 30;
    qDeleteAll(findChildren<QToolButton *>());
    for (const QString &path : m_recentFiles().mid(0, most)) {
        auto *link = new LinkButton("recentLecture");
        link->setText(
            fontMetrics().elidedText(QDir::toNativeSeparators(path), Qt::ElideLeft, linesOfWidth * fontMetrics().height()));
        link->setShortcut({}); // An ampersand in the name is no mnemonic.
        link->setToolTip(m_openFile->toolTip());
        connect(link, &QToolButton::clicked, this, [this, path] { Q_EMIT recentFileChosen(path); });
        m_recent->addWidget(link);
        link->show();
    }
}

void LectureOffer::showEvent(QShowEvent *)
{
    listRecentFiles();
}

void LectureOffer::retranslate()
{
    for (const auto &[title, scale] : {std::pair(m_suppliedTitle, 1.7), std::pair(m_ownTitle, 1.2)}) {
        QFont large = scaledFont(font(), scale);
        large.setBold(true);
        title->setFont(large);
    }
    m_suppliedTitle->setText(tr("When is it safe to retry?"));
    m_suppliedText->setText(tr("The supplied lecture has %1 slides, for about 65 minutes. Each experiment asks the class for a "
                               "prediction, and then runs live. Open a copy to edit or export it.")
                                .arg(chapterScenarios().size()));
    m_openSupplied->setText(tr("Open the supplied lecture"));
    m_presentSupplied->setText(tr("Present it"));
    m_presentShort->setText(tr("Present it in 20 minutes"));
    m_ownTitle->setText(tr("Your own lecture"));
    m_ownText->setText(tr("Start with a title slide, or finish a run in the Lab and click “Add to lecture”."));
    m_new->setText(tr("New lecture"));
    m_openFile->setText(tr("Open a file…"));
    listRecentFiles();
}

void LectureOffer::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::FontChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace retrylab
