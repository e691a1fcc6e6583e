#include "model/history/timeline.h"
#include "narration/why.h"
#include "support/labtest.h"

#include <QLocale>
#include <QRandomGenerator>

#include <algorithm>

using namespace retrylab;

namespace {

Event at(EventKind kind, int worker = -1)
{
    Event event;
    event.kind = kind;
    event.worker = worker;
    event.client = 0;
    event.tryNo = 1;
    return event;
}

QString summaryOf(const Moment &m)
{
    QString text = QStringLiteral("%1 jobs %2 records %3 verdict %4").arg(m.eventCount()).arg(m.jobs().size())
                       .arg(m.records().size()).arg(verdictId(m.verdict()));
    for (const WorkerStatus &w : m.workers())
        text += QStringLiteral(" w%1:%2:%3").arg(int(w.phase)).arg(w.step).arg(w.ghostJobs.size());
    for (const Moment::Client &c : m.clients())
        text += QStringLiteral(" c%1:%2").arg(int(c.state)).arg(c.tryNo);
    return text;
}

} // namespace

/// The fold over events: rewinding gives what was there, at any length.
class TestMoment : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void rewindIsTheFoldFromTheStart()
    {
        LabTest lab;
        const Timeline timeline = lab.run(LabTest::experiment(u"effect-first", QStringLiteral("before-insert-record")));
        Moment fold(timeline.experiment());
        QCOMPARE(summaryOf(timeline.at(0)), summaryOf(fold));
        for (qsizetype i = 0; i < timeline.events().size(); ++i) {
            fold.apply(timeline.events()[i]);
            QCOMPARE(summaryOf(timeline.at(i + 1)), summaryOf(fold));
        }
        QCOMPARE(summaryOf(timeline.at(timeline.events().size() + 10)), summaryOf(timeline.latest()));
        QCOMPARE(summaryOf(timeline.at(-3)), summaryOf(Moment(timeline.experiment())));
    }

    void longTimelines()
    {
        Timeline timeline;
        timeline.start({});
        timeline.append(at(EventKind::RunStarted));
        for (int i = 1; i < 40'000; ++i) {
            Event event = at(EventKind::FileRead);
            auto changes = std::make_shared<SeenChanges>();
            changes->rows.jobsAdded = {{i, QString::number(i)}};
            changes->jobOrigins = {{0, 1, 0, 1, QStringLiteral("s"), QStringLiteral("r")}};
            changes->rows.counts = {i, 0};
            event.changes = changes;
            timeline.append(event);
        }
        // Kept moments are thinned out at 8192, 16384 and 32768 events.
        for (int count : {0, 1, 2, 511, 512, 513, 1024, 1500, 4096, 8191, 8192, 8193, 16'384, 16'385, 20'000, 32'767, 32'768, 39'999, 40'000}) {
            const Moment moment = timeline.at(count);
            QCOMPARE(moment.eventCount(), count);
            QCOMPARE(moment.jobs().size(), qMax(0, count - 1));
            QCOMPARE(moment.counts().jobs, qMax(0, count - 1));
        }
    }

    /// Two looks at the file and one that came after both lead to the same rows, whatever came and went between.
    void changesFollowEachOther()
    {
        QRandomGenerator random(5); // Fixed: the same changes every time.
        const auto next = [&random](const Moment &moment) {
            auto changes = std::make_shared<SeenChanges>();
            for (qint64 key = 1; key < 40; ++key) {
                const auto has = [key](const auto &list, auto keyOf) {
                    return std::any_of(list.begin(), list.end(), [&](const auto &entry) { return keyOf(entry) == key; });
                };
                const bool job = has(moment.jobs(), [](const auto &j) { return j.row.id; });
                const bool record = has(moment.records(), [](const auto &r) { return r.row.rowid; });
                const int chance = random.bounded(8);
                if (job && chance < 2)
                    (chance == 0 ? changes->rows.jobsRemoved : changes->rows.jobsDropped).append(key);
                if ((!job && chance == 2) || (job && chance == 0 && key % 2 == 0)) { // Changed where it stood, too.
                    changes->rows.jobsAdded.append({key, QString::number(random.bounded(1000))});
                    changes->jobOrigins.append({int(key), 1, 0, 1, {}, {}});
                }
                if (record && chance < 2)
                    (chance == 1 ? changes->rows.recordsRemoved : changes->rows.recordsDropped).append(key);
                if (!record && chance == 3) {
                    changes->rows.recordsAdded.append({key, "s", QString::number(key % 7), "p", key, 0});
                    changes->recordOrigins.append({int(key), 1, 0, 1, {}, {}});
                }
            }
            changes->rows.counts = {100 + random.bounded(9), 100};
            return changes;
        };
        const auto after = [](Moment moment, std::shared_ptr<const SeenChanges> changes) {
            Event event = at(EventKind::FileChanged);
            event.changes = changes;
            moment.apply(event);
            return moment;
        };
        const auto contents = [](const Moment &moment) {
            QStringList rows{QString::number(moment.counts().jobs)};
            for (const Moment::Job &job : moment.jobs())
                rows << QStringLiteral("%1:%2:%3").arg(job.row.id).arg(job.row.payload).arg(job.origin.worker);
            for (const Moment::Record &record : moment.records())
                rows << QStringLiteral("%1/%2/%3").arg(record.row.rowid).arg(record.row.rid).arg(moment.assessment().recordsOf(record.row));
            return rows;
        };
        Moment moment;
        for (int i = 0; i < 300; ++i) {
            const auto first = next(moment);
            const Moment between = after(moment, first);
            const auto second = next(between);
            const Moment last = after(between, second);
            QCOMPARE(contents(after(moment, std::make_shared<SeenChanges>(first->followedBy(*second)))), contents(last));
            moment = last;
        }
    }

    /// Another program may go on for ever: the number of events does not, and each moment that is offered is as it was.
    void watchedChangesAreToldAsOne()
    {
        Timeline run(false), window;
        run.start({});
        window.start({});
        QList<QString> seen{summaryOf(window.latest())};
        const auto tell = [&](Event event) {
            event = run.folded(event);
            run.append(event);
            window.append(event);
            seen.resize(window.events().size());
            seen.append(summaryOf(window.latest()));
            QCOMPARE(summaryOf(run.latest()), summaryOf(window.latest()));
        };
        tell(at(EventKind::RunStarted));
        for (int i = 1; i <= 2000; ++i) {
            Event event = at(EventKind::FileChanged);
            auto changes = std::make_shared<SeenChanges>();
            changes->rows.jobsAdded = {{i, QString::number(i)}};
            if (i > 10)
                changes->rows.jobsDropped = {i - 10};
            changes->rows.counts = {i, 0};
            event.changes = changes;
            tell(event);
        }
        QCOMPARE(window.events().size(), 1 + Timeline::kMostWatched);
        QCOMPARE(window.events().constLast().times, 2001 - Timeline::kMostWatched);
        QVERIFY(describedEvents(window).contains(QLocale().toString(2001 - Timeline::kMostWatched)));
        QCOMPARE(window.events().constLast().changes->rows.jobsAdded.size(), 10);
        tell(at(EventKind::RecordsDeleted));
        QCOMPARE(window.latest().jobs().size(), 10);
        for (qsizetype i = 0; i < seen.size(); ++i) {
            QCOMPARE(summaryOf(window.at(i)), seen[i]);
            QCOMPARE(summaryOf(run.at(i)), seen[i]);
        }
    }

    /// Out-of-order ids, removals of what is unknown, workers that nobody introduced: no event can break the fold.
    void oddEventsDoNoHarm()
    {
        Moment moment{Experiment()};
        for (int kind = 0; kind <= int(EventKind::Failed); ++kind) {
            Event event = at(EventKind(kind), 3);
            event.request = Request{QStringLiteral("s"), QStringLiteral("r"), QStringLiteral("p")};
            event.reply = Reply{ReplyKind::New, 1, {}};
            event.facts = protocol::StepDone();
            event.error = Error{};
            event.step = 99;
            auto changes = std::make_shared<SeenChanges>();
            changes->rows.jobsAdded = {{5, {}}, {2, {}}};
            changes->rows.jobsRemoved = {17, 5};
            changes->rows.recordsRemoved = {17};
            event.changes = changes;
            moment.apply(event);
        }
        QVERIFY(moment.clients().size() > 0);
    }

    void twoJobsOfOneRequest()
    {
        LabTest lab;
        const Moment moment
            = lab.run(LabTest::experiment(u"effect-first", QStringLiteral("before-insert-record"))).latest();
        QCOMPARE(moment.jobs().size(), 2);
        QVERIFY(moment.jobs()[0].origin.pid != moment.jobs()[1].origin.pid);
        for (const Moment::Job &job : moment.jobs())
            QCOMPARE(moment.assessment().copiesOf(Counted::Jobs, job.origin), 2);
        QCOMPARE(moment.records().constFirst().origin, moment.jobs()[1].origin);
    }
};

RETRYLAB_TEST(TestMoment)
#include "tst_moment.moc"
