#include "export/figurefile.h"
#include "export/runfile/runfile.h"
#include "model/history/masked.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "support/terminal.h"
#include "trace/runtracebuilder.h"
#include "ui/export/pairwords.h"
#include "ui/export/printedfigure.h"

using namespace retrylab;

/// The default figure of a kill, a power cut or a pair fits half an A4 page, with every row and the deciding settings.
class TestHalfPage : public QObject
{
    Q_OBJECT

    std::unique_ptr<LabTest> m_lab;
    QStringList m_problems;

    Recording record(const Experiment &experiment) { return masked({experiment, {}, m_lab->run(experiment).events()}); }
    static Experiment withPowerCut(Experiment experiment, Journal journal, Synchronous level)
    {
        experiment.fault.kind = Fault::Kind::PowerCut;
        experiment.file.journal = journal;
        experiment.file.synchronous = level;
        return experiment;
    }

    void check(const QString &name, const FigureContent &content, const QList<Recording> &runs)
    {
        const bool isOneKill = !content.clock && !runs.constFirst().experiment.fault.cutsPower();
        const double maxHeightMm = isOneKill ? PrintedFigure::halfA4Mm : PrintedFigure::roomFor(runs.constFirst());
        for (const QString &language : Language::all()) {
            Language::use(language);
            QStringList expected;
            for (const Recording &run : runs) {
                const Experiment &experiment = run.experiment;
                expected << experiment.design.title() << killLabel(experiment);
                if (experiment.fault.cutsPower())
                    expected << "journal: " + journalWord(experiment.file.journal)
                             << "synchronous: " + synchronousWord(experiment.file.synchronous);
                for (const TraceRow &row : buildTrace(run).rows)
                    expected << row.caption;
            }
            FigureOptions options;
            options.title = "A title";
            const Figure figure(content, options);
            const QString label = QString("%1, %2").arg(name, language);
            if (const QString folder = qEnvironmentVariable("RETRYLAB_PICTURES"); !folder.isEmpty())
                figureImage(figure, 2).save(folder + '/' + label + ".png");
            if (const QString problem = PrintedFigure(figure).problem(expected, maxHeightMm); !problem.isEmpty())
                m_problems << label + ": " + problem;
            if (content.clock && maxHeightMm == PrintedFigure::halfA4Mm && !PairWords(figure).isSideBySide())
                m_problems << label + ": not side by side";
        }
        Language::use("en");
    }
    void checkRun(const QString &name, const Recording &run) { check(name, figureContentOf({run}), {run}); }
    void checkPair(const QString &name, const Recording &first, const Recording &second)
    {
        FigureContent content;
        content.columns = content.clock.emplace(first, second).columnCount();
        check(name, content, {first, second});
    }

private Q_SLOTS:
    void initTestCase() { m_lab = std::make_unique<LabTest>(); }
    void cleanupTestCase() { m_lab.reset(); }

    EXHAUSTIVE void everyKillPointFits()
    {
        Sample sample = Sample::everyNth(71, 40);
        const Recording correct = record(LabTest::experiment(u"one-commit", "before-commit"));
        for (const Design &design : builtInDesigns()) {
            for (const Case &one : killPointCases(LabTest::experiment(design.id))) {
                if (!sample.selects())
                    continue;
                const QString name = design.id + ' ' + one.id;
                const Recording kill = record(one.experiment);
                const Recording cut = record(withPowerCut(one.experiment, Journal::Delete, Synchronous::Full));
                const Recording unsynced = record(withPowerCut(one.experiment, Journal::Wal, Synchronous::Normal));
                checkRun("kill " + name, kill);
                checkRun("cut " + name, cut);
                checkRun("unsynced " + name, unsynced);
                checkPair("pair " + name, kill, correct);
                checkPair("levels " + name, unsynced, cut);
            }
        }
        QVERIFY2(m_problems.isEmpty(), qPrintable(m_problems.join('\n')));
    }

    SLOW void theCommandDrawsAChosenKillPointOnHalfAPage()
    {
        const QString path = m_lab->folder() + "/outbox.png";
        for (const QStringList &run : {QStringList{"outbox"}, QStringList{"one-commit", "--power-cut"}}) {
            const QStringList command{"figure", "check", "--kill", "before-reply", "--scale", "1", "-o", path};
            QCOMPARE(retrylabRun(command + run).err, "");
            const QImage image(path);
            QVERIFY(!image.isNull() && image.height() * 25.4 / 96 <= PrintedFigure::halfA4Mm);
            QVERIFY(QFile::remove(path));
        }
    }
};

RETRYLAB_TEST(TestHalfPage)
#include "tst_halfpage.moc"
