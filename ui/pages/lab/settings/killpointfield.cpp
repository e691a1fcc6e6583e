#include "pages/lab/settings/killpointfield.h"

#include "model/experiment/tellinggap.h"
#include "pages/lab/settings/killpointlist.h"
#include "pages/lab/settings/targetbutton.h"
#include "pages/lab/state/experimentmodel.h"
#include "pages/lab/state/killpointoutcomes.h"
#include "widgets/segmentedcontrol.h"
#include "widgets/textwidgets.h"

#include <QBoxLayout>
#include <QEvent>
#include <QMenu>
#include <QScrollArea>
#include <QScrollBar>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

/// Takes the height that the other controls leave, but at least four lines.
class ListScrollArea : public QScrollArea
{
public:
    QSize sizeHint() const override { return minimumSizeHint(); }
    QSize minimumSizeHint() const override { return {0, 4 * fontMetrics().height()}; }
};

/// Returns -1 if no outcome that is shown does harm.
int firstHarmfulPoint(const QList<KillPointList::Result> &results)
{
    const auto found = std::ranges::find_if(results, [](const KillPointList::Result &result) {
        return result.outcome && !result.awaitsPrediction && isBad(result.outcome->verdict);
    });
    return found == results.end() ? -1 : int(found - results.begin());
}

KillPointField::Segment segmentOf(const Fault &fault)
{
    if (fault.place)
        return fault.cutsPower() ? KillPointField::PowerCut : KillPointField::Kill;
    return fault.losesReply ? KillPointField::LostReply : KillPointField::None;
}

} // namespace

KillPointField::KillPointField(ExperimentModel &settings, KillPointOutcomes &outcomes)
    : m_settings(settings), m_outcomes(outcomes), m_title(new SectionTitle), m_boxNote(new NoteLabel), m_caption(new NoteLabel),
      m_fault(new SegmentedControl("failure", None + 1)), m_list(new KillPointList), m_scroll(new ListScrollArea),
      m_target(new TargetButton)
{
    m_caption->setObjectName(u"outcomeCaption"_s);
    for (QLabel *note : {m_boxNote, m_caption}) {
        note->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
        note->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    }
    m_scroll->setWidget(m_list);
    m_scroll->setWidgetResizable(true);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);

    auto *heading = new QHBoxLayout;
    heading->addWidget(m_title);
    heading->addWidget(m_boxNote, 1);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(3);
    column->addLayout(heading);
    column->addWidget(m_fault);
    column->addWidget(m_caption);
    column->addWidget(m_scroll, 1);
    column->addWidget(m_target);

    const auto setPlace = [this](const FaultPlace &place) {
        m_settings.edit([&place](Experiment &experiment) { experiment.fault.place = place; });
    };
    connect(m_list, &KillPointList::picked, this,
            [this, setPlace](const FaultPlace &place) { place ? setPlace(place) : chooseFault(None); });
    connect(m_list, &KillPointList::linkActivated, this, &KillPointField::askForPrediction);
    connect(m_fault, &SegmentedControl::picked, this, [this](int segment) { chooseFault(Segment(segment)); });
    connect(m_target, &TargetButton::anywherePicked, this, [setPlace] { setPlace(FaultPlace::anywhere()); });
    connect(m_target, &TargetButton::picked, this, [this](const FaultTarget &target) {
        m_settings.edit([&target](Experiment &experiment) { experiment.fault.target = target; });
    });
    connect(m_scroll->verticalScrollBar(), &QScrollBar::rangeChanged, this, &KillPointField::revealKillPoint,
            Qt::QueuedConnection);
    connect(&settings, &ExperimentModel::changed, this, &KillPointField::showSettings);
    connect(&outcomes, &KillPointOutcomes::changed, this, &KillPointField::showOutcomes);
    retranslate();
}

void KillPointField::showSettings()
{
    const Experiment &experiment = m_settings.current();
    if (experiment.fault.place)
        m_lastWithCrash = experiment;
    const Segment segment = segmentOf(experiment.fault);
    m_fault->setCurrent(segment);
    m_list->setExperiment(experiment);
    m_target->setExperiment(experiment);
    if (std::exchange(m_shownSegment, segment) != segment)
        showOutcomes(); // They stay the same, but their caption does not.
    QMetaObject::invokeMethod(this, &KillPointField::revealKillPoint, Qt::QueuedConnection); // After the list has its new height.
}

