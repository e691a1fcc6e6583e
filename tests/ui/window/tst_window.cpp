#include "pages/lab/labview.h"
#include "ui/window/showntrace.h"
#include "ui/window/windowtest.h"
#include "views/explanation/headlinebar.h"
#include "views/tables/rowsmodel.h"
#include "views/timeline/timelineview.h"
#include "window/files/labfiles.h"
#include "window/messagebar.h"

#include <QAbstractButton>
#include <QApplication>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QSqlQuery>
#include <QToolButton>

#include <algorithm>

using namespace retrylab;

/// The real window, driven by mouse and keys, with real workers behind it.
class TestWindow : public QObject, private WindowTest
{
    Q_OBJECT

    Counts shownRows() const { return {column("jobs", 1).size(), column("requests", 1).size()}; }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    void chapterExperiment_data()
    {
        QTest::addColumn<QString>("language");
        QTest::newRow("English") << "en";
        QTest::newRow("Korean") << "ko";
    }
    /// The chapter's three ways to die, and what the window says of each.
    void chapterExperiment()
    {
        QFETCH(QString, language);
        Language::use(language);
        open();
        fullSpeed();
        // Killed before COMMIT.
        clickGap(4);
        press("run");
        settle();
        QCOMPARE(now().kill()->counts, Counts());
        QCOMPARE(now().counts(), (Counts{1, 1}));
        QCOMPARE(shownRows(), (Counts{1, 1}));
        QCOMPARE(label("headlineSign"), "✓");
        QCOMPARE(m_window->view().report().headline.reason.safeguard, Safeguard::Kind::RolledBack);
        QCOMPARE(column("jobs", 1), QStringList{"1"});
        QCOMPARE(column("requests", 2), QStringList{"request-7"});
        QCOMPARE(countsByShell(file()), "1,1");
        // After COMMIT.
        clickGap(5);
        press("run");
        settle();
        QCOMPARE(now().kill()->counts, (Counts{1, 1}));
        QCOMPARE(shownRows(), (Counts{1, 1}));
        QCOMPARE(label("headlineSign"), "✓");
        QCOMPARE(now().clients().constFirst().reply->kind, ReplyKind::Replay);
        // The effect alone, and a retry by the right design.
        chooseDesign(u"effect-only");
        auto *retryBy = find<QComboBox>("retryDesign");
        QTest::keyClick(retryBy, Qt::Key_Down);
        QCOMPARE(retryBy->currentText(), findDesign(u"one-commit")->title());
        press("run");
        settle();
        QCOMPARE(now().kill()->counts, (Counts{1, 0}));
        QCOMPARE(shownRows(), (Counts{2, 1}));
        QCOMPARE(label("headlineSign"), "✕");
        QCOMPARE(column("jobs", 0), (QStringList{"", RowsModel::tr("copy of %1").arg(1)}));
        QCOMPARE(m_window->view().report().headline.reason.causes.value(0).kind, CauseKind::NoRecordStored);
        QCOMPARE(countsByShell(file()), "2,1");
    }

    /// NEW, REPLAY, PAYLOAD_CONFLICT, records deleted, NEW again: by the buttons.
    void submitExperiment()
    {
        open();
        fullSpeed();
        chooseNoFailure();
        press("run");
        settle();
        const auto replied = [this] { return now().clients().constFirst().reply.value(); };
        QCOMPARE(replied(), (Reply{ReplyKind::New, 1, {}}));
        press("retry");
        settle();
        QCOMPARE(replied(), (Reply{ReplyKind::Replay, 1, {}}));
        auto *payload = find<QLineEdit>("payload");
        payload->selectAll();
        QTest::keyClicks(payload, "different");
        press("retry");
        settle();
        QCOMPARE(replied().kind, ReplyKind::PayloadConflict);
        QCOMPARE(now().counts(), (Counts{1, 1}));
        payload->selectAll();
        QTest::keyClicks(payload, "report");
        trigger("deleteRecords");
        QTRY_COMPARE(now().counts(), (Counts{1, 0}));
        press("retry");
        settle();
        QCOMPARE(replied(), (Reply{ReplyKind::New, 2, {}}));
        QCOMPARE(countsByShell(file()), "2,1");
    }

