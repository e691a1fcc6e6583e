#include "views/durability/commitpicture.h"

#include "widgets/printing.h"

#include <QEvent>

#include <algorithm>

namespace retrylab {

CommitPicture::CommitPicture()
{
    for (QWidget *part : std::initializer_list<QWidget *>{m_viewer.steps(), m_viewer.tiles(), m_viewer.outcomes()})
        part->setParent(this);
    QSizePolicy policy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    connect(&m_viewer, &CommitViewer::changed, this, &CommitPicture::arrange);
}

CommitPicture::Places CommitPicture::placesFor(int width) const
{
    Places places{QRect(QPoint(), m_viewer.steps()->sizeHint()), {}, {}};
    if (isBeingPrinted(*this)) // The outcomes get a column of their own.
        places.steps.setWidth(places.steps.width() + 4 * fontMetrics().height());
    const int beside = width - places.steps.width() - gap();
    if (beside >= m_viewer.tiles()->minimumSizeHint().width()) {
        places.tiles = {width - beside, 0, beside, 0};
    } else {
        places.steps.setWidth(width);
        places.tiles = {0, places.steps.height() + gap() / 2, width, 0};
    }
    places.tiles.setHeight(m_viewer.tiles()->heightForWidth(places.tiles.width()));
    places.outcomes = places.tiles.translated(0, places.tiles.height() + gap() / 2);
    places.outcomes.setHeight(m_viewer.outcomes()->heightForWidth(places.outcomes.width()));
    return places;
}

int CommitPicture::heightForWidth(int width) const
{
    const Places places = placesFor(width);
    return std::max(places.steps.height(), places.outcomes.y() + places.outcomes.height());
}

QSize CommitPicture::minimumSizeHint() const
{
    return m_viewer.tiles()->minimumSizeHint();
}

void CommitPicture::arrange()
{
    const Places places = placesFor(width());
    m_viewer.steps()->setGeometry(places.steps.intersected(rect()));
    m_viewer.tiles()->setGeometry(places.tiles);
    m_viewer.outcomes()->setGeometry(places.outcomes);
    m_viewer.outcomes()->setVisible(m_viewer.outcomes()->itemCount() > 0 && !m_viewer.shown().moment);
    updateGeometry();
}

bool CommitPicture::event(QEvent *event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest || event->type() == QEvent::Show)
        arrange();
    return QWidget::event(event);
}

} // namespace retrylab
