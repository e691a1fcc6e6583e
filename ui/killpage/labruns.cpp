// Kept and earlier runs on the page "Kill a process".
#include "killpage/choicebar.h"
#include "killpage/deliverybar.h"
#include "killpage/headlinebar.h"
#include "killpage/labview.h"
#include "killpage/runlist.h"
#include "killpage/sidebyside.h"
#include "killpage/timelinepanel.h"
#include "widgets/elidedlabel.h"
#include "widgets/scaledfont.h"

#include <QHBoxLayout>
#include <QSplitter>

namespace retrylab {

/// Only when there are any: most who start the window have none.
void LabView::makeRunList()
{
    m_kept = new RunList;
    m_kept->setFixedWidth(fontMetrics().height() * 14);
    m_wide->insertWidget(0, m_kept);
    m_keptWords = new ElidedLabel; // The proof must stay in sight below it.
    m_keptWords->setObjectName(QStringLiteral("keptWords"));
    qobject_cast<QVBoxLayout *>(layout())->insertWidget(1, m_keptWords); // Below the headline.
    const auto tell = [this](const QString &words) {
        m_keptWords->setText(words);
        m_keptWords->setToolTip(words);
        QFont large = scaledFont(font(), 1.3);
        large.setBold(true);
        m_keptWords->setFont(large);
        m_keptWords->setVisible(!words.isEmpty());
    };
    connect(m_kept, &RunList::picked, this, &LabView::showKept);
    connect(m_kept, &RunList::picked, m_keptWords, [tell](const SavedRun &run) { tell(run.words); });
    connect(m_kept, &RunList::wordsChanged, m_keptWords, tell);
    connect(m_kept, &RunList::cleared, this, &LabView::leaveRuns);
    connect(m_story, &TimelinePanel::lectureWanted, m_kept, &RunList::comeBack);
    connect(m_kept, &RunList::besideWanted, this, &LabView::showBeside);
    connect(m_kept, &RunList::addWanted, this, [this] {
        if (auto run = figureContent().run) {
            if (!m_isLive)
                run->events += m_toCome;
            m_kept->add({{*run}}, false);
        }
    });
}

void LabView::showRunParts()
{
    const bool isOne = !isSideBySide();
    for (QWidget *part : std::initializer_list<QWidget *>{m_headline, m_columns})
        part->setVisible(isOne);
    m_choices->setVisible(isOne && m_parts >= Parts::Choices);
    if (m_kept)
        m_kept->setVisible(isOne && !m_presenting && !m_keptFrom.isEmpty());
}

RunList &LabView::showRuns(const QList<SavedRun> &runs, const QString &from)
{
    if (!m_kept)
        makeRunList();
    endBeside();
    const bool isFirst = m_keptFrom.isEmpty();
    m_keptFrom = from;
    showParts();
    m_kept->add(runs, isFirst);
    beginKept();
    return *m_kept;
}

/// Before a class it begins with the beginning.
void LabView::beginKept()
{
    if (m_pair)
        m_pair->setPresenting(m_presenting);
    if (m_presenting && m_showsKept && !m_isLive && m_kept->current())
        showKept(*m_kept->current(), true);
}

/// Who picks one sees how it has ended. A lecture goes on with the beginning of the next one, and gives nothing away.
void LabView::showKept(const SavedRun &run, bool isNext)
{
    borrowSettings(run.recording.experiment, [] { return RunList::tr("Saved runs"); });
    const Recording beginning{run.recording.experiment, run.recording.file, run.recording.events.first(1)};
    showCase({}, isNext ? beginning : run.recording);
    m_showsKept = true;
    if (isNext)
        m_toCome = run.recording.events.sliced(1);
    showHeading();
}

/// Up to what changes the sentence above; after the end, the next run. After the last one nothing begins by itself.
bool LabView::tellMore()
{
    if (m_toCome.isEmpty())
        return m_kept->go(1) || true;
    m_toldQuestion.reset(); // Whoever goes on has no answer.
    const QString before = headlineNow(m_case.latest()).text;
    do {
        m_case.append(m_toCome.takeFirst());
        m_position = m_case.events().size();
        if (m_asks)
            m_toldQuestion = questionNow(m_case.latest(), m_case.events().constLast());
    } while (!m_toldQuestion && !m_toCome.isEmpty() && headlineNow(m_case.latest()).text == before);
    grow();
    return true;
}

/// From the moment that is shown. Who has chosen another kill point since means what comes after it.
void LabView::resume(bool withMessages, const std::function<void(Run &)> &then)
{
    Recording earlier{shown().experiment(), m_session.file(), shown().events() + (m_isLive ? QList<Event>() : m_toCome)};
    const Experiment &chosen = experiment();
    if (!shown().at(m_position).kill() && chosen.design == earlier.experiment.design) {
        earlier.experiment.killGap = chosen.killGap;
        earlier.experiment.killOp = chosen.killOp;
        earlier.experiment.relayKillGap = chosen.relayKillGap;
    }
    earlier.experiment.messages = earlier.experiment.messages || withMessages;
    qsizetype after = m_position;
    while (withMessages && after > 1 && earlier.events[after - 1].kind == EventKind::WorkerStarted)
        --after; // A worker starts when the request has arrived.
    m_session.resume(earlier, after, then);
    showLive();
}

// ---- messages ----

/// What is on its way at the moment that is shown, unless it goes on by itself.
void LabView::showMessages(const Moment &moment)
{
    const bool isPresent = m_isLive && m_follows;
    const bool isMoving = isPresent && (m_session.state() == LabSession::State::Running || !moment.experiment().messages);
    const bool isTold = m_presenting && !isPresent;
    m_story->messages().setMessages(isMoving || isTold || isAsking() ? QList<Moment::OnItsWay>() : moment.onTheWay(), isPresent);
}

/// With the run that rests there, or with one that is taken up from there.
void LabView::onMessage(const std::function<void(Run &)> &what)
{
    if (m_isLive && m_follows)
        m_session.onPausedRun(what);
    else
        resume(true, what);
}

void LabView::leaveRuns()
{
    m_keptFrom.clear();
    m_keptWords->hide();
    showParts();
    giveBack();
    showLive();
}

// ---- two of them ----

bool LabView::isSideBySide() const
{
    return m_pair && !m_pair->isHidden();
}

/// Instead of all else on the page. One alone is shown with the live run.
void LabView::showBeside(QList<SavedRun> runs)
{
    const Timeline &live = m_session.timeline();
    if (runs.size() == 1 && live.latest().clients().isEmpty())
        return Q_EMIT failed(
            {ErrorCode::BadArgument, tr("There is no recent run to compare with. Select two runs in the list."), {}});
    if (runs.size() == 1)
        runs.append(SavedRun{{live.experiment(), m_session.file(), live.events()}});
    if (!m_pair) {
        m_pair = new SideBySide;
        m_wide->addWidget(m_pair, 1);
        connect(m_pair, &SideBySide::closed, this, [this] {
            endBeside();
            m_kept->takeKeys();
        });
    }
    m_pair->show();
    m_keptWords->hide(); // Each has its own there.
    showParts();
    m_pair->setPresenting(m_presenting);
    m_pair->setRuns(runs[0], runs[1]);
}

void LabView::endBeside()
{
    if (!isSideBySide())
        return;
    m_pair->hide();
    showParts();
    m_keptWords->setVisible(m_showsKept && !m_keptWords->text().isEmpty());
}

} // namespace retrylab
