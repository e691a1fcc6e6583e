#include "powercutpage/powercuttab.h"

#include "powercutpage/levelsview.h"
#include "powercutpage/powercutview.h"

#include <QPushButton>
#include <QVBoxLayout>

namespace retrylab {

PowerCutTab::PowerCutTab(const Workload &workload, QWidget *parent)
    : PageView(parent), m_one(new PowerCutView), m_all(new LevelsView)
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_one);
    layout->addWidget(m_all);
    m_all->hide();
    m_one->setWorkload(workload);

    connect(m_one, &PowerCutView::allRequested, this, [this](const FileSettings &present) {
        m_one->hide();
        m_all->show();
        m_all->pointAt(present);
        Q_EMIT startButtonChanged();
    });
    connect(m_all, &LevelsView::backRequested, this, &PowerCutTab::showOne);
    connect(m_all, &LevelsView::cellChosen, this, [this](const Workload &chosen) {
        m_one->setWorkload(chosen); // Before it is shown, or it would record the old workload first.
        showOne();
        m_one->cutAnywhere(); // Matches the table cell.
    });
    connect(m_one, &PowerCutView::goOnRequested, this, &PowerCutTab::goOnRequested);
    connect(m_one, &PowerCutView::failed, this, &PowerCutTab::failed);
    connect(m_all, &LevelsView::failed, this, &PowerCutTab::failed);
    connect(m_one, &PowerCutView::modelRequested, this, &PowerCutTab::modelRequested);
    connect(m_all, &LevelsView::modelRequested, this, &PowerCutTab::modelRequested);
}

void PowerCutTab::showOne()
{
    m_all->hide();
    m_one->show();
    m_one->setFocus(); // Otherwise the focus would jump away from the hidden view.
    Q_EMIT startButtonChanged();
}

QAbstractButton *PowerCutTab::startButton() const
{
    return m_all->isHidden() ? m_one->startButton() : m_all->startButton();
}

QWidget *PowerCutTab::choices() const
{
    return m_one->choices();
}

/// Moves between file operations. The table has no order to step through.
void PowerCutTab::step(int by)
{
    if (m_all->isHidden())
        press(m_one->operations(), by > 0 ? Qt::Key_Down : Qt::Key_Up);
}

void PowerCutTab::showExample()
{
    m_one->cutSoon();
}

const Exportable &PowerCutTab::shown() const
{
    if (m_all->isHidden())
        return *m_one;
    return *m_all;
}

FigureContent PowerCutTab::figureContent() const
{
    return shown().figureContent();
}

QList<std::pair<QString, Sheet>> PowerCutTab::sheets() const
{
    return shown().sheets();
}

} // namespace retrylab
