#include "export/blocks/outcometable.h"
#include "export/figuredialog.h"
#include "export/figurefile.h"
#include "export/figurename.h"
#include "export/partfigure.h"
#include "model/experiment/clientmode.h"
#include "pages/durability/durabilityview.h"
#include "pages/lab/presentation/sidebyside.h"
#include "pages/retention/retentionview.h"
#include "trace/runtracebuilder.h"
#include "ui/export/pairwords.h"
#include "ui/export/printedfigure.h"
#include "ui/window/windowtest.h"
#include "views/trace/tracelayout.h"
#include <QCheckBox>
#include <QLineEdit>

using namespace retrylab;

/// The figure that each page offers can be used without editing.
class TestPageFigures : public QObject, private WindowTest
{
    Q_OBJECT

    std::unique_ptr<LabTest> m_lab;

    Recording record(const Experiment &experiment) { return {experiment, {}, m_lab->run(experiment).events()}; }
    static Experiment killed(QStringView design, int clients = 1, ClientMode mode = ClientMode::DifferentRequests)
    {
        Experiment experiment = LabTest::experiment(design, "after-insert-job");
        setClientsWithDefaults(experiment, clients, mode);
        experiment.trafficRequests = experiment.isTraffic() ? 60 : experiment.trafficRequests;
        return experiment;
    }
    static Experiment race(QStringView design)
    {
        Experiment experiment = LabTest::experiment(design);
        setClients(experiment, 5, ClientMode::SameRequest);
        return experiment;
    }
    FigureContent pairOf(const Experiment &first, const Experiment &second)
    {
        SideBySide view;
        view.setRuns({record(first)}, {record(second)}, false);
        return view.figureContent();
    }
    FigureContent labFigure(const Experiment &experiment)
    {
        runInLab(experiment);
        return m_window->view().figureContent();
    }

    static Experiment duplicatedMessage()
    {
        Experiment experiment = LabTest::experiment(u"lookup-outside");
        experiment.workers = 2;
        experiment.messages = true;
        experiment.schedule = scheduleFromText(u"d1 a1 a1 1 2 1 2").value();
        return experiment;
    }
    static Experiment twoRelays()
    {
        Experiment experiment = LabTest::experiment(u"outbox", "before-reply");
        experiment.relays = 2;
        return experiment;
    }

    /// The kinds that need no window, and otherwise contentNamed().
    FigureContent printedContentNamed(const QString &name)
    {
        Experiment crowd = killed(u"effect-first", 3, ClientMode::Continuous);
        crowd.trafficRequests = 450;
        Experiment cut = LabTest::experiment(u"outbox", "after-reply");
        cut.fault.setCutsPower(true);
        const QMap<QString, Experiment> runs{{"race", race(u"lookup-outside-no-key")},
                                             {"duplicated message", duplicatedMessage()},
                                             {"two relays", twoRelays()},
                                             {"payment", LabTest::experiment(u"payment-no-key", "before-commit")},
                                             {"power cut with an outbox", cut},
                                             {"long traffic", crowd}};
        FigureContent content;
        if (runs.contains(name)) {
            content.run = record(runs[name]);
        } else if (name == "level grid with an outbox") {
            content.grid = *runLevelGrid(levelGridColumns(cut), m_lab->folder(), m_lab->pool());
        } else if (name == "pair of payments") {
            content = pairOf(runs["payment"], LabTest::experiment(u"payment-with-key", "before-commit"));
        } else {
            openWindow({1366, 768});
            content = contentNamed(name);
        }
        return content;
    }

    /// Empty if it can be printed as it is. Set RETRYLAB_PICTURES to a folder to see it.
    static QString printingProblem(const Figure &figure, const QString &name)
    {
        if (const QString folder = qEnvironmentVariable("RETRYLAB_PICTURES"); !folder.isEmpty()) {
            QFile file(QString("%1/%2, %3.pdf").arg(folder, QTest::currentDataTag(), name));
            if (!file.open(QIODevice::WriteOnly) || file.write(*figureData(figure, u"pdf", 1)) < 0)
                return file.errorString();
        }
        const double points = PrintedFigure(figure).smallestPoints;
        const QString problem = points < PrintedFigure::leastPoints ? QString("%1 pt").arg(points) : firstOverlapOrCut(figure);
        return problem.isEmpty() ? problem : name + ": " + problem + '\n';
    }

