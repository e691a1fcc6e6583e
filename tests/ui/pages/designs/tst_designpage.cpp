#include "model/design/designfile.h"
#include "pages/designs/breakview.h"
#include "pages/designs/designform.h"
#include "ui/pages/designs/breakpagetest.h"
#include "views/steps/raileditor.h"

#include <QAbstractItemModelTester>
#include <QCheckBox>
#include <QFileDialog>
#include <QLineEdit>
#include <QSpinBox>
#include <QTimer>
#include <QToolButton>

using namespace retrylab;

/// A design is built and attacked on the page "Designs", in the real window, by mouse and keys, with real attacks.
class TestDesignPage : public QObject, private BreakPageTest
{
    Q_OBJECT
    RailEditor *rail() const { return find<RailEditor>("railEditor"); }
    QList<Step> steps() const { return rail()->shownDesign().steps; }

    void turnToSteps()
    {
        turnTo(MainWindow::Page::Designs);
        clickTab("designTabs", DesignsView::Editor);
        QVERIFY(rail() && rail()->isVisible());
    }
    void openPage()
    {
        open();
        turnToSteps();
    }
    static void drag(QWidget *from, const QPoint &at, QWidget *to, const QPoint &there)
    {
        const QPoint end = from->mapFromGlobal(to->mapToGlobal(there));
        QTest::mousePress(from, Qt::LeftButton, {}, at);
        for (int part = 1; part <= 4; ++part) {
            const QPoint point = at + (end - at) * part / 4;
            QMouseEvent move(QEvent::MouseMove, point, from->mapToGlobal(point), Qt::NoButton, Qt::LeftButton, {});
            QCoreApplication::sendEvent(from, &move);
        }
    }
    static void letGo(QWidget *from, QWidget *to, const QPoint &there)
    {
        QTest::mouseRelease(from, Qt::LeftButton, {}, from->mapFromGlobal(to->mapToGlobal(there)));
    }
    void attackIt()
    {
        press("run");
        QVERIFY(!canRunPage());
        QTRY_VERIFY(canRunPage());
    }
    /// The entry of the main page's design menu with this title, or null.
    QAction *offeredInLab(QString title) const
    {
        QMenu *menu = find<QToolButton>("designs")->menu();
        Q_EMIT menu->aboutToShow();
        const auto actions = menu->findChildren<QAction *>();
        title.replace(u'&', "&&");
        const auto found = std::find_if(actions.rbegin(), actions.rend(), [&](const QAction *one) { return one->text() == title; });
        return found == actions.rend() ? nullptr : *found;
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    /// What shares a COMMIT is seen while a step is still held by the mouse.
    void drags()
    {
        openPage();
        start(u"effect-first");
        const QList<Step> before = steps();
        QCOMPARE(steps(), (QList{Step::LookUp, Step::InsertJob, Step::InsertRecord, Step::Reply}));
        QCOMPARE(rail()->shownDesign().commitGroups().size(), 2);

        auto *begin = find<QToolButton>("add-begin-immediate");
        drag(begin, begin->rect().center(), rail(), rail()->gapCentre(0));
        QCOMPARE(steps().constFirst(), Step::BeginImmediate);
        QVERIFY(find<QLabel>("draggedStep")->isVisible());
        QVERIFY(!find<QPushButton>("removeDesign")->isEnabled()); // Not before it is let go.
        letGo(begin, rail(), rail()->gapCentre(0));
        QVERIFY(!find<QLabel>("draggedStep")->isVisible());
        QVERIFY(find<QPushButton>("removeDesign")->isEnabled());
        QVERIFY(rail()->accessibleDescription().contains("needs a COMMIT"));
        QVERIFY(!canRunPage());

        auto *commit = find<QToolButton>("add-commit");
        const QPoint beforeReply = rail()->gapCentre(4); // What is shown while it is dragged has further gaps.
        drag(commit, commit->rect().center(), rail(), beforeReply);
        letGo(commit, rail(), beforeReply);
        QCOMPARE(steps(), (QList{Step::BeginImmediate, Step::LookUp, Step::InsertJob, Step::InsertRecord, Step::Commit, Step::Reply}));
        QCOMPARE(rail()->shownDesign().commitGroups(), (QList<CommitGroup>{{0, 4}}));
        QVERIFY(canRunPage());

        drag(rail(), rail()->stepCentre(3), rail(), rail()->stepCentre(1));
        QCOMPARE(steps()[1], Step::InsertRecord);
        letGo(rail(), rail(), rail()->stepCentre(1));
        QCOMPARE(steps()[1], Step::InsertRecord);
        drag(rail(), rail()->stepCentre(1), rail(), {rail()->width() / 2, rail()->height() + 100});
        letGo(rail(), rail(), {rail()->width() / 2, rail()->height() + 100});
        QVERIFY(!steps().contains(Step::InsertRecord));
        // Held, and given up.
        const QList<Step> held = steps();
        drag(rail(), rail()->stepCentre(0), rail(), rail()->stepCentre(3));
        QVERIFY(steps() != held);
        QTest::keyClick(rail(), Qt::Key_Escape);
        letGo(rail(), rail(), rail()->stepCentre(3));
        QCOMPARE(steps(), held);

        for (int i = 0; i < 4; ++i)
            click<QToolButton>("undo");
        QCOMPARE(steps(), before);
        QVERIFY(!find<QToolButton>("undo")->isEnabled());
        for (int i = 0; i < 4; ++i)
            click<QToolButton>("redo");
        QCOMPARE(steps(), held);
    }

    void keys()
    {
        openPage();
        start(u"effect-only");
        QCOMPARE(steps(), (QList{Step::InsertJob, Step::Reply}));
        rail()->setFocus();
        QTest::keyClick(rail(), Qt::Key_Home);
        QTest::keyClick(find<QToolButton>("add-insert-record"), Qt::Key_Space);
        QCOMPARE(steps(), (QList{Step::InsertJob, Step::InsertRecord, Step::Reply}));
        QCOMPARE(rail()->selected(), 1);
        QTest::keyClick(rail(), Qt::Key_Left, Qt::ControlModifier);
        QCOMPARE(steps(), (QList{Step::InsertRecord, Step::InsertJob, Step::Reply}));
        QTest::keyClick(rail(), Qt::Key_Right);
        QVERIFY(rail()->accessibleDescription().startsWith("2 of 3: INSERT jobs"));
        QTest::keyClick(rail(), Qt::Key_Delete);
        QCOMPARE(steps(), (QList{Step::InsertRecord, Step::Reply}));
        QTest::keyClick(rail(), Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(steps(), (QList{Step::InsertRecord, Step::InsertJob, Step::Reply}));
        QTest::keyClick(rail(), Qt::Key_End);
        while (!steps().isEmpty())
            QTest::keyClick(rail(), Qt::Key_Delete);
        QVERIFY(!rail()->accessibleDescription().isEmpty());
        QVERIFY(!rail()->grab().isNull());
    }

    /// It comes with the outbox, and goes with it.
    void relayIsShown()
    {
        openPage();
        const auto relay = [this] { return find<RailView>("relayRail"); };
        QVERIFY(relay()->isHidden());
        start(u"outbox");
        QVERIFY(relay()->isVisible());
        QCOMPARE(relay()->shownDesign().steps, findDesign(u"outbox")->relay);
    }

    /// What belongs to a design beside its steps; a lease that is typed is one change.
    void choices()
    {
        openPage();
        start(u"in-progress-key");
        auto *lease = find<QSpinBox>("lease");
        QVERIFY(lease->isVisible());
        lease->setFocus();
        QTest::keyClick(lease, Qt::Key_Up);
        QTest::keyClick(lease, Qt::Key_Up);
        QCOMPARE(rail()->shownDesign().leaseSeconds, 2);
        auto *key = find<QCheckBox>("recordKey");
        QTest::mouseClick(key, Qt::LeftButton, {}, QPoint(8, key->height() / 2));
        QVERIFY(!rail()->shownDesign().recordKey);
        QVERIFY(rail()->accessibleDescription().contains("primary key"));
        click<QToolButton>("undo");
        click<QToolButton>("undo");
        QCOMPARE(rail()->shownDesign().leaseSeconds, 1); // The first change made the copy.
    }

    /// Each is there with the steps that it says something about.
    void choicesOfSomeSteps()
    {
        openPage();
        QVERIFY(!find<QSpinBox>("oldest")->isVisible() && !find<QCheckBox>("marksFirst")->isVisible());
        start(u"refuse-old");
        const qint64 before = rail()->shownDesign().maxAgeSeconds;
        QTest::keyClick(find<QSpinBox>("oldest"), Qt::Key_Up);
        QCOMPARE(rail()->shownDesign().maxAgeSeconds, before + 3600);
        start(u"outbox");
        tick("marksFirst");
        QCOMPARE(find<RailView>("relayRail")->shownDesign().steps[1], Step::MarkSent);
    }

    /// It finds the fault of a design that was built here; the lab replays it.
    void attackFindsAndReplays()
    {
        openPage();
        start(u"effect-first");
        rail()->setFocus();
        QTest::keyClick(rail(), Qt::Key_Home);
        QTest::keyClick(rail(), Qt::Key_Right);
        QTest::keyClick(rail(), Qt::Key_Right);
        QTest::keyClick(rail(), Qt::Key_Delete); // Now the look-up finds nothing, ever.
        QCOMPARE(steps(), (QList{Step::LookUp, Step::InsertJob, Step::Reply}));
        QAbstractItemModelTester tester(endings()->model());
        attackIt();
        QVERIFY(endings()->count() > 0);
        for (const SearchOutcome &one : endings()->endings())
            QCOMPARE(one.verdict, Verdict::Duplicate); // A run that only lacks a record is not a failure.
        QCOMPARE(endings()->currentRow(), 0);
        QCOMPARE(endings()->chosen()->verdict, Verdict::Duplicate);
        QCOMPARE(storyRows().filter("INSERT jobs").size(), 2);
        QVERIFY(checklist().constFirst().startsWith("Kills: failure at "));

        replayPaused();
        QCOMPARE(find<QTabBar>("pages")->currentIndex(), int(MainWindow::Page::Lab));
        QCOMPARE(m_window->session().state(), LabSession::State::Paused);
        QCOMPARE(find<QToolButton>("designs")->text(), "My design");
        fullSpeed();
        press("run");
        settle();
        QVERIFY(!now().error());
        QVERIFY(isBad(now().verdict()));
        // Another design: what was found is not about it.
        turnToSteps();
        QVERIFY(endings()->count() > 0);
        rail()->setFocus();
        QTest::keyClick(rail(), Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(endings()->count(), 0);
    }

    /// The page takes over what the lab is set to, also a design that is only in a file; and looks at its kill points unasked.
    void beginsWithTheLabsDesign()
    {
        Design mine = *findDesign(u"record-first");
        mine.ownTitle = "Mine";
        QVERIFY(saveDesign(mine, m_folder->filePath("mine.json")));
        Experiment experiment;
        experiment.design = *designOfArgument(m_folder->filePath("mine.json"));
        experiment.file.journal = Journal::Wal;
        open();
        m_window->view().setExperiment(experiment);
        turnToSearch();
        QCOMPARE(find<QComboBox>("builtDesign")->currentText(), "Mine");
        QCOMPARE(find<QComboBox>("breakJournal")->currentText(), journalWord(Journal::Wal));
        QTRY_VERIFY(tried().contains("Only kill points were tested"));
        QCOMPARE(endings()->chosen()->experiment().file.journal, Journal::Wal);
        QCOMPARE(endings()->chosen()->verdict, Verdict::Lost);
        QVERIFY(storyRows().size() > 0);
        // It is a guest: the first change makes a copy, and that is the user's own.
        clickTab("designTabs", DesignsView::Editor);
        QVERIFY(!find<QPushButton>("removeDesign")->isEnabled());
        QTest::mouseClick(find<QCheckBox>("recordKey"), Qt::LeftButton, {}, QPoint(8, find<QCheckBox>("recordKey")->height() / 2));
        QCOMPARE(find<QComboBox>("builtDesign")->currentText(), "Mine 2");
        QCOMPARE(endings()->count(), 0); // That was another design.
        // Chosen here, it stays; chosen there, it is taken over again.
        start(u"effect-only");
        turnTo(MainWindow::Page::Lab);
        turnToSearch();
        QCOMPARE(find<QComboBox>("builtDesign")->currentText(), findDesign(u"effect-only")->title());
        turnTo(MainWindow::Page::Lab);
        chooseDesign(u"effect-first");
        turnToSearch();
        QCOMPARE(find<QComboBox>("builtDesign")->currentText(), findDesign(u"effect-first")->title());
    }

    /// Fields come and go with the way and the design: the words below them keep their height.
    void nothingVanishesWhenFieldsHide()
    {
        open();
        turnToSearch();
        start(u"outbox");
        for (const Way way : {Way::Orders, Way::Chance, Way::Attack}) {
            chooseWay(way);
            for (const auto tab : {DesignsView::Editor, DesignsView::Search}) {
                clickTab("designTabs", tab);
                const auto *text = find<QLabel>("tried");
                QTRY_VERIFY(text->height() >= text->heightForWidth(text->width()));
            }
        }
    }

    /// Outside the editor, the steps are safe from a slip.
    void foldedStepsStay()
    {
        openPage();
        start(u"effect-first");
        const QList<Step> before = steps();
        clickTab("designTabs", DesignsView::Search);
        QVERIFY(!find<QToolButton>("undo")->isVisible() && !find<QLineEdit>("designTitle")->isVisible());
        QCOMPARE(rail()->parentWidget()->childAt(rail()->pos() + rail()->stepCentre(1)), nullptr); // A click goes through it.
        QCOMPARE(rail()->focusPolicy(), Qt::NoFocus);
        QCOMPARE(steps(), before);
    }

    void attackIsCancelled()
    {
        openPage();
        press("run");
        QTRY_VERIFY(tried().contains("Runs so far") && !tried().contains("far: 0;"));
        press("run");
        QTRY_VERIFY(canRunPage());
        QVERIFY2(!checklist()[2].contains("passed") && checklist().filter("running").isEmpty(), qPrintable(checklist().join(u'|')));
        QVERIFY(find<BreakView>()->findChild<QLabel *>("headlineText")->text().contains("incomplete"));
        press("run");
        QTRY_VERIFY(tried().contains("Runs so far") && !tried().contains("far: 0;"));
        m_window.reset(); // In the middle of it.
    }

    /// An own design is offered wherever a design is chosen, as it is now, and the next time too.
    SLOW void staysKnown()
    {
        openPage();
        start(u"effect-only");
        auto *title = find<QLineEdit>("designTitle");
        title->setFocus();
        title->selectAll();
        const QString hostile = "<b>mine</b> & <img src=x>";
        QTest::keyClicks(title, hostile);
        QTest::keyClick(title, Qt::Key_Return);
        turnTo(MainWindow::Page::Lab);
        QVERIFY(offeredInLab(hostile));
        offeredInLab(hostile)->trigger();
        QCOMPARE(m_window->view().experiment().design.steps, findDesign(u"effect-only")->steps);
        QVERIFY(find<QToolButton>("designs")->toolTip().contains("<b>mine"));
        turnToSteps();
        rail()->setFocus();
        QTest::keyClick(rail(), Qt::Key_Home);
        QTest::keyClick(find<QToolButton>("add-insert-record"), Qt::Key_Space);
        QCOMPARE(m_window->view().experiment().design.steps, (QList{Step::InsertJob, Step::InsertRecord, Step::Reply}));
        QCOMPARE(find<QComboBox>("builtDesign")->currentText(), hostile);
        turnTo(MainWindow::Page::Lab);
        fullSpeed();
        press("run");
        settle();
        QVERIFY(!now().error());

        m_window.reset();
        open();
        QVERIFY(offeredInLab(hostile));
        offeredInLab(hostile)->trigger();
        QCOMPARE(m_window->view().experiment().design.steps, (QList{Step::InsertJob, Step::InsertRecord, Step::Reply}));
        // What cannot run is kept, and not offered.
        turnToSteps();
        rail()->setFocus();
        QTest::keyClick(rail(), Qt::Key_End);
        QTest::keyClick(rail(), Qt::Key_Delete);
        m_window.reset();
        open();
        QVERIFY(!offeredInLab(hostile));
        turnToSteps();
        QVERIFY(find<QComboBox>("builtDesign")->findText(hostile) >= 0);
    }

    void copyOfQueueDesignKeepsItsVocabulary()
    {
        openPage();
        start(u"queue-done-last");
        auto *title = find<QLineEdit>("designTitle");
        title->selectAll();
        QTest::keyClicks(title, "My queue");
        QTest::keyClick(title, Qt::Key_Return);
        const QString path = m_folder->filePath("queue.json");
        find<DesignForm>()->saveFile(path);
        QTRY_VERIFY(QFile::exists(path));
        start(u"one-commit");
        find<DesignForm>()->openFile(path);
        QTRY_VERIFY(title->text().startsWith("My queue"));
        QVERIFY(find<QComboBox>("builtDesign")->toolTip().endsWith("COMMIT → ack"));
    }

    void files()
    {
        openPage();
        start(u"record-first");
        auto *form = find<DesignForm>();
        const QString path = m_folder->filePath("shared.json");
        form->saveFile(path);
        QTRY_VERIFY(QFile::exists(path));
        const auto saved = loadDesign(path);
        QVERIFY(saved);
        QCOMPARE(saved->steps, findDesign(u"record-first")->steps);
        start(u"one-commit");
        // By the dialog, as a user does.
        QTimer::singleShot(0, this, [&] {
            auto *dialog = qobject_cast<QFileDialog *>(QApplication::activeModalWidget());
            QVERIFY(dialog);
            dialog->findChild<QLineEdit *>()->setText(path);
            QTest::keyClick(dialog->findChild<QLineEdit *>(), Qt::Key_Return);
        });
        click<QPushButton>("openDesign");
        QTRY_COMPARE(steps(), saved->steps);
        QCOMPARE(find<QLineEdit>("designTitle")->text(), saved->ownTitle);
        QFile broken(path);
        QVERIFY(broken.open(QIODevice::WriteOnly) && broken.write("{\n\n<script>") > 0);
        broken.close();
        std::optional<Error> error;
        connect(form, &DesignForm::failed, this, [&](const Error &e) { error = e; });
        form->openFile(path);
        QTRY_VERIFY(error && error->text().contains("line 3"));
        QCOMPARE(steps(), saved->steps);
    }

    void bothLanguages()
    {
        openPage();
        start(u"effect-only");
        attackIt();
        const QString english = endings()->item(0)->data(Qt::AccessibleTextRole).toString();
        rail()->setFocus();
        Language::use(QStringLiteral("ko"));
        QTRY_VERIFY(endings()->item(0)->data(Qt::AccessibleTextRole).toString() != english);
        QVERIFY(tried().contains(QStringLiteral("시도 한도")) && checklist().constFirst().startsWith(QStringLiteral("강제 종료: ")));
        QVERIFY(find<QToolButton>("add-reserve-record")->text() != "reserve\nkey");
    }
};

RETRYLAB_TEST(TestDesignPage)
#include "tst_designpage.moc"
