#include "ui/window/windowtest.h"
#include "views/explanation/headlinebar.h"

#include <QPushButton>
#include <QRegularExpression>

using namespace retrylab;

/// Follows the README's tour with the shipped defaults.
class TestTour : public QObject, private WindowTest
{
    Q_OBJECT

    QSet<QString> m_labels; ///< Every label that has been on the screen.

    void noteLabels()
    {
        for (const auto *widget : m_window->findChildren<QWidget *>()) {
            if (widget->isVisible())
                m_labels << widget->property("text").toString();
        }
        for (const QString &outcome : killPointOutcomes())
            m_labels << outcome;
    }

    /// Runs, skips the prediction if there is one, and waits for the outcomes at the kill points.
    void runAndSkip()
    {
        QTRY_VERIFY(!m_window->view().outcomes().isRunning());
        noteLabels();
        const bool isOutcomeShown = !killPointOutcomes().contains(QString());
        press("run");
        if (!isOutcomeShown) {
            QTRY_VERIFY(m_window->view().findChild<HeadlineBar *>()->isAsking());
            noteLabels();
            click<QPushButton>("goOnUnasked");
        }
        settle();
        QTRY_VERIFY(!killPointOutcomes().contains(QString()) && !killPointOutcomes().contains("…"));
        noteLabels();
    }

private Q_SLOTS:
    void initTestCase()
    {
        nameTheTest();
        prepare();
    }
    void cleanupTestCase() { tidyUp(); }

    void theScreenShowsWhatTheReadmeSays()
    {
        QSettings().remove("asksAtDeath");
        m_showsGuarantees = true;
        openWindow({1366, 768});
        almostFullSpeed();

        chooseClients(u"3");
        runAndSkip();
        QCOMPARE(now().counts(), (Counts{6, 3}));
        QTRY_COMPARE(column("jobs", 0).size(), 6);
        QCOMPARE(killPointOutcomes(), (QStringList{"once", "once", "duplicate", "once", "once"}));

        QTRY_COMPARE(nextStep(), "Fix: effect and record in one COMMIT");
        noteLabels();
        const quint64 faultyRun = now().fold();
        click<QAbstractButton>("nextStep");
        QTRY_VERIFY(now().fold() != faultyRun);
        QTRY_VERIFY(now().hasEnded() || m_window->view().findChild<HeadlineBar *>()->isAsking());
        if (!now().hasEnded())
            click<QPushButton>("goOnUnasked");
        settle();
        const Experiment fixed = now().experiment();
        QCOMPARE(fixed.design.id, "one-commit");
        QCOMPARE(fixed.design.steps.value(fixed.fault.place.step().value_or(0) - 1), Step::InsertJob);
        QVERIFY(now().kill());
        QCOMPARE(now().counts(), (Counts{3, 3}));
        QTRY_COMPARE(killPointOutcomes(), QStringList(7, "once"));
        noteLabels();

        chooseFailure(Fault::Kind::PowerCut);
        clickGap(6);
        runAndSkip();
        QCOMPARE(now().experiment().file.synchronous, Synchronous::Full);
        QCOMPARE(now().counts(), (Counts{2, 2}));
        QCOMPARE(killPointOutcomes().constLast(), "lost");

        chooseIn("synchronous", "EXTRA");
        runAndSkip();
        QCOMPARE(now().counts(), (Counts{3, 3}));

        clickSegment("journalMode", 1);
        chooseIn("synchronous", "NORMAL");
        runAndSkip();
        QCOMPARE(now().verdict(), Verdict::Lost);

        chooseIn("synchronous", "FULL");
        runAndSkip();
        QCOMPARE(now().experiment().file.journal, Journal::Wal);
        QCOMPARE(now().counts(), (Counts{3, 3}));
        QCOMPARE(killPointOutcomes(), QStringList(7, "once"));

        QFile readme(RETRYLAB_SOURCE_DIR "/README.md");
        QVERIFY(readme.open(QIODevice::ReadOnly));
        const QString tour = QString::fromUtf8(readme.readAll()).section("\n## A tour\n", 1).section("\n## ", 0, 0);
        int labels = 0;
        for (const auto &bold : QRegularExpression(R"(\*\*([^*]+)\*\*)").globalMatch(tour)) {
            QVERIFY2(m_labels.contains(bold.captured(1)), qPrintable(bold.captured(1)));
            ++labels;
        }
        QVERIFY(labels > 10);
    }
};

RETRYLAB_TEST(TestTour)
#include "tst_tour.moc"