    /// Uses the window, which must be open.
    FigureContent contentNamed(const QString &name)
    {
        Experiment cut = LabTest::experiment(u"one-commit", "after-reply");
        cut.fault.setCutsPower(true);
        const auto waitFor = [](const auto &isDone) { QTRY_VERIFY(isDone()); };
        if (name == "run")
            return labFigure(killed(u"effect-first"));
        if (name == "five clients")
            return labFigure(killed(u"effect-first", 5));
        if (name == "power cut")
            return labFigure(cut);
        if (name == "kill points") {
            setClients(cut, 3, ClientMode::DifferentRequests);
            m_window->view().setExperiment(cut);
            find<QAction>("showGuarantees")->setChecked(true);
            waitFor([this] { return !m_window->view().figureContent().fates.isEmpty(); });
            return m_window->view().figureContent();
        }
        if (name == "level grid") {
            runInLab(cut);
            showLabTab(TraceColumn::Levels);
            waitFor([this] { return m_window->view().figureContent().grid.has_value(); });
            return m_window->view().figureContent();
        }
        if (name.startsWith("traffic")) {
            const FigureContent first = labFigure(killed(u"effect-first", 3, ClientMode::Continuous));
            return name == "traffic" ? first : labFigure(killed(u"one-commit", 3, ClientMode::Continuous));
        }
        if (name == "pair")
            return pairOf(killed(u"effect-first"), killed(u"one-commit"));
        if (name == "pair of five")
            return pairOf(killed(u"effect-first", 5), killed(u"one-commit", 5));
        if (name == "pair of races")
            return pairOf(race(u"lookup-outside-no-key"), race(u"one-commit"));
        if (name == "designs") {
            showDesigns();
            waitFor([this] { return find<DesignsView>()->figureContent().guarantees.has_value(); });
            return find<DesignsView>()->figureContent();
        }
        if (name == "retention") {
            m_window->showPage(MainWindow::Page::Retention);
            waitFor([this] { return find<RetentionView>()->figureContent().run && !find<RetentionView>()->isRunning(); });
            return find<RetentionView>()->figureContent();
        }
        m_window->showPage(MainWindow::Page::Durability);
        waitFor([this] { return !find<DurabilityView>()->figureContent().levels.isEmpty(); });
        return find<DurabilityView>()->figureContent();
    }

    static FigureOptions optionsFor(const FigureContent &content, FigurePreset preset = FigurePreset::Page)
    {
        FigureOptions options = FigureDialog(content, Scheme::Light).options();
        options.widthMm = figurePresetWidthMm(preset);
        options.isSlide = preset == FigurePreset::Slide;
        return options;
    }

