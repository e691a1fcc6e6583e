#include "model/experiment/experiment.h"
#include "support/testprogram.h"
#include "views/steps/designsteps.h"
#include "views/steps/stepcolumns.h"

#include <algorithm>

using namespace retrylab;

/// The step lists of designs, as slides and figures draw them.
class TestDesignSteps : public QObject
{
    Q_OBJECT

    static Experiment killed(QStringView design, const FaultPlace &place)
    {
        Experiment experiment;
        experiment.design = *findDesign(design);
        experiment.fault.place = place;
        return experiment;
    }

private Q_SLOTS:
    void aPictureMarksOnlyTheFault()
    {
        QVERIFY(stepListWithFault(killed(u"outbox", {})).cutPoints().isEmpty());
        Experiment experiment = killed(u"outbox", FaultPlace::beforeRelayStep(2));
        experiment.fault.setCutsPower(true);
        const StepList list = stepListWithFault(experiment);
        QCOMPARE(list.cutPoints().size(), 1);
        QCOMPARE(list.sections.constLast().cutPoints.constFirst().stepsBefore, 2);
        QCOMPARE(list.cutPoints().constFirst().note.text, "power cut");
        const StepList inside = stepListWithFault(killed(u"one-commit", FaultPlace::insideStep(4, 1)));
        QCOMPARE(inside.cutPoints().constFirst().note.text, "kill, inside the next step");
    }

    void anEmailIsNotPartOfTheCommitAroundIt()
    {
        const auto outside = [](QStringView design) {
            const QList<StepList::Step> steps = stepListOf(*findDesign(design)).steps();
            return std::ranges::count(steps, StepList::Step::Emphasis::OutsideBox, &StepList::Step::emphasis);
        };
        QCOMPARE(outside(u"mail-before-commit"), 1);
        QCOMPARE(outside(u"mail-after-commit"), 0);
        QCOMPARE(outside(u"outbox"), 0);
    }

    /// A slide's room for the steps, with its smallest and largest type.
    void everyDesignFitsASlideWithoutBeingScaled()
    {
        const QSizeF room(860, 230);
        QList<Design> designs = builtInDesigns();
        designs.emplaceBack(*findDesign(u"one-commit")).steps.insert(2, 18, Step::InsertJob);
        for (const Design &design : std::as_const(designs)) {
            Experiment experiment = killed(u"one-commit", FaultPlace::beforeStep(1));
            experiment.design = design;
            const QSizeF size = StepColumns::fitted(stepListWithFault(experiment), QFont(), room, 14, 23).size();
            QVERIFY2(size.width() <= room.width() && size.height() <= room.height() + 1, qPrintable(design.id));
        }
    }
};

RETRYLAB_TEST(TestDesignSteps)
#include "tst_designsteps.moc"
