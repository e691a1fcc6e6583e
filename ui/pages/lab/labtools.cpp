#include "pages/lab/labtools.h"

#include "pages/lab/settings/scenariomenu.h"

#include <QBoxLayout>
#include <QEvent>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace retrylab {

LabTools::LabTools(QWidget *parent)
    : QWidget(parent), m_menu(new ScenarioMenu(this)), m_examples(new QToolButton), m_add(new QToolButton)
{
    m_examples->setObjectName(u"scenarios"_s);
    m_examples->setMenu(m_menu);
    m_examples->setPopupMode(QToolButton::InstantPopup);
    m_add->setObjectName(u"addRun"_s);
    m_add->setEnabled(false);
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins({});
    for (QToolButton *button : {m_examples, m_add}) {
        button->setFocusPolicy(Qt::TabFocus); // After a click, Space must not repeat it.
        row->addWidget(button);
    }
    connect(m_add, &QToolButton::clicked, this, &LabTools::addWanted);
    hide();
    retranslate();
}

void LabTools::setCanAdd(bool canAdd)
{
    m_add->setEnabled(canAdd);
}

void LabTools::setPresenting(bool presenting)
{
    m_add->setHidden(presenting);
}

void LabTools::retranslate()
{
    m_examples->setText(tr("Examples"));
    m_examples->setToolTip(tr("Choose a question to set up a whole experiment and run it"));
    m_add->setText(tr("Add to lecture"));
    m_add->setToolTip(tr("Add the finished run to the open lecture, or start a new lecture with it"));
}

void LabTools::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace retrylab
