// The time of one frame of a TimelineView, which shows a real run while it is rewound, while it grows and while it is resized.

#include "figures.h"
#include "model/experiment/clientmode.h"
#include "support/labtest.h"
#include "views/timeline/timelineview.h"

#include <QApplication>

#include <algorithm>
#include <functional>

using namespace retrylab;
using namespace retrylab::bench;

namespace {

constexpr int kMaxFrames = 100, kRounds = 3;
constexpr double kTargetMs = 8;
constexpr QSize kViewSize(900, 400);

/// Each frame counts with its fastest round, which leaves out what else the machine was doing.
bool reportFrames(const QString &what, qsizetype count, const std::function<void()> &restart,
                  const std::function<void(int)> &change)
{
    const auto paint = [] {
        for (int pass = 0; pass < 2; ++pass) // The first may only ask for a repaint.
            QCoreApplication::processEvents();
    };
    QList<double> each(count, 1e9);
    for (int round = 0; round < kRounds; ++round) {
        restart();
        paint();
        for (int frame = 0; frame < count; ++frame) {
            const double before = workedMs();
            change(frame);
            paint();
            each[frame] = std::min(each[frame], workedMs() - before);
        }
    }
    const double high = percentile(each, 0.99);
    return line(what, ms(median(each)), QString("p99 %1").arg(ms(high)), QString("under %1 ms").arg(kTargetMs), high < kTargetMs);
}

bool reportRun(const QString &name, const Experiment &experiment)
{
    const Timeline whole = LabTest().run(experiment);
    const qsizetype events = whole.events().size(), frames = std::min<qsizetype>(events, kMaxFrames);
    const QString what = QString("%1, %2 events: ").arg(name).arg(events);
    Timeline growing;
    TimelineView view;
    view.show();
    const auto show = [&view](const Timeline &timeline) {
        view.resize(kViewSize);
        view.setTimeline(&timeline);
    };
    const auto showWhole = [&] { show(whole); };
    const auto showStart = [&] {
        growing.start(whole.experiment());
        show(growing);
    };
    const auto grow = [&](int frame) {
        const qsizetype end = events * (frame + 1) / frames;
        for (const qsizetype size : {end - 1, end}) { // After a large batch alone, the view would put off its refresh.
            if (growing.events().size() == size)
                continue;
            while (growing.events().size() < size)
                growing.append(whole.events()[growing.events().size()]);
            view.eventsAppended();
        }
    };
    bool met = reportFrames(what + "rewinding", frames, showWhole, [&](int frame) { view.setPosition(events * frame / frames); });
    met &= reportFrames(what + "growing", frames, showStart, grow);
    return reportFrames(what + "resizing", frames, showWhole, [&](int frame) { view.resize(kViewSize + QSize(frame + 1, 0)); }) &&
           met;
}

Experiment withClients(QStringView design, const std::optional<QString> &killPoint, int clients, int requestsEach = 1)
{
    Experiment experiment = LabTest::experiment(design, killPoint);
    experiment.clients = clients;
    experiment.requestsEach = requestsEach;
    experiment.policy.jitter = 50;
    return experiment;
}

} // namespace

int main(int argc, char *argv[])
{
    if (!qEnvironmentVariableIsSet("DISPLAY"))
        qputenv("QT_QPA_PLATFORM", "offscreen");
    const QApplication app(argc, argv);
    Experiment traffic = LabTest::experiment(u"effect-first"), race = withClients(u"effect-first", "before-insert-record", 200);
    setClientsWithDefaults(traffic, 5, ClientMode::Continuous);
    traffic.trafficRequests = 300;
    race.sharedRequest = true;

    heading();
    bool met = reportRun("1 client", withClients(u"outbox", "before-commit", 1));
    met &= reportRun("traffic", traffic);
    met &= reportRun("200 racing clients", race);
    met &= reportRun("10 clients", withClients(u"effect-first", "before-insert-record", 10));
    met &= reportRun("200 clients", withClients(u"effect-first", "before-insert-record", 200));
    if (QApplication::arguments().contains("--large"))
        met &= reportRun("100 clients, 250 requests each", withClients(u"one-commit", {}, 100, 250));
    return met ? 0 : 1;
}