    /// Step by step to the open transaction: uncommitted rows in both tables, which the kill strikes out.
    void ghostsAndKillNow()
    {
        open();
        stepByStep();
        chooseNoFailure();
        press("step");
        // Otherwise the loop would take this step's events for those of the next, and press once too often.
        QTRY_VERIFY(!now().workers().isEmpty() && now().workers().constFirst().phase == WorkerStatus::Phase::AtStep);
        for (int i = 0; i < 20 && column("requests", 0) != QStringList{"uncommitted"}; ++i) {
            const auto &events = m_window->session().timeline().events();
            const auto before = events.size();
            press("step");
            QTRY_VERIFY(events.size() > before && events.constLast().kind == EventKind::StepReached); // It rests there.
        }
        QCOMPARE(column("jobs", 0), QStringList{"uncommitted"});
        QCOMPARE(column("requests", 0), QStringList{"uncommitted"});
        QVERIFY(now().jobs().isEmpty());
        QCOMPARE(countsByShell(file()), "0,0");
        press("kill");
        QTRY_VERIFY(now().kill() && now().kill()->counts);
        QTRY_COMPARE(column("jobs", 0), QStringList{"rolled back"});
        QCOMPARE(column("requests", 0), QStringList{"rolled back"});
        QVERIFY(!processExists(now().kill()->pid));
        fullSpeed();
        press("run"); // Resume.
        settle();
        QCOMPARE(now().verdict(), Verdict::Once);
    }

    void pauseAndReset()
    {
        open();
        speed().setSpeed(SpeedMenu::slowMotion);
        press("run");
        QTRY_COMPARE(m_window->session().state(), LabSession::State::Running);
        press("run"); // Pause.
        QTRY_COMPARE(m_window->session().state(), LabSession::State::Paused);
        const auto events = m_window->session().timeline().events().size();
        press("step");
        QTRY_VERIFY(m_window->session().timeline().events().size() > events);
        press("reset");
        settle();
        QVERIFY(now().clients().isEmpty());
        QCOMPARE(countsByShell(file()), "0,0");
    }

    /// Every panel shows the moment of the slider.
    void rewind()
    {
        open();
        fullSpeed();
        chooseDesign(u"effect-first");
        press("run");
        settle();
        QCOMPARE(column("jobs", 1).size(), 2);
        auto *rewind = find<TimelineView>()->parentWidget()->findChild<QSlider *>();
        const int all = rewind->maximum();
        QCOMPARE(qsizetype(all), m_window->session().timeline().events().size());
        int seenOne = 0;
        for (int position = all; position > 0; --position) {
            QTest::keyClick(rewind, Qt::Key_Left);
            QCOMPARE(rewind->value(), position - 1);
            const Moment moment = m_window->session().timeline().at(position - 1);
            QCOMPARE(column("jobs", 1).size(), moment.jobs().size());
            QCOMPARE(column("requests", 1).size(), moment.records().size());
            QCOMPARE(find<TimelineView>()->position(), position - 1);
            seenOne += moment.jobs().size() == 1;
        }
        QVERIFY(seenOne > 0);
        QCOMPARE(column("jobs", 1).size(), 0);
        QTest::keyClick(rewind, Qt::Key_End);
        QCOMPARE(column("jobs", 1).size(), 2);
    }

