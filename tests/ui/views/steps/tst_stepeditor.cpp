#include "support/testprogram.h"
#include "views/steps/addstepbutton.h"
#include "views/steps/stepeditor.h"

#include <QMenu>
#include <QMouseEvent>
#include <QSignalSpy>

#include <memory>

using namespace retrylab;

class TestStepEditor : public QObject
{
    Q_OBJECT

    using Tool = StepEditor::Tool;
    std::unique_ptr<StepEditor> m_editor;

    QList<Step> steps() const { return m_editor->design().steps; }
    QPoint handleOf(int step) const { return {4, m_editor->itemRect(step).center().y()}; }
    void load(const Design &design) const
    {
        m_editor->setDesign(design);
        m_editor->resize(260, m_editor->sizeHint().height());
    }
    void holdAndMove(int step, const QPoint &to) const
    {
        QTest::mousePress(m_editor.get(), Qt::LeftButton, {}, handleOf(step));
        QMouseEvent move(QEvent::MouseMove, to, m_editor->mapToGlobal(to), Qt::NoButton, Qt::LeftButton, {});
        QCoreApplication::sendEvent(m_editor.get(), &move);
    }
    void clickTool(int step, Tool tool) const
    {
        QTest::mouseClick(m_editor.get(), Qt::LeftButton, {}, m_editor->toolRect(step, tool).center());
    }

private Q_SLOTS:
    void init()
    {
        m_editor = std::make_unique<StepEditor>();
        connect(m_editor.get(), &StepEditor::edited, this, [this](const QList<Step> &edited) {
            Design design = m_editor->design();
            design.setSteps(edited);
            load(design);
        });
        load(*findDesign(u"one-commit"));
    }
    void cleanup() { m_editor.reset(); }

    void aDragShowsItsResultAndEditsWhenItIsDropped()
    {
        const QSignalSpy edits(m_editor.get(), &StepEditor::edited);
        holdAndMove(4, handleOf(2)); // COMMIT goes above the job.
        QCOMPARE(m_editor->shownDesign().commitGroups(), (QList<CommitGroup>{{0, 2}, {3, 3}, {4, 4}}));
        QCOMPARE(edits.size(), 0);
        QTest::mouseRelease(m_editor.get(), Qt::LeftButton, {}, handleOf(2));
        QCOMPARE(steps(),
                 (QList{Step::BeginImmediate, Step::LookUp, Step::Commit, Step::InsertJob, Step::InsertRecord, Step::Reply}));
        QCOMPARE(m_editor->currentItem(), 2);

        holdAndMove(1, {-50, -500});
        QCOMPARE(m_editor->shownDesign().steps.constFirst(), Step::LookUp);
        QTest::keyClick(m_editor.get(), Qt::Key_Escape);
        QTest::mouseRelease(m_editor.get(), Qt::LeftButton, {}, handleOf(0));
        QTest::mouseClick(m_editor.get(), Qt::LeftButton, {}, handleOf(3));
        QCOMPARE(edits.size(), 1);
        QCOMPARE(m_editor->currentItem(), 3);
    }

    void theToolsMoveAndRemoveTheirStep()
    {
        load(*findDesign(u"effect-first"));
        clickTool(0, Tool::MoveUp);
        clickTool(3, Tool::MoveDown);
        QCOMPARE(steps(), findDesign(u"effect-first")->steps);
        clickTool(2, Tool::MoveUp);
        QCOMPARE(steps(), (QList{Step::LookUp, Step::InsertRecord, Step::InsertJob, Step::Reply}));
        clickTool(0, Tool::MoveDown);
        clickTool(2, Tool::Remove);
        QCOMPARE(steps(), (QList{Step::InsertRecord, Step::LookUp, Step::Reply}));
    }

    void theKeyboardDoesTheSame()
    {
        load(*findDesign(u"effect-only"));
        QTest::keyClick(m_editor.get(), Qt::Key_Home);
        m_editor->add(Step::InsertRecord);
        QTest::keyClick(m_editor.get(), Qt::Key_Up, Qt::ControlModifier);
        QCOMPARE(steps(), (QList{Step::InsertRecord, Step::InsertJob, Step::Reply}));
        QTest::keyClick(m_editor.get(), Qt::Key_Down);
        QVERIFY(m_editor->accessibleDescription().startsWith("2 of 3: INSERT jobs"));
        for (int press = 0; press < 4; ++press)
            QTest::keyClick(m_editor.get(), Qt::Key_Delete);
        QVERIFY(steps().isEmpty());
        QCOMPARE(m_editor->accessibleDescription(), problemOf(m_editor->design())->text());
        QVERIFY(!m_editor->grab().isNull());
        m_editor->add(Step::Commit); // Without BEGIN.
        QVERIFY(!m_editor->grab().isNull());
    }

    void theRelayCannotBeEdited()
    {
        const Design outbox = *findDesign(u"outbox");
        load(outbox);
        const int inRelay = int(outbox.steps.size());
        clickTool(inRelay, Tool::Remove);
        holdAndMove(inRelay, handleOf(0));
        QTest::mouseRelease(m_editor.get(), Qt::LeftButton, {}, handleOf(0));
        QCOMPARE(m_editor->design(), outbox);
        QVERIFY(m_editor->rect().contains(m_editor->itemRect(inRelay + int(outbox.relay.size()) - 1)));
    }

    void theMenuOffersEveryStepByPurpose()
    {
        const AddStepButton button(*m_editor, stepsToBuildFrom());
        QCOMPARE(button.menu()->actions().size(), 6);
        for (const Step step : stepsToBuildFrom())
            QCOMPARE(button.findChildren<QAction *>("add-" + stepId(step)).size(), 1);
        const auto groupOf = [&](const char *action) {
            return qobject_cast<QMenu *>(button.findChild<QAction *>(action)->parent())->title();
        };
        QCOMPARE(groupOf("add-commit"), "Transaction");
        QCOMPARE(groupOf("add-check-version"), "Check the request");
        QCOMPARE(groupOf("add-insert-record"), "Record the request");
        button.findChild<QAction *>("add-send-mail")->trigger();
        QCOMPARE(steps().last(2), (QList{Step::SendMail, Step::Reply}));
    }
};

RETRYLAB_TEST(TestStepEditor)
#include "tst_stepeditor.moc"
