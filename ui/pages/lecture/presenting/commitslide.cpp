#include "pages/lecture/presenting/commitslide.h"

#include "narration/commitframes.h"
#include "views/durability/commitpicture.h"
#include "widgets/linebreaks.h"
#include "widgets/screenreader.h"

#include <QLabel>

using namespace Qt::StringLiterals;

namespace retrylab {

CommitSlide::CommitSlide(const QString &workerProgram)
    : m_source(workerProgram), m_picture(new CommitPicture), m_step(new QLabel(m_picture))
{
    m_picture->setParent(this);
    m_picture->viewer().tiles()->allowSmallerLabels();
    m_picture->viewer().tiles()->hideLegend();
    m_step->setObjectName(u"commitStep"_s);
    m_step->setWordWrap(true);
    m_step->setAlignment(Qt::AlignTop);
    connect(&m_source, &CommitSource::changed, this, &CommitSlide::showCommit);
    connect(&m_picture->viewer(), &CommitViewer::changed, this, &CommitSlide::showFrame);
}

void CommitSlide::start(const CommitCut &cut, bool isAtEnd)
{
    m_cut = cut;
    m_startsAtEnd = isAtEnd;
    m_source.setWanted({cut.settings()});
    showCommit();
}

/// A press while the commit is being recorded must not skip the slide.
bool CommitSlide::turnFrame(int by)
{
    return m_picture->viewer().turnFrame(by) || (by > 0 && m_source.isBusy());
}

bool CommitSlide::isBeforeCut() const
{
    return m_picture->viewer().shown().moment.has_value();
}

void CommitSlide::showCommit()
{
    ShownCommit shown = ShownCommit::at(m_source.find(m_cut.settings()), m_cut);
    if (!m_startsAtEnd)
        shown.moment = 0;
    m_picture->viewer().show(shown);
}

void CommitSlide::showFrame()
{
    const ShownCommit &shown = m_picture->viewer().shown();
    m_step->clear();
    if (shown.analysis && shown.moment) {
        const CommitFrame frame = healthyFrame(*shown.analysis, *shown.moment);
        const QString detail = frame.step < 0 ? frame.scene.legend : frame.headline.detail;
        m_step->setText(u"<b>%1</b><br>%2"_s.arg(frame.headline.text.toHtmlEscaped(), withNoBreakSpaces(detail).toHtmlEscaped()));
        speak(*this, frame.headline.whole(), Speak::Debounced);
    }
    m_step->setVisible(isBeforeCut());
    fit();
}

bool CommitSlide::fitsAt(int pixels)
{
    constexpr int linesOfStep = 4;
    constexpr qreal leastListHeight = 0.85; // Of its usual height.
    QFont sized;
    sized.setPixelSize(pixels);
    m_picture->setFont(sized);
    const CommitViewer &viewer = m_picture->viewer();
    const QSize list = viewer.steps()->sizeHint();
    const int line = m_picture->fontMetrics().height(), beside = width() - list.width() - line;
    if (beside < viewer.tiles()->minimumSizeHint().width() || list.height() * leastListHeight > height())
        return false;
    const int below = height() - viewer.tiles()->heightForWidth(beside) - line / 2;
    viewer.outcomes()->setBrief(false);
    if (viewer.outcomes()->heightForWidth(beside) > below)
        viewer.outcomes()->setBrief(viewer.outcomes()->itemCount() > 2);
    return std::max(viewer.outcomes()->heightForWidth(beside), linesOfStep * line) <= below;
}

void CommitSlide::fit()
{
    constexpr int smallest = 8, linesOfHeight = 22;
    int pixels = std::max(smallest, height() / linesOfHeight);
    while (!fitsAt(pixels) && pixels > smallest)
        --pixels;
    m_picture->resize(size());
    m_picture->arrange();
    m_step->setGeometry(QRect(m_picture->viewer().outcomes()->pos(), rect().bottomRight()));
}

void CommitSlide::resizeEvent(QResizeEvent *event)
{
    fit();
    QWidget::resizeEvent(event);
}

} // namespace retrylab
