#include "pages/lab/state/experimentmodel.h"
#include "support/testprogram.h"

#include <QSignalSpy>

using namespace retrylab;

class TestExperimentModel : public QObject
{
    Q_OBJECT

    static Experiment withClients(int clients)
    {
        Experiment experiment = ExperimentModel::defaults();
        experiment.clients = clients;
        return experiment;
    }

private Q_SLOTS:
    void ownExperimentSurvivesSeveralLoans()
    {
        ExperimentModel model;
        model.set(withClients(2));
        model.borrow(withClients(3), [] { return QString("first"); });
        model.borrow(withClients(4), [] { return QString("second"); });
        model.edit([](Experiment &e) { e.clients = 5; });
        QCOMPARE(model.origin(), "second");
        QCOMPARE(model.current().clients, 5);
        QCOMPARE(model.own().clients, 2);

        model.giveBack();
        QVERIFY(model.current() == withClients(2));
        QVERIFY(!model.isBorrowed() && model.origin().isEmpty());
        const QSignalSpy changed(&model, &ExperimentModel::changed);
        model.giveBack();
        QCOMPARE(changed.size(), 0);
    }

    void onlyEditsEmitEdited()
    {
        ExperimentModel model;
        const QSignalSpy changed(&model, &ExperimentModel::changed), edited(&model, &ExperimentModel::edited);
        model.set(withClients(2));
        model.edit([](Experiment &e) { e.fault.place = FaultPlace::beforeStep(1); });
        QCOMPARE(changed.size(), 2);
        QCOMPARE(edited.size(), 1);
    }

    void scheduleIsDroppedWhenItNoLongerFits()
    {
        Experiment race = withClients(2);
        race.schedule.append(Choice{});
        ExperimentModel model;
        model.set(race);
        model.edit([](Experiment &e) { e.file.synchronous = Synchronous::Off; });
        QCOMPARE(model.current().schedule.size(), 1);
        model.edit([](Experiment &e) { e.clients = 3; });
        QVERIFY(model.current().schedule.isEmpty());
    }

    void selectedDesignFollowsItsEdits()
    {
        Design mine = *findDesign(u"one-commit");
        mine.id = "mine";
        ExperimentModel model;
        model.set(withClients(1));
        model.chooseDesign(mine);
        mine.steps = findDesign(u"effect-first")->steps;
        model.setOwnDesigns({mine});
        QVERIFY(model.current().design == mine);
    }
};

RETRYLAB_TEST(TestExperimentModel)
#include "tst_experimentmodel.moc"