/// Also shows the first point that does harm, if both fit. Otherwise a short list could look harmless.
void KillPointField::revealKillPoint()
{
    const int line = fontMetrics().height();
    if (const int reply = int(m_settings.current().design.steps.indexOf(Step::Reply)); m_shownSegment == LostReply && reply >= 0)
        return m_scroll->ensureVisible(0, m_list->stepCentre(reply).y(), 0, line);
    const bool hasHarm = m_firstHarmfulPoint >= 0 && m_firstHarmfulPoint < m_list->itemCount();
    if (hasHarm)
        m_scroll->ensureVisible(0, m_list->pointCentre(m_firstHarmfulPoint).y(), 0, line);
    if (const int point = m_list->currentItem(); point >= 0)
        m_scroll->ensureVisible(0, m_list->pointCentre(point).y(), 0, hasHarm ? line / 2 : 2 * line);
}

/// A kill and a power cut always have a kill point, so that the run contains the crash that the control names.
void KillPointField::chooseFault(Segment segment)
{
    m_settings.edit([this, segment](Experiment &experiment) {
        FaultPlace &place = experiment.fault.place;
        experiment.fault.setCutsPower(segment == PowerCut);
        experiment.fault.losesReply = segment == LostReply;
        if (segment == None || segment == LostReply) {
            place = {};
        } else if (!place) {
            const bool fits = m_lastWithCrash.design == experiment.design &&
                              (experiment.isTraffic() || !m_lastWithCrash.fault.place.isAnywhere());
            place = fits ? m_lastWithCrash.fault.place : FaultPlace::beforeStep(tellingGap(experiment.design));
        }
    });
}

void KillPointField::showOutcomes()
{
    using enum KillPointOutcomes::Visibility;
    const KillPointResults shown = m_outcomes.shown();
    QList<KillPointList::Result> results;
    int predicted = 0, correct = 0;
    const bool showsOutcomes = m_outcomes.visibility() == Shown && m_shownSegment != LostReply;
    if (showsOutcomes) {
        const QHash<int, Judgement> ofSteps = shown.ofSteps(), ofRelay = shown.ofRelay();
        const int own = shown.design().killPointCount();
        for (int point = 0; point < shown.cases.size(); ++point) {
            KillPointList::Result result{
                {}, m_outcomes.predictionAt(point), m_outcomes.awaitsPrediction(point), m_outcomes.isRunning()};
            if (point < own ? ofSteps.contains(point) : ofRelay.contains(point - own))
                result.outcome = point < own ? ofSteps[point] : ofRelay[point - own];
            predicted += result.prediction && result.outcome ? 1 : 0;
            correct += result.prediction && result.prediction == shown.outcomes.value(point).verdict ? 1 : 0;
            results << result;
        }
    }
    m_list->setResults(results);
    if (const int point = firstHarmfulPoint(results); std::exchange(m_firstHarmfulPoint, point) != point && point >= 0)
        revealKillPoint();

    const QString caption = predicted > 0 ? tr("you were right at %1 of %2").arg(correct).arg(predicted) : captionOf(shown);
    m_caption->setText(showsOutcomes ? caption : QString());
}

QString KillPointField::captionOf(const KillPointResults &shown) const
{
    const bool cutsPower = m_settings.current().fault.cutsPower();
    if (m_shownSegment == None && !cutsPower)
        return tr("outcome if killed there");
    if (shown.harmsWithoutKill())
        return cutsPower ? tr("harm occurs even without the cut") : tr("harm occurs even without the kill");
    return cutsPower ? tr("worst outcome of a run") : tr("outcome of a run");
}

void KillPointField::askForPrediction(int point)
{
    auto *menu = new QMenu(this);
    menu->setObjectName(u"predict"_s);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addAction(tr("Outcome after the retry:"))->setEnabled(false);
    for (const Verdict verdict : m_outcomes.predictableVerdicts())
        menu->addAction(verdictWord(verdict), this, [this, point, verdict] { m_outcomes.predict(point, verdict); });
    menu->popup(m_list->mapToGlobal(m_list->noteRect(point).bottomLeft()));
}

void KillPointField::retranslate()
{
    m_title->setText(tr("Fault"));
    m_boxNote->setText(tr("a box is one commit"));
    m_fault->setAccessibleName(m_title->text());
    m_fault->setSegment(Kill, tr("Kill"), tr("At the kill point, kill the worker. The machine keeps running."));
    m_fault->setSegment(LostReply, tr("Lost reply"), tr("The worker finishes, but its reply never reaches the client."));
    m_fault->setSegment(PowerCut, tr("Power cut"),
                        tr("At the kill point, simulate a power cut: every worker dies, and unsynced writes may be lost. "
                           "The run uses a temporary copy of the lab file."));
    m_fault->setSegment(None, tr("None"), tr("Run without a fault"));
    showOutcomes();
}

void KillPointField::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace retrylab
