#include "pages/durability/powercuttab.h"

#include "pages/durability/commitview.h"
#include "pages/durability/levelsview.h"

#include <QVBoxLayout>

namespace retrylab {

PowerCutTab::PowerCutTab(const QString &workerProgram, const FileSettings &settings, QWidget *parent)
    : PageView(parent), m_one(new CommitView(workerProgram)), m_all(new LevelsView)
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_one);
    layout->addWidget(m_all);
    m_all->hide();
    m_one->setSettings(settings);

    connect(m_one, &CommitView::allRequested, this, [this](const FileSettings &present) {
        m_one->hide();
        m_all->show();
        m_all->pointAt(present);
        Q_EMIT startActionChanged();
    });
    connect(m_all, &LevelsView::backRequested, this, &PowerCutTab::showOne);
    connect(m_all, &LevelsView::cellChosen, this, [this](const FileSettings &chosen) {
        m_one->setSettings(chosen);
        showOne();
    });
    connect(m_one, &CommitView::runRequested, this, &PowerCutTab::runRequested);
    connect(m_all, &LevelsView::ended, this, &PowerCutTab::startActionChanged);
    connect(m_all, &LevelsView::failed, this, &PowerCutTab::failed);
    connect(m_one, &CommitView::modelRequested, this, &PowerCutTab::modelRequested);
    connect(m_all, &LevelsView::modelRequested, this, &PowerCutTab::modelRequested);
}

void PowerCutTab::showOne()
{
    m_all->hide();
    m_one->show();
    m_one->phases()->setFocus(); // Otherwise the focus would jump away from the hidden view.
    Q_EMIT startActionChanged();
}

void PowerCutTab::start()
{
    if (m_all->isHidden())
        m_one->runAgain();
    else if (m_all->isMeasuring())
        m_all->cancel();
    else
        m_all->measure();
    Q_EMIT startActionChanged();
}

PageView::StartAction PowerCutTab::startAction() const
{
    return !m_all->isHidden() && m_all->isMeasuring() ? StartAction::Stop : StartAction::Run;
}

/// Moves the cut. The table has no order to step through.
void PowerCutTab::step(int by)
{
    if (m_all->isHidden())
        press(m_one->phases(), by > 0 ? Qt::Key_Down : Qt::Key_Up);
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