    /// The window says why, leaves the file alone and starts on a temporary one.
    void refusedFile_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        Sample sample = Sample::of({"of another program"});
        sample.newRow("text") << QByteArray("hello");
        sample.newRow("empty") << QByteArray();
        sample.newRow("no header of SQLite") << QByteArray(4096, 'x');
        sample.newRow("of another program") << QByteArray("SQLite format 3\0", 16) + QByteArray(4080, '\0');
    }
    SAMPLED void refusedFile()
    {
        QFETCH(QByteArray, bytes);
        const QString refused = m_folder->filePath("refused.sqlite");
        QFile other(refused);
        QVERIFY(other.open(QIODevice::WriteOnly) && other.write(bytes) == bytes.size());
        other.close();
        m_window = std::make_unique<MainWindow>(WorkerPool::defaultProgram());
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        m_window->openFile(refused);
        auto *bar = find<MessageBar>();
        QTRY_VERIFY(now().hasEnded() && m_window->session().file().endsWith("temporary.sqlite"));
        const QString said = bar->findChild<QLabel *>()->text();
        QVERIFY2(bar->isVisible() && said.contains("refused.sqlite") && said.contains("temporary lab file"), qPrintable(said));
        QVERIFY(find<QAction>("run")->isEnabled());
        QVERIFY(other.open(QIODevice::ReadOnly));
        QCOMPARE(other.readAll(), bytes);
        const quint64 before = now().fold();
        m_window->openFile(file());
        QTRY_VERIFY(m_window->session().file() == file() && now().fold() != before && now().hasEnded());
        unfold();
        fullSpeed();
        press("run");
        settle();
        QCOMPARE(now().verdict(), Verdict::Once);
        // And a refused one then leaves the open one open.
        m_window->openFile(refused);
        QTRY_VERIFY(bar->isVisible());
        QVERIFY(find<QAction>("run")->isEnabled());
        QCOMPARE(m_window->session().file(), file());
    }

    /// Neither the explanation nor the kill point gives the outcome away.
    void explanationWaitsForThePrediction()
    {
        open();
        openPanel("showGuarantees");
        m_window->view().predictions().setRequired(true);
        clickGap(4);
        fullSpeed();
        press("run");
        QTRY_VERIFY(m_window->view().findChild<HeadlineBar *>()->isAsking());
        QVERIFY(account().isEmpty() && !find<QAction>("showExplanation")->isEnabled());
        QVERIFY(!killPointOutcomes().contains("once"));
        click<QAbstractButton>("predict1");
        settle();
        QVERIFY2(account().contains("rolled the job back"), qPrintable(account()));
        QCOMPARE(killPointOutcomes().value(4), "once");
    }

    /// Another design, chosen after a run, does not put its outcomes below that run.
    void runStaysThatOfItsDesign()
    {
        open();
        openPanel("showGuarantees");
        fullSpeed();
        press("run");
        settle();
        QVERIFY(!m_window->view().figureContent().cases.isEmpty());
        chooseDesign(QStringLiteral("effect-first"));
        QTRY_VERIFY(m_window->view().outcomes().shown().isWhole());
        const FigureContent content = m_window->view().figureContent();
        QCOMPARE(content.run->experiment.design.id, "one-commit");
        QVERIFY(content.cases.isEmpty() && content.fates.isEmpty());
        QCOMPARE(content.title, figureTitle(*findDesign(u"one-commit")));
        QCOMPARE(label("headlineText"), "The settings have changed. Run again.");
    }

    SAMPLED void runAllCases()
    {
        open();
        openPanel("showGuarantees");
        for (const Design &design : Sample::everyNth(7, 6).filter(builtInDesigns())) {
            chooseDesign(design.id);
            QTRY_VERIFY(!m_window->view().outcomes().isRunning());
            const QStringList outcomes = killPointOutcomes();
            QCOMPARE(outcomes.size(), design.killPointCount() + design.relayKillPointCount());
            QVERIFY2(!outcomes.contains("") && !outcomes.contains("…"), qPrintable(design.id + ": " + outcomes.join(u'|')));
        }
        QCOMPARE(countsByShell(file()), "0,0"); // They ran on files of their own.
        QCOMPARE(shownRows(), Counts());
    }

    /// Rows are there again after a restart, and what another program writes appears.
    void fileOutlivesTheWindow()
    {
        open();
        fullSpeed();
        press("run");
        settle();
        m_window->close();
        m_window.reset();
        open();
        QTRY_COMPARE(column("jobs", 1), QStringList{"1"});
        QCOMPARE(LabFiles::last(), file());
        auto other = LabFile::open(file(), {});
        QVERIFY(other);
        QVERIFY(QSqlQuery((*other)->database()).exec("INSERT INTO jobs(payload) VALUES('theirs')"));
        QTRY_COMPARE(column("jobs", 2), (QStringList{"report", "theirs"}));
    }

    void troubleIsSaid_data()
    {
        QTest::addColumn<QString>("trouble");
        for (const char *kind : {"no worker", "foreign file", "folder"})
            QTest::newRow(kind) << kind;
    }
    void troubleIsSaid()
    {
        QFETCH(QString, trouble);
        if (trouble == "foreign file") {
            QFile f(file());
            QVERIFY(f.open(QIODevice::WriteOnly));
            f.write("something else");
        } else if (trouble == "folder") {
            QDir().mkdir(file());
        }
        m_window = std::make_unique<MainWindow>(trouble == "no worker" ? "/nowhere/worker" : WorkerPool::defaultProgram());
        m_window->show();
        m_window->openFile(file());
        auto *bar = m_window->findChild<QWidget *>("messageBar");
        if (trouble == "no worker") {
            QTRY_VERIFY(now().hasEnded());
            fullSpeed();
            press("run");
        }
        QTRY_VERIFY(bar->isVisible());
        QVERIFY(bar->findChild<QLabel *>()->text().size() > 20);
        const QString english = bar->findChild<QLabel *>()->text();
        Language::use("ko");
        QTRY_VERIFY(bar->findChild<QLabel *>()->text() != english);
        // Another trouble is told too, whatever the first one was.
        QFile notes(m_folder->filePath("notes.txt"));
        QVERIFY(notes.open(QIODevice::WriteOnly) && notes.write("something else") > 0);
        notes.close();
        const QString before = bar->findChild<QLabel *>()->text();
        m_window->openFile(notes.fileName(), false);
        QTRY_VERIFY(bar->isVisible() && bar->findChild<QLabel *>()->text() != before);
        // The window goes on: closed, the message is gone, and another file can be opened.
        QTest::mouseClick(bar->findChild<QToolButton *>(), Qt::LeftButton);
        QVERIFY(!bar->isVisible());
        const QString another = m_folder->filePath("new/folder/another.sqlite");
        m_window->openFile(another);
        QTRY_COMPARE(m_window->session().file(), another);
    }

    void sameTroubleIsSaidAgain()
    {
        open();
        fullSpeed();
        auto *bar = find<MessageBar>();
        QVERIFY(QFile::remove(file()));
        for (int i = 0; i < 3; ++i) {
            QTRY_VERIFY(bar->isVisible() && m_window->session().state() == LabSession::State::Idle);
            press("run"); // Which takes away what was said before.
        }
        QTRY_VERIFY(bar->isVisible());
        QVERIFY(bar->findChild<QLabel *>()->text().contains("lab.sqlite"));
    }

    /// Who clicks again on the same place means the same button.
    void toolbarStaysUnderTheMouse()
    {
        for (const QString &language : Language::all()) {
            Language::use(language);
            open();
            auto *bar = find<RunBar>();
            const auto places = [&] {
                QList<QRect> found;
                for (const QWidget *button : QList<QWidget *>{bar->buttonFor(find<QAction>("step")), bar->buttonFor(find<QAction>("retry")),
                                                              find<QWidget>("runButton")})
                    found << QRect(button->mapTo(m_window.get(), QPoint()), button->size());
                return found;
            };
            const QString word = find<QAction>("run")->text();
            const QList<QRect> before = places();
            press("step");
            QTRY_VERIFY(find<QAction>("run")->text() != word);
            QApplication::processEvents();
            QCOMPARE(places(), before);
            m_window.reset();
        }
    }

    void emptyKeyDoesNotRun()
    {
        open();
        auto *rid = find<QLineEdit>("rid");
        rid->selectAll();
        QTest::keyClick(rid, Qt::Key_Delete);
        press("run");
        QVERIFY(m_window->findChild<QWidget *>("messageBar")->isVisible());
        QCOMPARE(m_window->session().state(), LabSession::State::Idle);
    }

    /// Switched while running: no English sentence stays, and back again none of Korean.
    void languageIsSwitchedWhole()
    {
        open();
        fullSpeed();
        press("run");
        settle();
        const auto texts = [this] {
            Q_EMIT find<QToolButton>("designs")->menu()->aboutToShow(); // It is filled when it opens.
            QHash<const QObject *, QStringList> found;
            for (const auto *widget : m_window->findChildren<QWidget *>()) {
                QStringList &own = found[widget];
                own << widget->toolTip() << widget->accessibleName();
                if (auto *labelWidget = qobject_cast<const QLabel *>(widget))
                    own << labelWidget->text();
                if (auto *button = qobject_cast<const QAbstractButton *>(widget))
                    own << button->text();
                if (auto *combo = qobject_cast<const QComboBox *>(widget)) {
                    for (int i = 0; i < combo->count(); ++i)
                        own << combo->itemText(i);
                }
                if (auto *menu = qobject_cast<const QMenu *>(widget))
                    own << menu->title();
            }
            for (const auto *action : m_window->findChildren<QAction *>())
                found[action] << action->text() << action->toolTip();
            return found;
        };
        const auto english = texts();
        auto *switcher = find<QAction>("switchLanguage");
        QCOMPARE(switcher->text(), "한국어");
        press("switchLanguage");
        QTRY_COMPARE(switcher->text(), "English");
        const auto korean = texts();
        const QRegularExpression sentence("[A-Za-z]+ [a-z]+ [a-z]+"); // Three English words in a row.
        for (auto it = korean.cbegin(); it != korean.cend(); ++it) {
            for (const QString &text : it.value())
                QVERIFY2(!sentence.match(text).hasMatch(), qPrintable(text));
        }
        press("switchLanguage");
        QTRY_COMPARE(switcher->text(), "한국어");
        const auto sorted = [](const QHash<const QObject *, QStringList> &found) { // A menu may have been made anew, at another's address.
            QStringList all;
            for (const QStringList &own : found)
                all << own;
            all.sort();
            return all;
        };
        QCOMPARE(sorted(texts()), sorted(english));
    }

    void keysReachEverything()
    {
        open();
        QSet<QWidget *> reached;
        m_window->activateWindow();
        for (int i = 0; i < 60; ++i) {
            QTest::keyClick(m_window.get(), Qt::Key_Tab);
            if (QApplication::focusWidget())
                reached.insert(QApplication::focusWidget());
        }
        QVERIFY(reached.contains(&killPoints()));
        QVERIFY(reached.contains(find<QTabBar>("labTabs")));
        QVERIFY(reached.contains(find<QAbstractButton>("runButton")));
        QVERIFY(reached.contains(find<QTableView>("jobs")));
        QVERIFY(reached.contains(find<QToolButton>("designs")));
        for (const QWidget *widget : reached)
            QVERIFY2(!widget->accessibleName().isEmpty() || qobject_cast<const QAbstractButton *>(widget),
                     widget->metaObject()->className());
        fullSpeed();
        QTest::keyClick(m_window.get(), Qt::Key_F5);
        QTRY_VERIFY(!now().clients().isEmpty());
        settle();
        QCOMPARE(now().verdict(), Verdict::Once);
        const TraceView &trace = showntrace::view(m_window->view());
        for (int i = 0; i < 80 && !trace.hasFocus(); ++i)
            QTest::keyClick(m_window.get(), Qt::Key_Tab);
        QVERIFY(trace.hasFocus() && !trace.accessibleName().isEmpty());
    }

    void workersEndWithTheWindow()
    {
        open();
        stepByStep();
        press("step");
        QTRY_VERIFY(!now().workers().isEmpty() && now().workers().constFirst().phase == WorkerStatus::Phase::AtStep);
        const qint64 pid = now().workers().constFirst().pid;
        QVERIFY(processExists(pid));
        m_window.reset();
        QVERIFY(!processExists(pid));
        QCOMPARE(childProcesses(), QList<qint64>()); // Nor one that was kept for the next run.
    }
};

RETRYLAB_TEST(TestWindow)
#include "tst_window.moc"
