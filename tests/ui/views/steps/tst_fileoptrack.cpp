#include "export/textprobe.h"
#include "pages/lab/settings/experimentpanel.h"
#include "support/labtest.h"
#include "views/steps/fileoptrack.h"
#include "widgets/plaincombo.h"
#include "widgets/theme.h"

#include <QPainter>

using namespace retrylab;

/// The file operations of real runs: their picture, and choosing one as the kill point.
class TestFileOpTrack : public QObject
{
    Q_OBJECT

    static constexpr int kCommit = 4, kWidth = 830;

    static QList<QList<FileOp>> opsOf(const Experiment &experiment) { return LabTest().run(experiment).latest().stepOps(); }

    /// Where the line of a kill before this operation starts, or -1 if none is drawn.
    static int killX(const QList<QList<FileOp>> &ops, int step, int op)
    {
        const auto picture = [&ops](const FaultPlace &kill) {
            FileOpTrack track(*findDesign(u"one-commit"), ops, kill);
            track.resize(kWidth, track.sizeHint().height());
            return track.grab().toImage();
        };
        const QImage plain = picture({}), marked = picture(FaultPlace::insideStep(step, op));
        for (int x = 0; x < plain.width(); ++x) {
            if (plain.copy(x, 0, 1, plain.height()) != marked.copy(x, 0, 1, plain.height()))
                return x;
        }
        return -1;
    }

private Q_SLOTS:
    void initTestCase() { applyScheme(Scheme::Light); }

    void showsWhatWasRecorded_data()
    {
        QTest::addColumn<Journal>("journal");
        for (const Journal journal : allJournals())
            QTest::addRow("%s", qPrintable(journalWord(journal))) << journal;
    }
    /// Each operation has its own place, from left to right.
    void showsWhatWasRecorded()
    {
        QFETCH(Journal, journal);
        Experiment experiment = LabTest::experiment();
        experiment.file.journal = journal;
        const auto ops = opsOf(experiment);
        QVERIFY(ops.value(kCommit).size() >= 3);
        int previous = -1;
        for (int step = 0; step < ops.size(); ++step) {
            for (int op = 0; op < ops[step].size(); ++op) {
                const int x = killX(ops, step, op);
                QVERIFY2(x > previous, qPrintable(QString("step %1, operation %2").arg(step).arg(op)));
                previous = x;
            }
        }
    }

    void manyWritesShareAMark()
    {
        Experiment big = LabTest::experiment();
        big.request.payload = QString(400'000, u'x'); // About a hundred pages.
        const auto ops = opsOf(big);
        const int count = int(ops.value(kCommit).size());
        QVERIFY(count > 100);
        QVERIFY(killX(ops, kCommit, count / 2) > 0);
        QCOMPARE(killX(ops, kCommit, count / 2 + 1), killX(ops, kCommit, count / 2));
        QVERIFY(killX(ops, kCommit, count - 1) > killX(ops, kCommit, count / 2));
    }

    void saysWhenNothingWasRecorded()
    {
        FileOpTrack track(*findDesign(u"one-commit"), {}, FaultPlace::insideStep(kCommit, 3));
        track.resize(kWidth, track.sizeHint().height());
        const auto probe = TextProbe::of(track.size(), [&track](QPainter &painter) { track.render(&painter); });
        QCOMPARE(probe->words().size(), 1);
        QCOMPARE(probe->words().constFirst().text, "No file operation has been recorded.");
    }

    void keysMoveTheKillPoint()
    {
        Experiment experiment = LabTest::experiment(u"one-commit", "before-commit");
        const QList<InnerKillPoint> cases = innerKillPoints(experiment, opsOf(LabTest::experiment()));
        QStringList labels;
        for (const InnerKillPoint &one : cases)
            labels << one.label().section(": ", 1);
        QCOMPARE(labels, QStringList({"before “fsync the journal’s pages”", "before “mark the journal as valid”",
                                      "before “fsync the journal”", "while writing the database", "before “fsync the database”",
                                      "before “delete the journal”"}));
        ExperimentPanel panel;
        panel.setExperiment(experiment);
        panel.setFileOperations(cases);
        auto *choice = panel.findChild<QComboBox *>("killInside");
        for (const InnerKillPoint &one : cases) {
            QTest::keyClick(choice, Qt::Key_Down);
            QVERIFY(panel.experiment().fault.place == one.place);
            QCOMPARE(choice->currentText(), one.label());
        }
    }

    /// Before the operations are known, the panel still names the kill point, and can move it out of the step.
    void thePanelSaysOther()
    {
        Experiment experiment = LabTest::experiment();
        experiment.fault.place = FaultPlace::insideStep(kCommit, 2);
        ExperimentPanel panel;
        panel.setExperiment(experiment);
        QCOMPARE(panel.experiment(), experiment);
        auto *choice = panel.findChild<QComboBox *>("killInside");
        QCOMPARE(static_cast<PlainCombo *>(choice)->choice(), killLabel(experiment));
        QTest::keyClick(choice, Qt::Key_Home);
        QVERIFY(panel.experiment().fault.place == FaultPlace::beforeStep(kCommit));
    }
};

RETRYLAB_TEST(TestFileOpTrack)
#include "tst_fileoptrack.moc"
