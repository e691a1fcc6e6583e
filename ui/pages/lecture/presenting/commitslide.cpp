#include "pages/lecture/presenting/commitslide.h"

#include "views/durability/commitpicture.h"
#include "views/durability/pagetilesview.h"

#include <QHideEvent>

namespace retrylab {

CommitSlide::CommitSlide(const QString &workerProgram) : m_source(workerProgram), m_picture(new CommitPicture)
{
    m_picture->setParent(this);
    m_picture->viewer().tiles()->allowSmallerLabels();
    connect(&m_source, &CommitSource::changed, this, &CommitSlide::showCut);
    connect(&m_picture->viewer(), &CommitViewer::changed, this, &CommitSlide::fit);
}

void CommitSlide::setCut(const CommitCut &cut)
{
    if (std::exchange(m_cut, cut) == cut)
        return;
    m_source.setWanted({cut.settings()});
    showCut();
}

void CommitSlide::showCut()
{
    if (m_cut)
        m_picture->viewer().show(ShownCommit::at(m_source.find(m_cut->settings()), *m_cut));
}

void CommitSlide::fit()
{
    constexpr int smallest = 8, linesOfHeight = 22;
    QFont sized;
    for (int pixels = std::max(smallest, height() / linesOfHeight); pixels >= smallest; --pixels) {
        sized.setPixelSize(pixels);
        m_picture->setFont(sized);
        if (m_picture->heightForWidth(width()) <= height())
            break;
    }
    m_picture->resize(size());
}

void CommitSlide::hideEvent(QHideEvent *event)
{
    if (!event->spontaneous())
        showCut();
    QWidget::hideEvent(event);
}

void CommitSlide::resizeEvent(QResizeEvent *event)
{
    fit();
    QWidget::resizeEvent(event);
}

} // namespace retrylab
