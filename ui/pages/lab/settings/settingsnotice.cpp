#include "pages/lab/settings/settingsnotice.h"

#include "export/lecture/settingstext.h"
#include "pages/lab/state/experimentmodel.h"
#include "widgets/textwidgets.h"

#include <QBoxLayout>
#include <QEvent>

using namespace Qt::StringLiterals;

namespace retrylab {

SettingsNotice::SettingsNotice(ExperimentModel &settings)
    : m_settings(settings), m_faults(new SectionTitle), m_origin(new NoteLabel), m_dropSchedule(new LinkButton("dropSchedule")),
      m_restore(new LinkButton("ownSettings"))
{
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_faults->setObjectName(u"otherFaults"_s);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(2);
    for (QLabel *label : {m_faults, m_origin}) {
        label->setWordWrap(true);
        column->addWidget(label);
    }
    column->insertWidget(1, m_dropSchedule);
    column->addWidget(m_restore);
    connect(m_dropSchedule, &QToolButton::clicked, &settings, &ExperimentModel::dropSchedule);
    connect(m_restore, &QToolButton::clicked, &settings, &ExperimentModel::goBack);
    connect(&settings, &ExperimentModel::changed, this, &SettingsNotice::refresh);
}

void SettingsNotice::setOriginShown(bool shown)
{
    if (std::exchange(m_showsOrigin, shown) != shown)
        refresh();
}

void SettingsNotice::refresh()
{
    const Experiment &experiment = m_settings.current();
    QStringList faults = otherFaults(experiment);
    if (experiment.fault.place.fileOp())
        faults.prepend(tr("crash %1").arg(killLabel(experiment)));
    m_faults->setText(tr("Also set: %1").arg(faults.join(u" · ")));
    m_faults->setVisible(!faults.isEmpty());
    m_dropSchedule->setText(tr("Clear the order"));
    m_dropSchedule->setToolTip(tr("Schedule: %1").arg(scheduleText(experiment.schedule)) + u'\n' + scheduleSigns());
    m_dropSchedule->setVisible(!experiment.schedule.isEmpty());

    const bool showsOrigin = m_showsOrigin && m_settings.isBorrowed();
    m_origin->setText(tr("Using temporary settings from “%1”.").arg(m_settings.origin()));
    m_origin->setVisible(showsOrigin);
    m_restore->setText(m_settings.hasBorrowedBefore() ? tr("Restore the previous settings") : tr("Restore my settings"));
    m_restore->setToolTip(tr("Restore all your previous settings"));
    m_restore->setVisible(showsOrigin);
    setVisible(showsOrigin || !faults.isEmpty());
    updateGeometry();
}

QSize SettingsNotice::sizeHint() const
{
    return {0, std::max(0, layout()->totalHeightForWidth(width()))};
}

bool SettingsNotice::event(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        refresh();
    else if (event->type() == QEvent::Resize)
        updateGeometry();
    return QWidget::event(event);
}

} // namespace retrylab
