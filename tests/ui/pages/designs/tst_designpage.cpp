#include "model/design/designfile.h"
#include "pages/designs/designfilebar.h"
#include "ui/window/windowtest.h"
#include "views/steps/stepeditor.h"

#include <QAbstractItemModelTester>
#include <QCheckBox>
#include <QFileDialog>
#include <QHeaderView>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QSpinBox>
#include <QTimer>
#include <QToolButton>

using namespace retrylab;

/// Building a design on the page "Designs", in the real window and with real searches.
class TestDesignPage : public QObject, private WindowTest
{
    Q_OBJECT

    StepEditor *editor() const { return find<StepEditor>(); }
    QList<Step> steps() const { return editor()->design().steps; }
    QString name() const { return find<QLineEdit>("designTitle")->text(); }
    QString result(FaultClass fault) const { return designCell(fault).data().toString(); }
    void openWith(QStringView design)
    {
        open();
        showDesigns();
        selectDesignRow(*findDesign(design));
    }
    void pressKeys(const QList<Qt::Key> &keys, Qt::KeyboardModifiers modifiers = {}) const
    {
        editor()->setFocus();
        for (const Qt::Key key : keys)
            QTest::keyClick(editor(), key, modifiers);
    }
    void toggle(const char *check) const
    {
        QVERIFY2(find<QCheckBox>(check)->isVisible(), check);
        QTest::keyClick(find<QCheckBox>(check), Qt::Key_Space);
    }
    void rename(const QString &title) const
    {
        auto *field = find<QLineEdit>("designTitle");
        field->selectAll();
        QTest::keyClicks(field, title);
        QTest::keyClick(field, Qt::Key_Return);
    }
    /// The entry of the Lab's design menu with this title, or null.
    QAction *offeredInLab(QString title) const
    {
        QMenu *menu = find<QToolButton>("designs")->menu();
        Q_EMIT menu->aboutToShow();
        const auto actions = menu->findChildren<QAction *>();
        title.replace(u'&', "&&");
        const auto found = std::find_if(actions.rbegin(), actions.rend(),
                                        [&](const QAction *one) { return one->text() == title; });
        return found == actions.rend() ? nullptr : *found;
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    /// Otherwise the scroll bar can appear and disappear for ever.
    void theHeightsOfTheRowsDoNotDependOnTheScrollBar()
    {
        GuaranteeView view;
        view.allowCompact();
        view.setTable(GuaranteeTable::withBothReceivers(chapterDesigns(), {}));
        view.show();
        for (int width = 400; width < 1200; width += 13) {
            QList<int> heights;
            for (const int height : {2000, 150}) {
                view.resize(width, height);
                finishLayout();
                QTRY_COMPARE(view.verticalScrollBar()->isVisible(), height == 150);
                heights << view.verticalHeader()->length();
            }
            QVERIFY2(heights[0] == heights[1], qPrintable(QString::number(width)));
        }
    }

    void aDesignIsSearchedWhileItIsEdited()
    {
        open();
        chooseDesign(u"effect-first");
        showDesigns();
        const QAbstractItemModelTester tester(designTable().model());
        QCOMPARE(steps(), (QList{Step::LookUp, Step::InsertJob, Step::InsertRecord, Step::Reply}));
        pressKeys({Qt::Key_Home});
        trigger("add-begin-immediate");
        QCOMPARE(name(), "My design");
        QCOMPARE(designTable().currentIndex().row(), 0);
        QVERIFY(label("designProblem").contains("needs a COMMIT"));
        QCOMPARE(result(FaultClass::Kill), "– not tested");
        QVERIFY(!find<QPushButton>("useDesign")->isEnabled());

        pressKeys({Qt::Key_End});
        trigger("add-commit");
        QCOMPARE(steps(),
                 (QList{Step::LookUp, Step::BeginImmediate, Step::InsertJob, Step::InsertRecord, Step::Commit, Step::Reply}));
        QVERIFY(!find<QLabel>("designProblem")->isVisible());
        toggle("recordKey");
        QTRY_COMPARE(result(FaultClass::Kill), "✓ holds");
        QTRY_COMPARE(result(FaultClass::Race), "×2 duplicate");

        fullSpeed();
        playDesignFailure(FaultClass::Race);
        QTRY_VERIFY(now().experiment().design.ownTitle == "My design" && now().hasEnded());
        QCOMPARE(now().verdict(), Verdict::Duplicate);
        QCOMPARE(countsByShell(file()), "2,2");
        settle();
        QCOMPARE(nextStep(), ""); // No fix is known for a design of the user's.

        showDesigns();
        QCOMPARE(name(), "My design");
        pressKeys({Qt::Key_Home});
        pressKeys({Qt::Key_Down}, Qt::ControlModifier); // The lookup moves into the transaction.
        QVERIFY(result(FaultClass::Race) != "×2 duplicate");
        QTRY_COMPARE(result(FaultClass::Race), "✓ holds");
        QCOMPARE(findDesign(u"effect-first")->steps.size(), 4);
    }

    void aPassThatNeedsThePrimaryKeySaysSo()
    {
        openWith(u"lookup-outside-no-key");
        QVERIFY(!find<QLabel>("keyNote")->isVisible());
        toggle("recordKey");
        QTRY_COMPARE(label("keyNote"), "Holds only because of the primary key: Race.");
        QCOMPARE(result(FaultClass::Race), "✓ holds");
        selectDesignRow(*findDesign(u"effect-only"));
        QVERIFY(!find<QLabel>("keyNote")->isVisible());
    }

    void undoAndRedoWorkOnTheWholePage()
    {
        openWith(u"effect-only");
        QVERIFY(!find<QToolButton>("undo")->isEnabled() && !find<QToolButton>("removeDesign")->isVisible());
        const int rows = designTable().model()->rowCount();
        trigger("add-insert-record");
        const QList<Step> edited{Step::InsertJob, Step::InsertRecord, Step::Reply};
        QCOMPARE(steps(), edited);
        QCOMPARE(designTable().model()->rowCount(), rows + 1);
        designTable().setFocus();
        QTest::keyClick(&designTable(), Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(designTable().model()->rowCount(), rows);
        QCOMPARE(designTable().currentIndex().data().toString(), findDesign(u"effect-only")->title());
        click<QToolButton>("redo");
        QCOMPARE(steps(), edited);
        finishLayout();
        click<QToolButton>("removeDesign");
        QCOMPARE(designTable().model()->rowCount(), rows);
        click<QToolButton>("undo");
        QCOMPARE(steps(), edited);
    }

    void severalChangesOfTheLeaseAreOneToUndo()
    {
        openWith(u"in-progress-key");
        auto *lease = find<QSpinBox>("lease");
        QVERIFY(lease->isVisible());
        lease->setFocus();
        for (int step = 0; step < 3; ++step)
            QTest::keyClick(lease, Qt::Key_Up);
        QCOMPARE(editor()->design().leaseSeconds, 3);
        toggle("recordKey");
        QVERIFY(label("designProblem").contains("primary key"));
        click<QToolButton>("undo");
        click<QToolButton>("undo");
        QCOMPARE(editor()->design().leaseSeconds, 1); // The first change made the copy.
    }

    void anOptionAppearsWithTheStepsThatUseIt()
    {
        openWith(u"one-commit");
        for (const char *option : {"oldest", "lease", "marksFirst", "anyPayload"})
            QVERIFY2(!find<QWidget>(option)->isVisible(), option);
        click<QToolButton>("moreOptions");
        toggle("anyPayload");
        QVERIFY(editor()->design().anyPayload);
        selectDesignRow(*findDesign(u"refuse-old"));
        const qint64 before = editor()->design().maxAgeSeconds;
        QTest::keyClick(find<QSpinBox>("oldest"), Qt::Key_Up);
        QCOMPARE(editor()->design().maxAgeSeconds, before + 3600);
        selectDesignRow(*findDesign(u"outbox"));
        toggle("marksFirst");
        QCOMPARE(editor()->design().relay, (QList{Step::PickMessage, Step::MarkSent, Step::SendMessage}));
    }

    /// Also a design that is only in a file.
    void itBeginsWithTheLabsDesignAndSettings()
    {
        Design mine = *findDesign(u"record-first");
        mine.ownTitle = "Mine";
        QVERIFY(saveDesign(mine, m_folder->filePath("mine.json")));
        Experiment experiment;
        experiment.design = *designOfArgument(m_folder->filePath("mine.json"));
        experiment.file.journal = Journal::Wal;
        open();
        m_window->view().setExperiment(experiment);
        showDesigns();
        QCOMPARE(name(), "Mine");
        QCOMPARE(find<QComboBox>("tableJournal")->currentText(), "WAL");
        QTRY_COMPARE(result(FaultClass::Kill), "∅ lost");
        QCOMPARE(designTable().table().rows[0].under(FaultClass::Kill).failure->experiment.file.journal, Journal::Wal);
        QVERIFY(!find<QToolButton>("removeDesign")->isVisible());
        toggle("recordKey");
        QCOMPARE(name(), "Mine 2");

        selectDesignRow(*findDesign(u"effect-only"));
        QCOMPARE(designTable().model()->index(1, 0).data().toString(), "Mine"); // No row moves under the mouse.
        m_window->showPage(MainWindow::Page::Lab);
        showDesigns();
        QCOMPARE(name(), findDesign(u"effect-only")->title());
        m_window->showPage(MainWindow::Page::Lab);
        chooseDesign(u"effect-first");
        showDesigns();
        QCOMPARE(name(), findDesign(u"effect-first")->title());
    }

    SLOW void theLabOffersItInItsLatestFormAndAfterARestart()
    {
        openWith(u"effect-only");
        const QString hostile = "<b>mine</b> & <img src=x>";
        rename(hostile);
        click<QPushButton>("useDesign");
        QCOMPARE(m_window->view().experiment().design.steps, findDesign(u"effect-only")->steps);
        QVERIFY(find<QToolButton>("designs")->toolTip().contains("<b>mine"));
        showDesigns();
        trigger("add-insert-record");
        const QList<Step> edited{Step::InsertJob, Step::InsertRecord, Step::Reply};
        QCOMPARE(m_window->view().experiment().design.steps, edited);

        m_window.reset();
        open();
        QVERIFY(offeredInLab(hostile));
        offeredInLab(hostile)->trigger();
        QCOMPARE(m_window->view().experiment().design.steps, edited);
        showDesigns();
        pressKeys({Qt::Key_End, Qt::Key_Delete});
        m_window.reset();
        open();
        QVERIFY(!offeredInLab(hostile)); // It cannot run, but it is kept.
        showDesigns();
        QCOMPARE(designTable().model()->index(0, 0).data().toString(), hostile);
    }

    void copyOfQueueDesignKeepsItsVocabulary()
    {
        openWith(u"queue-done-last");
        rename("My queue");
        const QString path = m_folder->filePath("queue.json");
        find<DesignFileBar>()->saveFile(path);
        QTRY_VERIFY(QFile::exists(path));
        selectDesignRow(*findDesign(u"one-commit"));
        find<DesignFileBar>()->openFile(path);
        QTRY_VERIFY(name().startsWith("My queue"));
        QVERIFY(editor()->itemText(editor()->itemCount() - 1).endsWith("ack"));
    }

    void files()
    {
        openWith(u"record-first");
        auto *form = find<DesignFileBar>();
        const QString path = m_folder->filePath("shared.json");
        form->saveFile(path);
        QTRY_VERIFY(QFile::exists(path));
        const auto saved = loadDesign(path);
        QVERIFY(saved);
        QCOMPARE(saved->steps, findDesign(u"record-first")->steps);
        selectDesignRow(*findDesign(u"one-commit"));
        // By the dialog, as a user does.
        QTimer::singleShot(0, this, [&] {
            auto *dialog = qobject_cast<QFileDialog *>(QApplication::activeModalWidget());
            QVERIFY(dialog);
            dialog->findChild<QLineEdit *>()->setText(path);
            QTest::keyClick(dialog->findChild<QLineEdit *>(), Qt::Key_Return);
        });
        click<QToolButton>("openDesign");
        QTRY_COMPARE(steps(), saved->steps);
        QCOMPARE(find<QLineEdit>("designTitle")->text(), saved->ownTitle);
        QFile broken(path);
        QVERIFY(broken.open(QIODevice::WriteOnly) && broken.write("{\n\n<script>") > 0);
        broken.close();
        std::optional<Error> error;
        connect(form, &DesignFileBar::failed, this, [&](const Error &e) { error = e; });
        form->openFile(path);
        QTRY_VERIFY(error && error->text().contains("line 3"));
        QCOMPARE(steps(), saved->steps);
    }

    void aChangeOfLanguageKeepsTheSelection()
    {
        openWith(u"effect-only");
        pressKeys({Qt::Key_End, Qt::Key_Delete});
        QCOMPARE(editor()->currentItem(), 0); // The selection has survived the copy.
        const QString english = label("designProblem");
        Language::use(QStringLiteral("ko"));
        QTRY_VERIFY(label("designProblem") != english);
        QCOMPARE(designTable().currentIndex().row(), 0);
        QVERIFY(
            designCell(FaultClass::Kill).data(Qt::AccessibleDescriptionRole).toString().endsWith(label("designProblem").mid(2)));
        QCOMPARE(find<QAction>("add-reserve-record")->text(), stepLine(Step::ReserveRecord));
    }
};

RETRYLAB_TEST(TestDesignPage)
#include "tst_designpage.moc"
