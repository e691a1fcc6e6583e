#include "pages/lecture/editor/slidecolumn.h"

#include "pages/lecture/document/lecturedocument.h"
#include "widgets/card.h"
#include "widgets/segmentedcontrol.h"
#include "widgets/textwidgets.h"

#include <QEvent>

namespace retrylab {

namespace {
enum SideSegment { QuestionSegment, AnswerSegment, SideSegmentCount };
} // namespace

SlideColumn::SlideColumn(const LectureDocument &document, const QString &workerProgram, SlidePreview::Renderer renderer)
    : m_document(document), m_guarantees(workerProgram), m_commits(workerProgram),
      m_side(new SegmentedControl("slideSide", SideSegmentCount)), m_preview(new SlidePreview(std::move(renderer))),
      m_note(new NoteLabel), m_nextPage(new LinkButton("nextSlidePage")), m_changeRun(new LinkButton("changeSlideRun"))
{
    m_guarantees.setTable(chapterTable());
    m_side->setCurrent(QuestionSegment);
    QSizePolicy keepsRoom = m_side->sizePolicy(); // The slide must not move when a text slide is selected.
    keepsRoom.setRetainSizeWhenHidden(true);
    m_side->setSizePolicy(keepsRoom);
    m_note->setObjectName(QStringLiteral("slideNote"));
    m_note->setWordWrap(true);
    m_note->setAlignment(Qt::AlignHCenter);
    QVBoxLayout *column = makePageLayout(*this);
    column->addWidget(m_side, 0, Qt::AlignHCenter);
    column->addWidget(m_preview);
    column->addWidget(m_note);
    column->addWidget(m_nextPage, 0, Qt::AlignHCenter);
    column->addWidget(m_changeRun, 0, Qt::AlignHCenter);
    column->addStretch(1);

    connect(&document, &LectureDocument::currentChanged, this, &SlideColumn::search);
    connect(&m_guarantees, &GuaranteeSource::changed, this, &SlideColumn::showSlide);
    connect(&m_commits, &CommitSource::changed, this, &SlideColumn::showSlide);
    connect(m_side, &SegmentedControl::picked, this, [this](int side) {
        showSlide();
        if (side == AnswerSegment)
            Q_EMIT answerPicked();
    });
    connect(m_preview, &SlidePreview::pageShown, this, &SlideColumn::retranslate);
    connect(m_nextPage, &QToolButton::clicked, this,
            [this] { m_preview->setPage((m_preview->page() + 1) % m_preview->pageCount()); });
    connect(m_changeRun, &QToolButton::clicked, this, &SlideColumn::labWanted);
    showSlide();
}

void SlideColumn::setAnswerShown(bool shown)
{
    if (shown == (m_side->current() == AnswerSegment))
        return;
    m_side->setCurrent(shown ? AnswerSegment : QuestionSegment);
    showSlide();
}

std::optional<SavedRun> SlideColumn::computedSlide() const
{
    if (!m_document.current())
        return std::nullopt;
    SavedRun slide = *m_document.current();
    if (slide.commitCut)
        slide.commit = m_commits.find(slide.commitCut->settings());
    if (slide.isGuaranteeTable())
        slide.guarantees = m_guarantees.table();
    return slide;
}

void SlideColumn::search()
{
    const SavedRun *slide = m_document.current();
    m_guarantees.setActive(isVisible() && slide && slide->isGuaranteeTable());
    m_commits.setWanted(slide && slide->commitCut ? QList{slide->commitCut->settings()} : QList<FileSettings>());
    showSlide();
}

void SlideColumn::showSlide()
{
    const std::optional<SavedRun> slide = computedSlide();
    const bool hasRun = slide && !slide->isText();
    m_side->setVisible(hasRun);
    m_changeRun->setVisible(hasRun);
    std::optional<SlideSide> side;
    if (slide)
        side = SlideSide{*slide, m_document.currentRow(), m_document.count(), m_side->current() == AnswerSegment};
    m_preview->setSide(side);
    retranslate();
}

QString SlideColumn::note() const
{
    const SavedRun *slide = m_document.current();
    if (!slide)
        return tr("The lecture has no slides. Add one below the list, or finish a run in the Lab and click “Add to lecture”.");
    if (slide->commitCut && !m_commits.find(slide->commitCut->settings()))
        return m_commits.error() ? m_commits.error()->text() : tr("Recording the commit for the picture…");
    if (slide->isGuaranteeTable() && m_guarantees.isSearching())
        return tr("The designs are still being tested, and the table fills in.");
    if (m_preview->pageCount() > 1)
        return tr("The trace is too long for one slide. This is page %1 of %2.")
            .arg(m_preview->page() + 1)
            .arg(m_preview->pageCount());
    return slide->isText()
               ? tr("The slide as it is exported.")
               : tr("The slide as it is exported. In a presentation, each Page Down plays its run to the next key moment.");
}

void SlideColumn::retranslate()
{
    m_side->setAccessibleName(tr("Side of the slide"));
    m_side->setSegment(QuestionSegment, tr("Question"), tr("What the class sees before the run"));
    m_side->setSegment(AnswerSegment, tr("Answer", "side of a slide"), tr("What the class sees after the run"));
    m_note->setText(note());
    m_nextPage->setText(tr("Show the next page"));
    m_nextPage->setVisible(m_preview->pageCount() > 1);
    m_changeRun->setText(tr("Change its run in the Lab"));
    m_changeRun->setToolTip(tr("Open this run in the Lab, where you can replace it with another one"));
}

bool SlideColumn::event(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    else if (event->type() == QEvent::Show)
        search();
    else if (event->type() == QEvent::Hide)
        m_guarantees.setActive(false);
    return QWidget::event(event);
}

} // namespace retrylab