    static QString firstOverlapOrCut(const Figure &figure)
    {
        const auto probe = TextProbe::of(figure.size(), [&figure](QPainter &painter) { figure.paint(painter); });
        const auto &words = probe->words();
        for (qsizetype i = 0; i < words.size(); ++i) {
            const TextProbe::Word &word = words[i];
            const bool isClipped = word.clip.isValid() && !word.clip.adjusted(-2, -2, 2, 2).contains(word.box);
            if (isClipped || !QRectF({}, figure.size()).contains(word.box) || word.text.contains(u'…'))
                return word.text + " is cut";
            for (qsizetype j = 0; j < i; ++j) {
                if (const QRectF common = word.box & words[j].box; common.width() >= 1.5 && common.height() >= 1.5)
                    return word.text + " overlaps " + words[j].text;
            }
        }
        return {};
    }

private Q_SLOTS:
    void initTestCase()
    {
        nameTheTest();
        m_lab = std::make_unique<LabTest>();
    }
    void cleanupTestCase() { m_lab.reset(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    void everyPageHasAUsableFigure_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("language");
        QTest::addColumn<QString>("fileName");
        QTest::addColumn<QStringList>("englishTexts");
        const auto add = [](const char *name, const QString &fileName, const QStringList &texts) {
            for (const QString &language : Language::all())
                QTest::addRow("%s, %s", name, qPrintable(language)) << name << language << fileName << texts;
        };
        const QString both = "Effect first, record later / Effect and record in one COMMIT";
        add("run", "run-effect-first-kill-before-insert-record", {"killed before INSERT requests", "2 jobs, 1 record"});
        add("five clients", "run-effect-first-kill-before-insert-record-5-clients", {"Clients: 5", "(written by)"});
        add("power cut", "run-one-commit-power-cut-after-reply-delete-full", {"simulated power cut", "synchronous: FULL"});
        add("kill points", "kill-points-one-commit-power-cut-delete-full", {"Clients: 3", "synchronous: FULL", "power cut"});
        add("level grid", "levels-one-commit-delete", {"journal DELETE", "the other possible outcomes"});
        add("traffic", "traffic-effect-first-kill-anywhere-3-clients", {"of 60 requests", "One cell per request"});
        add("traffic pair", "traffic-effect-first-kill-anywhere-3-clients-vs-one-commit",
            {both, "duplicated. After: 0 duplicated, 0 lost.", "Clients: 3"});
        add("pair", "comparison-effect-first-kill-before-insert-record-vs-one-commit", {both, "done twice", "done once"});
        add("pair of five", "comparison-effect-first-kill-before-insert-record-5-clients-vs-one-commit",
            {both, "rid", "this request’s rows"});
        add("pair of races", "comparison-lookup-outside-no-key-race-of-5-vs-one-commit", {"done 5 times", "done once"});
        add("designs", "design-guarantees-delete-full", {"What each design survives", "synchronous FULL"});
        add("retention", "retention-1h-window-24h-retry-after-3h", {"A retry after 3 h creates a second job.", "Design: effect"});
        add("commit", "commit-delete-full-cut-after-reply", {"DELETE with synchronous=FULL", "Each circle", "safe"});
    }
    /// Set RETRYLAB_PICTURES to a folder to see them.
    SLOW void everyPageHasAUsableFigure()
    {
        QFETCH(QString, name);
        QFETCH(QString, language);
        QFETCH(QString, fileName);
        QFETCH(QStringList, englishTexts);
        openWindow({1366, 768});
        Language::use(language);
        const FigureContent content = contentNamed(name);
        QCOMPARE(figureFileName(content, optionsFor(content).parts), fileName);
        for (const auto &[preset, scheme] : {std::pair(FigurePreset::Page, Scheme::Light),
                                             {FigurePreset::Slide, Scheme::Dark},
                                             {FigurePreset::Column, Scheme::Print}}) {
            FigureOptions options = optionsFor(content, preset);
            options.scheme = scheme;
            const Figure figure(content, options);
            if (const QString folder = qEnvironmentVariable("RETRYLAB_PICTURES"); !folder.isEmpty())
                figureImage(figure, 2).save(QString("%1/%2-%3-%4.png").arg(folder, figurePresetId(preset), language, name));
            const PrintedFigure printed(figure);
            QVERIFY(!figure.title().isEmpty());
            QCOMPARE(firstOverlapOrCut(figure), "");
            QCOMPARE_GE(printed.smallestPoints, preset == FigurePreset::Page ? PrintedFigure::leastPoints : 5.5);
            QVERIFY(preset != FigurePreset::Page || printed.heightMm <= FigureOptions::pageHeightMm);
            for (const QString &text : language == "en" ? englishTexts : QStringList())
                QVERIFY2(printed.names(text), qPrintable(text));
        }
    }

    void everyPartIsLegibleOnAPage_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("language");
        Sample sample = Sample::of({"two relays, ko", "pair of five, en"});
        for (const QString name : {"run",
                                   "five clients",
                                   "race",
                                   "duplicated message",
                                   "two relays",
                                   "payment",
                                   "power cut",
                                   "power cut with an outbox",
                                   "kill points",
                                   "level grid",
                                   "level grid with an outbox",
                                   "traffic",
                                   "long traffic",
                                   "traffic pair",
                                   "pair",
                                   "pair of five",
                                   "pair of races",
                                   "pair of payments",
                                   "designs",
                                   "retention",
                                   "commit"}) {
            for (const QString &language : Language::all())
                sample.newRow(name + ", " + language) << name << language;
        }
    }
    SLOW EXHAUSTIVE void everyPartIsLegibleOnAPage()
    {
        QFETCH(QString, name);
        QFETCH(QString, language);
        Language::use(language);
        FigureContent content = printedContentNamed(name);
        QString problems = printingProblem({content, optionsFor(content)}, "usual");
        problems += printingProblem({content, {.parts = content.parts()}}, "all");
        for (const FigurePart part : content.parts())
            problems += printingProblem({content, {.parts = {part}}}, figurePartId(part));
        constexpr qsizetype moments = 12;
        for (qsizetype i = 1; content.run && i < moments; ++i) {
            content.position = content.run->events.size() * i / moments;
            problems += printingProblem({content, {.parts = {FigurePart::Diagram}}}, QString("moment %1").arg(i));
        }
        QVERIFY2(problems.isEmpty(), qPrintable(problems));
    }

