#include "model/history/trafficscore.h"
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
                m_labels << widget->property("text").toString() << widget->property("currentText").toString();
        }
    }

    /// Waits for the run that follows `previous`, and skips its prediction.
    void finishRunAfter(quint64 previous)
    {
        QTRY_VERIFY(now().fold() != previous);
        QTRY_VERIFY(now().hasEnded() || m_window->view().findChild<HeadlineBar *>()->isAsking());
        noteLabels();
        if (!now().hasEnded())
            click<QPushButton>("goOnUnasked");
        settle();
    }

    void follow(const QString &suggestion)
    {
        QTRY_COMPARE(nextStep(), suggestion);
        noteLabels();
        const quint64 previous = now().fold();
        click<QAbstractButton>("nextStep");
        finishRunAfter(previous);
    }

    ReplyKind lastReply() const { return now().clients().constFirst().reply.value().kind; }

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

        chooseDesign(u"effect-only");
        chooseLostReply();
        noteLabels();
        const quint64 empty = now().fold();
        press("run");
        finishRunAfter(empty);
        QCOMPARE(now().totals().lostReplies, 1);
        QCOMPARE(now().counts(), (Counts{2, 0}));

        follow("Fix: effect and record in one COMMIT");
        QCOMPARE(now().totals().lostReplies, 1);
        QCOMPARE(now().counts(), (Counts{1, 1}));
        QCOMPARE(lastReply(), ReplyKind::Replay);

        follow("Next: a power cut breaks it");
        QCOMPARE(now().experiment().file.synchronous, Synchronous::Full);
        QCOMPARE(now().verdict(), Verdict::Lost);

        follow("Fix: synchronous = EXTRA");
        QVERIFY(now().hasLostPower());
        QCOMPARE(now().counts(), (Counts{1, 1}));

        follow("Next: a retry after expiry breaks it");
        QCOMPARE(now().counts().jobs, 2);

        follow("Fix: one COMMIT, old requests refused");
        QCOMPARE(now().counts().jobs, 1);
        QCOMPARE(lastReply(), ReplyKind::Expired);

        QTRY_VERIFY(nextStep().endsWith("try traffic"));
        click<QAbstractButton>("nextStep");
        QTRY_VERIFY(now().experiment().isTraffic() && now().totals().kills > 0 && scoreOf(now()).once >= 5);
        QCOMPARE(now().experiment().clients, 5);
        QVERIFY(!scoreOf(now()).harm());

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
