#include "pages/lecture/presenting/textslides.h"

#include "pages/lab/lablayout.h"
#include "pages/lecture/presenting/commitslide.h"
#include "pages/lecture/presenting/textslideview.h"
#include "views/guarantees/guaranteepanel.h"
#include "views/guarantees/guaranteeview.h"

namespace retrylab {

TextSlides::TextSlides(LabLayout &layout, QString workerProgram) : m_layout(layout), m_workerProgram(std::move(workerProgram)) {}

void TextSlides::enter(const SavedRun &slide, bool isAtEnd)
{
    m_playsCommit = slide.commitCut.has_value();
    if (!slide.commitCut)
        return;
    if (!m_commit)
        m_commit = new CommitSlide(m_workerProgram);
    m_commit->start(*slide.commitCut, isAtEnd);
}

bool TextSlides::turnFrame(int by)
{
    return m_playsCommit && m_commit->turnFrame(by);
}

bool TextSlides::isBeforeCut() const
{
    return m_playsCommit && m_commit->isBeforeCut();
}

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
    if (slide.commitCut)
        return m_commit;
    if (!slide.isGuaranteeTable())
        return nullptr;
    if (!m_guarantees) {
        m_guarantees = new GuaranteePanel(m_workerProgram, GuaranteePanel::Fit::Scale);
        connect(&m_guarantees->view(), &GuaranteeView::counterexampleChosen, this, &TextSlides::counterexampleChosen);
    }
    const GuaranteeTable wanted = slide.guarantees.value_or(chapterTable()), &shown = m_guarantees->source().table();
    if (shown.rows.isEmpty() || shown.settings != wanted.settings)
        m_guarantees->source().setTable(wanted);
    return m_guarantees;
}

} // namespace retrylab