    void noCaptionLiesOverAProcess()
    {
        for (const Experiment &experiment : {duplicatedMessage(), twoRelays(), race(u"lookup-outside")}) {
            const TraceLayout layout(buildTrace(record(experiment)), TraceFont(FigureLook(Scheme::Light).font), 600);
            for (int row = 0; row < layout.trace().rows.size(); ++row) {
                const TraceRow &own = layout.trace().rows[row];
                for (const TraceBar &bar : layout.cellOf(own).isAcross ? QList<TraceBar>() : own.bars) {
                    const auto coversBar = [x = layout.laneX(bar.lane)](const TraceLayout::Text &text) {
                        return text.rect.left() < x && x < text.rect.right();
                    };
                    QVERIFY2(std::ranges::none_of(layout.row(row).texts, coversBar), qPrintable(own.caption));
                }
            }
        }
    }

    SLOW void aTrafficPairFavoursNeitherRun()
    {
        openWindow({1366, 768});
        const FigureContent content = contentNamed("traffic pair");
        const QString verdict = QString("Before: %1 duplicated. After: 0 duplicated, 0 lost.")
                                    .arg(content.run->baseline->score.duplicate);
        const Figure exported(content, optionsFor(content));
        for (const Figure &figure : {exported, figureOfPage(*m_window).value()}) {
            const PrintedFigure printed(figure);
            QVERIFY(printed.names(verdict) && !printed.names("each done once") && !printed.names("Design:"));
        }
        QCOMPARE(PrintedFigure(exported).text.count("aboxisonecommit"), 2);
    }

    void eachRunOfAPairHasItsOwnTablesAndNamedLanes()
    {
        const FigureContent content = pairOf(killed(u"effect-first", 5), killed(u"one-commit", 5));
        for (const FigurePreset preset : {FigurePreset::Page, FigurePreset::Slide, FigurePreset::Column}) {
            const PairWords words(Figure(content, optionsFor(content, preset)));
            QCOMPARE(words.isSideBySide(), preset != FigurePreset::Column);
            for (const char *title : {"jobs", "requests", "client 1", "worker"})
                QCOMPARE(words.counts(title), (QList<qsizetype>{1, 1}));
            QCOMPARE(words.counts("+ 4 more rows (2 duplicated or lost)"),
                     (QList<qsizetype>{preset == FigurePreset::Slide ? 1 : 0, 0}));
        }
    }

    void aPairOfLevelsNamesItsDesignAndCrashOnce()
    {
        Experiment full = LabTest::experiment(u"one-commit", "after-reply");
        full.fault.setCutsPower(true);
        Experiment extra = full;
        extra.file.synchronous = Synchronous::Extra;
        const FigureContent content = pairOf(full, extra);
        const PrintedFigure printed(Figure(content, optionsFor(content)));
        QCOMPARE(printed.text.count("effectandrecordinoneCOMMIT", Qt::CaseInsensitive), 1);
        QCOMPARE(printed.problem({"Failure: simulated power cut after reply", "journal: DELETE", "A: synchronous: FULL",
                                  "B: synchronous: EXTRA"}),
                 "");
        QCOMPARE(figureFileName(content, {FigurePart::Timeline}),
                 "comparison-one-commit-power-cut-after-reply-delete-full-vs-delete-extra");
    }

