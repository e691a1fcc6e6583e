#include "pages/lecture/presenting/textslides.h"

#include "pages/lab/lablayout.h"
#include "pages/lecture/presenting/commitslide.h"
#include "pages/lecture/presenting/textslideview.h"
#include "views/guarantees/guaranteepanel.h"
#include "views/guarantees/guaranteeview.h"

namespace retrylab {

TextSlides::TextSlides(LabLayout &layout, QString workerProgram) : m_layout(layout), m_workerProgram(std::move(workerProgram)) {}

void TextSlides::show(const SavedRun &slide, bool isFirst)
{
    if (!m_view) {
        m_view = new TextSlideView;
        m_layout.addTextSlide(m_view);
    }
    const Slide texts = slideOf(slide);
    QWidget *picture = pictureOf(slide);
    m_view->setPicture(picture);
    m_view->setSlide(texts.title, texts.caption, isFirst && !picture);
}

Slide TextSlides::captionOf(const SavedRun &slide)
{
    if (!slide.commitCut && !slide.isGuaranteeTable())
        return {};
    return {slideTitle(slide), {}, {}, slideOptions(slide)};
}

/// Null for a slide with only text.
QWidget *TextSlides::pictureOf(const SavedRun &slide)
{
    if (slide.commitCut) {
        if (!m_commit)
            m_commit = new CommitSlide(m_workerProgram);
        m_commit->setCut(*slide.commitCut);
        return m_commit;
    }
    if (!slide.isGuaranteeTable())
        return nullptr;
    if (!m_guarantees) {
        m_guarantees = new GuaranteePanel(m_workerProgram, GuaranteePanel::Fit::Scale);
        m_guarantees->source().setTable(chapterTable());
        connect(&m_guarantees->view(), &GuaranteeView::counterexampleChosen, this, &TextSlides::counterexampleChosen);
    }
    return m_guarantees;
}

} // namespace retrylab
