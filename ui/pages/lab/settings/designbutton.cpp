#include "pages/lab/settings/designbutton.h"

#include "pages/lab/state/experimentmodel.h"
#include "widgets/designlist.h"

#include <QEvent>
#include <QMenu>

using namespace Qt::StringLiterals;

namespace retrylab {

DesignButton::DesignButton(ExperimentModel &settings) : m_settings(settings)
{
    setObjectName(u"designs"_s);
    setFocusPolicy(Qt::TabFocus);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    setMenu(new QMenu(this));
    connect(menu(), &QMenu::aboutToShow, this, &DesignButton::fillMenu);
    connect(&settings, &ExperimentModel::changed, this, &DesignButton::showDesign);
}

void DesignButton::fillMenu()
{
    menu()->clear();
    qDeleteAll(menu()->findChildren<QMenu *>(Qt::FindDirectChildrenOnly));
    const auto pick = [this](const Design &design) { m_settings.chooseDesign(design); };
    // These lead up to the atomic commit, which is the next entry.
    for (const QStringView id : {u"effect-only", u"effect-first"}) {
        const Design *design = findDesign(id);
        QAction *action = menu()->addAction(design->title(), this, [pick, design] { pick(*design); });
        action->setToolTip(design->summary());
        action->setData(design->id);
    }
    menu()->addSeparator();
    addDesigns(*menu(), m_settings.ownDesigns(), pick);
    menu()->addSeparator();
    menu()->addAction(tr("Which design should I use?"), this, &DesignButton::adviceWanted)->setObjectName(u"designAdvice"_s);

    const QString current = m_settings.current().design.id;
    for (QAction *action : menu()->findChildren<QAction *>()) {
        action->setCheckable(!current.isEmpty() && action->data() == current);
        action->setChecked(action->isCheckable());
    }
}

void DesignButton::showDesign()
{
    const Design &design = m_settings.current().design;
    setText(design.title());
    setToolTip(tr("The steps that the server follows to handle a request") + u'\n' + design.title() + u": "_s + design.summary());
    setAccessibleName(tr("Server design: %1").arg(design.title()));
}

void DesignButton::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        showDesign();
    ChoiceButton::changeEvent(event);
}

} // namespace retrylab