    void aJobWithoutItsRecordLooksTheSameInEveryDesign()
    {
        const QList<Case> cases{{"first", killed(u"effect-first")}, {"only", killed(u"effect-only")}};
        QHash<int, Outcome> outcomes;
        for (int row = 0; row < cases.size(); ++row)
            outcomes[row] = outcomeOf(m_lab->run(cases[row].experiment).latest());
        const FigureLook look(Scheme::Light);
        const auto table = makeOutcomeTable(cases, outcomes, look.colors());
        for (int row = 0; row < cases.size(); ++row) {
            QVERIFY(table->item(row, 1)->text().startsWith("1 · 0"));
            QCOMPARE(table->item(row, 1)->background().color(), look.colors().base);
            QCOMPARE(table->item(row, 2)->background().color(), look.colors().badFill);
        }
    }

    void theLastRowOfAFinishedRunIsNotBold()
    {
        FigureContent content;
        content.run = record(killed(u"effect-first"));
        Language::use("ko"); // The probe cannot read the cells that have only ASCII.
        FigureOptions options;
        options.parts = {FigurePart::Tables};
        const Figure figure(content, options);
        auto words = TextProbe::of(figure.size(), [&figure](QPainter &painter) { figure.paint(painter); })->words();
        words.removeIf([](const TextProbe::Word &word) { return !word.text.contains(u"번째"); });
        QCOMPARE(words.size(), 2);
        QVERIFY(std::ranges::none_of(words, [](const TextProbe::Word &word) { return word.font.bold(); }));
    }

    void anyDesignTitleGivesAValidFileName_data()
    {
        QTest::addColumn<QString>("title");
        QTest::addColumn<QString>("fileName");
        QTest::newRow("reserved characters") << R"(../My: <design>?\ "v2"|*.)"
                                             << "run-my-design-v2";
        QTest::newRow("device") << "CON"
                                << "run-con";
        QTest::newRow("Korean") << "내 설계\n2"
                                << "run-내-설계-2";
        QTest::newRow("no letters") << "… 🙂"
                                    << "run";
        QTest::newRow("long") << QString(500, 'a') << "run-" + QString(40, 'a');
        QTest::newRow("cut inside a character") << QString(39, 'a') + "𠀀"
                                                << "run-" + QString(39, 'a');
    }
    void anyDesignTitleGivesAValidFileName()
    {
        QFETCH(QString, title);
        FigureContent content;
        content.run.emplace().experiment.design.ownTitle = title;
        QTEST(figureFileName(content, {FigurePart::Timeline}), "fileName");
    }

    SLOW void theTableOfSettingsIsNotHeadedByTheVerdictOfOne()
    {
        openWindow({1366, 768});
        const FigureContent content = contentNamed("durability");
        const FigureDialog dialog(content, Scheme::Light);
        auto *commit = dialog.findChild<QCheckBox *>(figurePartId(FigurePart::Commit));
        dialog.findChild<QCheckBox *>(figurePartId(FigurePart::Levels))->setChecked(true);
        commit->setChecked(false);
        QCOMPARE(dialog.options().title, "Data at risk in a power cut");
        commit->setChecked(true);
        QCOMPARE(dialog.options().title, content.title);
        dialog.findChild<QLineEdit *>("figureTitle")->setText("Mine");
        commit->setChecked(false);
        QCOMPARE(dialog.options().title, "Mine");
        commit->setChecked(true); // The dialog remembers it.
    }

    void theDialogSuggestsThatName()
    {
        struct Dialog : FigureDialog
        {
            using FigureDialog::FigureDialog;
            using FigureDialog::suggestedName;
        };
        FigureContent content;
        content.run = record(LabTest::experiment(u"one-commit", "before-commit"));
        QCOMPARE(Dialog(content, Scheme::Light).suggestedName(), "run-one-commit-kill-before-commit.png");
    }
};

RETRYLAB_TEST(TestPageFigures)
#include "tst_pagefigures.moc"
