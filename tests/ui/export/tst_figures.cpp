#include "export/figurefile.h"
#include "export/blocks/rowchoice.h"
#include "export/runfile/commitstore.h"
#include "export/runfile/runfile.h"
#include "export/textprobe.h"
#include "pages/retention/retentionband.h"
#include "simulation/search/raceendings.h"
#include "storage/durability/workload.h"
#include "support/files/atomicwrite.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "support/terminal.h"
#include "trace/runtracebuilder.h"
#include "ui/export/pairwords.h"
#include "views/tables/rowsmodel.h"
#include "ui/export/printedfigure.h"

#include <QApplication>
#include <QPainter>
#include <QProcess>
#include <QXmlStreamReader>

using namespace retrylab;

namespace {

constexpr double kPixelsPerMm = 96 / 25.4;

QString schemeName(Scheme scheme)
{
    return scheme == Scheme::Light ? "light" : scheme == Scheme::Dark ? "dark" : "print";
}

struct FigureCommandResult
{
    int code = -1;
    QString errors;
};

FigureCommandResult runFigure(const QStringList &arguments, const QProcessEnvironment &environment = QProcessEnvironment::systemEnvironment())
{
    QProcess process;
    process.setProcessEnvironment(environment);
    process.start(QCoreApplication::applicationDirPath() + "/retrylab", QStringList{"figure"} + arguments);
    const bool hasFinished = process.waitForFinished(waitLimitMs());
    return {hasFinished && process.exitStatus() == QProcess::NormalExit ? process.exitCode() : -1, QString::fromUtf8(process.readAllStandardError())};
}

QByteArray contentsOf(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

/// The table at the end of a PDF.
bool leadsToEachObject(const QByteArray &pdf)
{
    const QList<QByteArray> end = pdf.last(40).split('\n');
    const QList<QByteArray> table = pdf.mid(end.value(end.indexOf("startxref") + 1).toInt()).split('\n');
    const int count = table.value(1).mid(2).toInt();
    for (int i = 1; i < count; ++i) {
        if (!pdf.mid(table.value(2 + i).left(10).toInt()).startsWith(QByteArray::number(i) + " 0 obj\n"))
            return false;
    }
    return table[0] == "xref" && count > 5;
}

} // namespace

/// Pictures for lecture notes, of real runs, in every theme and language.
class TestFigures : public QObject
{
    Q_OBJECT

    QMap<QString, FigureContent> m_contents;

    static FigureContent contentOf(const Experiment &experiment)
    {
        LabTest lab;
        const Timeline timeline = lab.run(experiment);
        FigureContent content;
        content.run = Recording{timeline.experiment(), lab.file(), timeline.events()};
        content.cases = killPointCases(experiment);
        content.outcomes[experiment.fault.place.relayStep() ? experiment.design.killPointCount() + *experiment.fault.place.relayStep()
                                                 : experiment.fault.place.step().value_or(0)] = outcomeOf(timeline.latest());
        return content;
    }
    static FigureContent retention()
    {
        const Retention periods;
        Experiment experiment = retentionExperiment({}, periods, periods.keepSeconds);
        FigureContent content = contentOf(experiment);
        content.retention = periods;
        content.cases = {{"just before", retentionExperiment({}, periods, periods.keepSeconds - 1)}, {"then", experiment}};
        content.outcomes = {{0, content.outcomes.begin().value()}, {1, content.outcomes.begin().value()}};
        return content;
    }
    static QStringList wordsOf(const Figure &figure)
    {
        TextProbe probe(figure.size());
        QPainter painter(&probe);
        figure.paint(painter);
        painter.end();
        QStringList words;
        for (const auto &word : probe.words())
            words << word.text;
        return words;
    }
    static Experiment killed(QStringView design, const char *point)
    {
        Experiment experiment = LabTest::experiment(design, QString::fromLatin1(point));
        return experiment;
    }
    static FigureContent comparison()
    {
        FigureContent content;
        for (const char *design : {"effect-first", "outbox-mark-first"}) {
            KillPointResults fates{killPointCases(LabTest::experiment(QString::fromLatin1(design)))};
            LabTest lab;
            for (int i = 0; i < fates.cases.size(); ++i)
                fates.outcomes[i] = outcomeOf(lab.run(fates.cases[i].experiment).latest());
            content.fates << fates;
        }
        return content;
    }
    static FigureContent twoRuns(const Experiment &a, const Experiment &b)
    {
        FigureContent content;
        content.clock = RunAlignment(*contentOf(a).run, *contentOf(b).run);
        content.columns = content.clock->columnCount();
        content.fileName = "lab.sqlite";
        return content;
    }
    static FigureContent schedules()
    {
        const auto report = findRaceEndings(LabTest::experiment(u"lookup-outside"));
        if (!report)
            qFatal("%s", qPrintable(report.error().text()));
        FigureContent content;
        content.endings = report->classes;
        content.schedule = content.endings.constFirst().story;
        return content;
    }
    static FigureContent levels()
    {
        FigureContent content;
        for (const Synchronous level : allSynchronous()) {
            const auto commit = findCommitAnalysis({Journal::Wal, level});
            if (!commit)
                qFatal("%s", qPrintable(commit.error().text()));
            content.levels.append({commit->settings, commit->risk(), commit->syncCount(), 1500});
        }
        return content;
    }
    static FigureContent commit()
    {
        const auto analysis = findCommitAnalysis({Journal::Delete, Synchronous::Normal});
        if (!analysis)
            qFatal("%s", qPrintable(analysis.error().text()));
        FigureContent content;
        content.commit = {std::make_shared<const CommitAnalysis>(*analysis), analysis->worstCut(), 0};
        return content;
    }
    static FigureContent powerCut()
    {
        Experiment experiment = LabTest::experiment(u"one-commit", QStringLiteral("after-reply"));
        experiment.fault.kind = Fault::Kind::PowerCut;
        LabTest lab;
        FigureContent content;
        content.run = Recording{experiment, lab.file(), lab.run(experiment).events()};
        content.fileName = "lab.sqlite";
        return content;
    }
    static FigureContent levelGrid()
    {
        LabTest lab;
        const auto grid = runLevelGrid(levelGridColumns(LabTest::experiment(u"effect-first")), lab.folder(), lab.pool());
        if (!grid)
            qFatal("%s", qPrintable(grid.error().text()));
        FigureContent content;
        content.grid = *grid;
        return content;
    }
    static FigureOptions options(Scheme scheme = Scheme::Light, double width = 160)
    {
        FigureOptions options;
        options.title = "Title <&>";
        options.caption = "Caption";
        options.scheme = scheme;
        options.widthMm = width;
        return options;
    }

private Q_SLOTS:
    void onlyARewoundRunHasTheDiagramByDefault()
    {
        FigureContent content = contentOf(killed(u"one-commit", "before-commit"));
        const QList<Event> &events = content.run->events;
        FigureOptions onlyDiagram;
        onlyDiagram.parts = {FigurePart::Diagram};
        QVERIFY(!wordsOf(Figure(content, {})).contains("server"));
        QVERIFY(wordsOf(Figure(content, onlyDiagram)).contains("1 job"));
        content.position = std::ranges::find(events, EventKind::Killed, &Event::kind) - events.begin();
        const QStringList words = wordsOf(Figure(content, {}));
        QVERIFY2(words.contains("server") && words.contains("record") && words.contains("0 jobs"), qPrintable(words.join(u'|')));
        QVERIFY(words.filter("✕").isEmpty());
        QVERIFY(words.filter("PID").isEmpty() && !words.contains("Kill"));
    }

    void initTestCase()
    {
        m_contents["killed before COMMIT"] = contentOf(killed(u"one-commit", "before-commit"));
        m_contents["effect alone"] = contentOf(killed(u"effect-only", "after-insert-job"));
        Experiment relay = LabTest::experiment(u"outbox");
        relay.fault.place = FaultPlace::beforeRelayStep(int(relay.design.relay.indexOf(Step::MarkSent)));
        m_contents["relay killed"] = contentOf(relay);
        m_contents["payment"] = contentOf(killed(u"payment-no-key", "before-commit"));
        m_contents["retention"] = retention();
        Experiment race = LabTest::experiment(u"lookup-outside");
        race.clients = 3;
        race.sharedRequest = true;
        m_contents["race"] = contentOf(race);
        m_contents["two runs"] = twoRuns(killed(u"effect-first", "before-insert-record"), killed(u"effect-first", "before-reply"));
        m_contents["two runs with mails"] = twoRuns(relay, LabTest::experiment(u"outbox"));
        m_contents["comparison"] = comparison();
        m_contents["schedules"] = schedules();
        m_contents["levels"] = levels();
        m_contents["commit"] = commit();
        m_contents["power cut"] = powerCut();
        m_contents["level grid"] = levelGrid();
    }
    void cleanup() { Language::use("en"); }

    void wordsAreWholeAndApart_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("language");
        QTest::addColumn<Scheme>("scheme");
        QTest::addColumn<double>("width");
        Sample sample = Sample::everyNth(5);
        QList schemes{Scheme::Light, Scheme::Dark, Scheme::Print};
        for (const QString &name : m_contents.keys()) {
            for (const QString &language : Language::all()) {
                schemes.append(schemes.takeFirst()); // A scheme moves no word, so each width takes one in turn.
                for (const auto &[scheme, width] : {std::pair{schemes[0], 130.0}, {schemes[1], 160.0}, {schemes[2], 240.0}}) {
                    sample.newRow(QString::asprintf("%s, %s, %s, %g mm", qPrintable(name), qPrintable(language), qPrintable(schemeName(scheme)), width))
                        << name << language << scheme << width;
                }
            }
        }
    }
    /// With as many kill points as there can be.
    void keepsToAPage()
    {
        for (auto it = m_contents.cbegin(); it != m_contents.cend(); ++it) {
            const double mm = Figure(it.value(), options()).size().height() / kPixelsPerMm;
            QVERIFY2(mm <= FigureOptions::pageHeightMm, qPrintable(QStringLiteral("%1: %2 mm").arg(it.key()).arg(mm)));
        }
    }

    /// In what the painters really draw: no word lies over another, beyond the edge, or is cut.
    SAMPLED void wordsAreWholeAndApart()
    {
        QFETCH(QString, name);
        QFETCH(QString, language);
        QFETCH(Scheme, scheme);
        QFETCH(double, width);
        Language::use(language);
        const Figure figure(m_contents[name], options(scheme, width));
        QCOMPARE(figure.size().width(), width * kPixelsPerMm);
        TextProbe probe(figure.size());
        QPainter painter(&probe);
        figure.paint(painter);
        painter.end();
        const auto &words = probe.words();
        QVERIFY(words.size() > 8);
        QCOMPARE(probe.missingCharacters(), QStringList());
        const QRectF page(QPointF(), figure.size());
        for (qsizetype i = 0; i < words.size(); ++i) {
            const auto &word = words[i];
            const QByteArray what = QStringLiteral("“%1” at %2, %3").arg(word.text).arg(word.box.x()).arg(word.box.y()).toUtf8();
            QVERIFY2(page.contains(word.box), what.constData());
            QVERIFY2(!word.clip.isValid() || word.clip.adjusted(-2, -2, 2, 2).contains(word.box), what.constData());
            QVERIFY2(!word.text.contains(QChar(0x2026)), what.constData());
            for (qsizetype j = 0; j < i; ++j) {
                const QRectF common = word.box & words[j].box;
                QVERIFY2(common.width() < 1.5 || common.height() < 1.5, (what + " over " + words[j].text.toUtf8()).constData());
            }
        }
    }

    /// Where the relay died, which of them is which, what was sent, and that it is the mail that came twice.
    void outsideWorldIsTold()
    {
        FigureOptions withOutcomes = options();
        withOutcomes.parts = {FigurePart::Rail, FigurePart::Timeline, FigurePart::Tables, FigurePart::Matrix};
        const QStringList words = wordsOf(Figure(m_contents["relay killed"], withOutcomes));
        for (const char *word : {"kill", "Relay", "relay", "killed", "before UPDATE outbox", "2 emails", "outbox", "mails", "1 · 1  ×2 duplicate, emails: 2"})
            QVERIFY2(words.contains(QString::fromUtf8(word)), word);
        QVERIFY(wordsOf(Figure(m_contents["payment"], options())).contains("charges"));
    }

    /// Both runs, what they have left, and where they part; at an earlier moment no more than that shows.
    void twoRunsAreTold()
    {
        FigureContent content = m_contents["two runs"];
        const QString divergence = "First difference. A: killed before INSERT requests · B: INSERT requests";
        FigureOptions withTables = options();
        withTables.parts = {FigurePart::Timeline, FigurePart::Tables};
        const QStringList words = wordsOf(Figure(content, withTables));
        QCOMPARE(words.count(divergence), 1);
        QCOMPARE(words.count("killed"), 2);
        QCOMPARE(words.count("id"), 2); // One jobs table each. The word "jobs" also occurs in the steps.
        QCOMPARE(words.count("to worker 2"), 2);
        const QString text = words.join(u' ').simplified();
        QVERIFY2(text.contains("1 request, 2 jobs: done twice. The worker crashed after committing the job"), qPrintable(text));
        content.columns = *content.clock->divergence();
        const QStringList before = wordsOf(Figure(content, options()));
        QVERIFY(before.contains("Identical so far") && !before.contains(divergence) && !before.contains("killed"));
    }

    void eachHeadingOfAPairIsAboveItsOwnTrace()
    {
        const FigureContent pair = twoRuns(killed(u"effect-first", "before-insert-record"), killed(u"one-commit", "before-commit"));
        for (const FigurePreset preset : {FigurePreset::Page, FigurePreset::Slide, FigurePreset::Column}) {
            FigureOptions chosen = options(Scheme::Light, figurePresetWidthMm(preset));
            chosen.isSlide = preset == FigurePreset::Slide;
            chosen.parts = {FigurePart::Timeline};
            const PairWords words(Figure(pair, chosen));
            QCOMPARE(words.isSideBySide(), preset != FigurePreset::Column);
            QCOMPARE(words.counts("killed"), (QList<qsizetype>{1, 1}));
            QCOMPARE(words.counts("a duplicate"), (QList<qsizetype>{1, 0}));
            QCOMPARE(words.counts("BEGIN IMMEDIATE"), (QList<qsizetype>{0, 2}));
        }
    }

    void aLongTraceContinuesOnPagesOfTheSamePaper()
    {
        Experiment race = killed(u"lookup-outside-no-key", "before-commit");
        race.clients = race.workers = 30;
        race.sharedRequest = true;
        const Figure figure(contentOf(race), options(Scheme::Dark));
        const QList<Figure> pages = figure.pages();
        QVERIFY(pages.size() > 1);
        QStringList words;
        for (const Figure &page : pages) {
            QVERIFY(page.size().height() <= FigureOptions::pageHeightMm * kPixelsPerMm + 1);
            words += wordsOf(page);
        }
        for (const QString &word : QStringList{"killed", "BEGIN IMMEDIATE", "COMMIT", "payload", "Caption"})
            QCOMPARE(words.count(word), wordsOf(figure).count(word));

        const QTemporaryDir folder;
        const QString path = folder.filePath("long.pdf"), last = QString::number(pages.size());
        QVERIFY(writeWhole(path, *figureData(figure, u"pdf", 1)));
        QCOMPARE(runProgram("pdftoppm", {"-r", "20", "-f", last, "-png", "-singlefile", path, path}).code, 0);
        const QImage image(path + ".png");
        QVERIFY(image.pixelColor(image.width() / 2, image.height() - 3).lightness() < 100);
    }

    void hiddenColumnsAreLeftOut()
    {
        QCOMPARE(wordsOf(Figure(m_contents["effect alone"], options())).count("rid"), 1); // These jobs have no key.
    }

    void theLevelGridHasSevenPointsInAColumn()
    {
        const Figure figure(m_contents["level grid"], options(Scheme::Print, figurePresetWidthMm(FigurePreset::Column)));
        QCOMPARE_GE(PrintedFigure(figure).smallestPoints, 7.0);
    }

    void presetsHoldEveryWord()
    {
        for (auto it = m_contents.cbegin(); it != m_contents.cend(); ++it) {
            for (const FigurePreset preset : {FigurePreset::Slide, FigurePreset::Column}) {
                FigureOptions chosen = options(Scheme::Light, figurePresetWidthMm(preset));
                chosen.isSlide = preset == FigurePreset::Slide;
                const Figure figure(it.value(), chosen);
                if (chosen.isSlide)
                    QCOMPARE(figure.size().toSize(), QSize(960, 540));
                TextProbe probe(figure.size());
                QPainter painter(&probe);
                figure.paint(painter);
                painter.end();
                for (const auto &word : probe.words())
                    QVERIFY2(QRectF(QPointF(), figure.size()).contains(word.box), qPrintable(it.key() + ": " + word.text));
            }
        }
    }

    void aSlideKeepsTheRowsThatMatter()
    {
        Experiment experiment = killed(u"effect-first", "before-insert-record");
        experiment.requestsEach = 19; // Only the first request is duplicated, so its jobs are the oldest.
        FigureOptions slide = options(Scheme::Light, figurePresetWidthMm(FigurePreset::Slide));
        slide.isSlide = true;
        slide.parts = {FigurePart::Tables};
        QStringList words = wordsOf(Figure(contentOf(experiment), slide));
        QVERIFY(words.contains("+ 14 more rows") && words.contains("+ 13 more rows"));

        const Moment end = endOf(*contentOf(experiment).run);
        RowsModel jobs(RowsModel::Table::Jobs), records(RowsModel::Table::Requests);
        jobs.show(end);
        QCOMPARE(chooseRows(jobs, end, 6), (QList{0, 1, 16, 17, 18, 19}));
        QCOMPARE(jobs.index(1, RowsModel::MarkColumn).data().toString(), "copy of 1");
        records.show(end);
        QCOMPARE(chooseRows(records, end, 3), (QList{0, 17, 18})); // The record of those jobs, and the newest.

        experiment.requestsEach = 1;
        experiment.clients = 5;
        words = wordsOf(Figure(contentOf(experiment), slide));
        // Two of them are originals.
        QVERIFY2(words.contains("+ 4 more rows (2 duplicated or lost)"), qPrintable(words.join('|')));
    }

    void aFigureOfTheLevelsAsksForNoClick()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath("levels.pdf");
        QCOMPARE(retrylabRun({"figure", "levels", "job-with-key", "-o", path}).code, 0);
        const QString text = runProgram("pdftotext", {path, "-"}).out.simplified();
        QVERIFY2(text.contains("inside a commit") && text.contains("journal DELETE") && !text.contains("Click"), qPrintable(text));
    }

    void everyResultOfAPowerCutNamesItsConditions()
    {
        const FigureContent &content = m_contents["power cut"];
        const FileSettings &file = content.run->experiment.file;
        for (const FigurePart part : {FigurePart::Timeline, FigurePart::Tables, FigurePart::Layers, FigurePart::Why}) {
            FigureOptions chosen;
            chosen.parts = {part};
            const QString text = wordsOf(Figure(content, chosen)).join(' ').simplified();
            QVERIFY2(text.contains(journalWord(file.journal)) && text.contains(synchronousWord(file.synchronous)) && text.contains("worst of"),
                     qPrintable(text));
        }
    }

    void retentionLabelsNeverOverlap()
    {
        for (const qint64 keepHours : {1, 6, 12, 20, 23, 48}) {
            for (const double width : {85.0, 160.0, 300.0}) {
                FigureContent content;
                content.retention = Retention{keepHours * 3600};
                content.retryAtSeconds = 3600;
                const Figure figure(content, options(Scheme::Light, width));
                TextProbe probe(figure.size());
                QPainter painter(&probe);
                figure.paint(painter);
                painter.end();
                QVERIFY(!wordsOf(figure).filter("records are kept").isEmpty());
                for (const auto &one : probe.words()) {
                    for (const auto &other : probe.words())
                        QVERIFY2(&one == &other || !one.box.intersects(other.box), qPrintable(one.text + " / " + other.text));
                }
            }
        }
    }

    /// The retry and the unsafe period are drawn from the start of the axis onwards.
    void retentionPeriodsAreLabelledBeforeTheAxis()
    {
        RetentionBand band;
        band.resize(band.sizeHint());
        TextProbe probe(band.size());
        QPainter painter(&probe);
        band.render(&painter);
        painter.end();
        const auto isBeforeAxis = [&band](const TextProbe::Word &word) {
            return word.box.left() >= 0 && word.box.right() < band.pointOf(0).x();
        };
        QCOMPARE(std::ranges::count_if(probe.words(), isBeforeAxis), 4); // A name and a value each.
    }

    void retryLineEndsOnlyOnItsOwnResult()
    {
        RetentionBand band;
        band.resize(band.sizeHint());
        const auto markersAtOneHour = [&band](qint64 retryAt) {
            QMap<qint64, Outcome> outcomes;
            outcomes[3540].verdict = Verdict::Once;
            outcomes[3600].verdict = Verdict::Duplicate;
            band.showResult({.retrySeconds = retryAt}, outcomes);
            TextProbe probe(band.size());
            QPainter painter(&probe);
            band.render(&painter);
            painter.end();
            QString signs;
            for (const TextProbe::Word &word : probe.words()) {
                if (word.box.contains(band.pointOf(3600)))
                    signs += word.text;
            }
            return signs;
        };
        QCOMPARE(markersAtOneHour(3600), verdictSign(Verdict::Duplicate));
        QCOMPARE(markersAtOneHour(3540), verdictSign(Verdict::Once));
        QCOMPARE(markersAtOneHour(3660), QString());
        QCOMPARE(markersAtOneHour(36'000), verdictSign(Verdict::Duplicate));
    }

    void savedRunIsDrawnOnASlide()
    {
        QTemporaryDir folder;
        const QString runs = folder.filePath("lecture.retrylab"), picture = folder.filePath("slide.png");
        QVERIFY(saveRuns({{*m_contents["race"].run}}, runs));
        QCOMPARE(runFigure({runs, "-o", picture, "--preset", "slide"}).code, 0);
        QCOMPARE(QImage(picture).size(), QSize(1920, 1080));
    }

    void printHasNoColour()
    {
        const QImage image = figureImage(Figure(m_contents["effect alone"], options(Scheme::Print)), 1);
        for (int y = 0; y < image.height(); ++y) {
            for (int x = 0; x < image.width(); ++x) {
                const QRgb pixel = image.pixel(x, y);
                QVERIFY(qRed(pixel) == qGreen(pixel) && qGreen(pixel) == qBlue(pixel));
            }
        }
    }

    void pngHasTheSizeAskedFor()
    {
        const Figure figure(m_contents["killed before COMMIT"], options());
        for (int scale = kLeastScale; scale <= kMostScale; ++scale) {
            const auto png = figureData(figure, u"png", scale);
            QVERIFY(png);
            const QImage image = QImage::fromData(*png);
            QCOMPARE(image.width(), qRound(160 * kPixelsPerMm * scale));
            QCOMPARE(qRound(image.width() * 1000.0 / image.dotsPerMeterX()), 160);
        }
    }

    /// By a real parser: well-formed, in millimetres, letters as outlines, nothing refers to what is not there, and every
    /// word is seen.
    SLOW void svgIsWhole()
    {
        static const QRegularExpression data("^(M-?[0-9.]+ -?[0-9.]+([LC ]-?[0-9.]+ -?[0-9.]+)*)*$");
        const auto boxOf = [](const QString &path) {
            static const QRegularExpression point("(-?[0-9.]+) (-?[0-9.]+)");
            QPolygonF points;
            for (const auto &match : point.globalMatch(path))
                points << QPointF(match.captured(1).toDouble(), match.captured(2).toDouble());
            return points.boundingRect();
        };
        for (const QString &name : m_contents.keys()) {
            const Figure figure(m_contents[name], options(Scheme::Light, 130)); // Where all is drawn smaller.
            const auto svg = figureData(figure, u"svg", 1);
            QVERIFY(svg);
            QXmlStreamReader xml(*svg);
            QMap<QString, QRectF> defined;
            QList<QRectF> seen;
            QString title, id;
            while (!xml.atEnd()) {
                xml.readNext();
                if (!xml.isStartElement())
                    continue;
                const auto attributes = xml.attributes();
                QVERIFY(xml.name() != u"text");
                if (attributes.hasAttribute("id")) {
                    id = attributes.value("id").toString();
                    QVERIFY(!defined.contains(id));
                    defined[id] = {};
                }
                for (const auto &attribute : attributes)
                    QVERIFY(!attribute.value().startsWith(u"url(#") || defined.contains(attribute.value().mid(5).chopped(1).toString()));
                if (xml.name() == u"svg") {
                    QCOMPARE(attributes.value("width").toString(), "130mm");
                    QCOMPARE(xml.namespaceUri().toString(), "http://www.w3.org/2000/svg");
                } else if (xml.name() == u"path") {
                    const QString path = attributes.value("d").toString();
                    QVERIFY2(data.match(path).hasMatch(), qPrintable(path.left(200)));
                    const QString clip = attributes.value("clip-path").mid(5).chopped(attributes.hasAttribute("clip-path") ? 1 : 0).toString();
                    if (!attributes.hasAttribute("fill"))
                        defined[id] = boxOf(path); // Of a definition.
                    else if (clip.isEmpty() || defined[clip].intersects(boxOf(path)))
                        seen << boxOf(path);
                } else if (xml.name() == u"title") {
                    title = xml.readElementText();
                }
            }
            QVERIFY2(!xml.hasError(), qPrintable(xml.errorString()));
            QCOMPARE(title, "Title <&>");
            TextProbe probe(figure.size());
            QPainter painter(&probe);
            figure.paint(painter);
            painter.end();
            for (const auto &word : probe.words()) {
                QVERIFY2(std::any_of(seen.begin(), seen.end(), [&](const QRectF &box) {
                             return word.box.adjusted(-2, -4, 2, 4).contains(box) && box.width() > word.box.width() * 0.5;
                         }), qPrintable(name + ": " + word.text));
            }
        }
    }

    void pdfHasItsFonts_data()
    {
        QTest::addColumn<QString>("language");
        QTest::newRow("English") << "en";
        QTest::newRow("Korean") << "ko";
    }
    void pdfHasItsFonts()
    {
        QFETCH(QString, language);
        Language::use(language);
        const auto pdf = figureData(Figure(m_contents["killed before COMMIT"], options()), u"pdf", 1);
        QVERIFY(pdf);
        QVERIFY(pdf->startsWith("%PDF-"));
        const qsizetype fonts = pdf->count("/Type /FontDescriptor");
        QVERIFY(fonts >= (language == "ko" ? 2 : 1));
        QCOMPARE(pdf->count("/FontFile"), fonts);
        QCOMPARE(pdf->count("/Type /Page\n"), 1);
        static const QRegularExpression box("/MediaBox \\[0[ .0]* 0[ .0]* ([0-9.]+) ");
        const auto match = box.match(QString::fromLatin1(*pdf));
        QVERIFY(match.hasMatch());
        QVERIFY(std::abs(match.captured(1).toDouble() - 160 / 25.4 * 72) < 1);
        QVERIFY(leadsToEachObject(*pdf));
    }

    /// Other processes, another folder, another time: the same file to the last byte.
    void sameInputsSamePicture()
    {
        const FigureContent again = contentOf(killed(u"one-commit", "before-commit"));
        const FigureContent &before = m_contents["killed before COMMIT"];
        QVERIFY(again.run->events.constFirst().ns != before.run->events.constFirst().ns);
        for (const QString &format : figureFormats()) {
            const auto first = figureData(Figure(before, options()), format, 1), second = figureData(Figure(again, options()), format, 1);
            QVERIFY(first && second);
            QVERIFY2(*first == *second, qPrintable(format));
        }
        FigureOptions unmasked = options();
        unmasked.masked = false;
        QVERIFY(*figureData(Figure(before, unmasked), u"svg", 1) != *figureData(Figure(again, unmasked), u"svg", 1));
        const QString killedProcess = QString("worker 1: PID %1 · worker 2: PID ").arg(endOf(*again.run).kill()->pid);
        QCOMPARE(wordsOf(Figure(again, unmasked)).filter(killedProcess).size(), 1);
    }

    void theExplanationIsOfTheSelectedRequest()
    {
        Experiment experiment = killed(u"effect-first", "before-insert-record");
        experiment.clients = 3;
        FigureContent content = contentOf(experiment);
        content.request = 1;
        FigureOptions why = options();
        why.parts = {FigurePart::Why};
        const QString text = wordsOf(Figure(content, why)).join(u' ');
        QVERIFY2(text.contains("client 2") && !text.contains("client 3"), qPrintable(text));
    }

    void theExplanationHasTheCauseAndOnlyTheRowsThatShowIt()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath("why.pdf");
        const auto textOfPart = [&path](const QString &design, const QString &killPoint) {
            const FigureCommandResult ended =
                runFigure({"check", design, "--kill", killPoint, "--parts", "why", "--lang", "en", "--caption", "", "-o", path});
            return ended.code == 0 ? runProgram("pdftotext", {"-layout", path, "-"}).out.simplified() : ended.errors;
        };
        const QString harm = textOfPart("effect-first", "before-insert-record");
        QVERIFY2(harm.contains("What happened Attempt 1 committed job 1."), qPrintable(harm));
        QCOMPARE(harm.section("Only the rows that show the harm: ", 1),
                 "client worker database INSERT jobs job 1 without its record 1 job, 0 records killed before INSERT requests "
                 "SELECT requests no record so it looks new INSERT jobs job 2 a duplicate 2 jobs, 0 records");

        const QString safe = textOfPart("one-commit", "before-commit");
        QVERIFY2(safe.contains("rolled the job back") && !safe.contains("Only the rows") && !safe.contains("INSERT"),
                 qPrintable(safe));
    }

    void theScheduleIsItsTrace()
    {
        const FigureContent &content = m_contents["schedules"];
        FigureOptions chosen;
        chosen.parts = {*figurePartFromId(u"schedule")};
        const QStringList words = wordsOf(Figure(content, chosen));
        const RunTrace trace = buildTrace(content.schedule->recording);
        QVERIFY(trace.rows.size() >= 10 && words.contains("client 1") && words.contains("client 2"));
        qsizetype at = -1;
        for (const TraceRow &row : trace.rows) {
            at = words.indexOf(row.caption, at + 1);
            QVERIFY2(at >= 0, qPrintable(row.caption));
        }

        const QTemporaryDir folder;
        const QString path = folder.filePath("schedule.pdf");
        QCOMPARE(runFigure({"schedules", "effect-first", "--parts", "schedule", "--lang", "en", "-o", path}).errors, "");
        const QString text = runProgram("pdftotext", {"-layout", path, "-"}).out.simplified();
        QVERIFY2(text.count("so it looks new") == 2 && text.contains("a duplicate") && !text.contains("Possible outcomes"),
                 qPrintable(text));
    }

    void theFileOperationsHaveALegend()
    {
        FigureOptions inside = options();
        inside.parts = {FigurePart::Inside};
        const QString text = wordsOf(Figure(m_contents["killed before COMMIT"], inside)).join(u' ').simplified();
        for (const char *entry : {"⊕ create", "■ write", "◆ fsync the file", "⊖ delete"})
            QVERIFY2(text.contains(entry), qPrintable(text));
        QVERIFY2(!text.contains("truncate") && !text.contains("✕ kill point"), qPrintable(text)); // The kill is between steps.
    }

    void onlyThePartsAskedFor()
    {
        const FigureContent &content = m_contents["killed before COMMIT"];
        QCOMPARE(content.parts(), (QList{FigurePart::Rail, FigurePart::Inside, FigurePart::Diagram, FigurePart::Timeline, FigurePart::Tables, FigurePart::Layers, FigurePart::Matrix, FigurePart::Why}));
        const double whole = Figure(content, options()).size().height();
        double sum = 0;
        for (FigurePart part : content.parts()) {
            FigureOptions one = options();
            one.parts = {part};
            one.title = one.caption = QString();
            const double height = Figure(content, one).size().height();
            QVERIFY(height > 20 && height < whole);
            sum += isUsualPart(part, content) ? height : 0;
            QCOMPARE(figurePartFromId(figurePartId(part)), part);
        }
        QVERIFY(std::abs(sum - whole) < whole * 0.2);
    }

    /// Letters that no font has are told, not drawn as boxes.
    void missingLettersAreTold()
    {
        FigureOptions odd = options();
        odd.title = "odd \U000F0456"; // Private use: no font has it.
        const auto data = figureData(Figure(m_contents["levels"], odd), u"png", 1);
        QVERIFY(!data);
        QCOMPARE(data.error().code, ErrorCode::LettersMissing);
        QCOMPARE(data.error().subject, "title: U+F0456");
    }

    void twoDesignsStandSideBySideWithTheirOutcomes()
    {
        const Figure both(m_contents["comparison"], options());
        const QStringList words = wordsOf(both);
        QVERIFY2(words.contains("duplicate") && words.contains("lost"), qPrintable(words.join(u' ')));
        FigureContent shorter = m_contents["comparison"], longer = shorter;
        shorter.fates.removeLast();
        longer.fates.removeFirst();
        longer.fates << longer.fates.constFirst();
        QCOMPARE(both.size().height(), Figure(longer, options()).size().height());
        QVERIFY(Figure(shorter, options()).size().height() < both.size().height());
    }

    SLOW void verbWritesFigures()
    {
        QTemporaryDir folder;
        QProcessEnvironment bare = QProcessEnvironment::systemEnvironment();
        for (const char *name : {"DISPLAY", "WAYLAND_DISPLAY", "QT_QPA_PLATFORM"})
            bare.remove(name); // As in a Makefile on a server.
        const QString first = folder.filePath("a.svg"), second = folder.filePath("b.svg");
        for (const QString &path : {first, second}) {
            const FigureCommandResult ended = runFigure({"check", "effect-only", "-o", path, "--lang", "ko", "--theme", "print", "--width", "120"}, bare);
            QCOMPARE(ended.errors, QString());
            QCOMPARE(ended.code, 0);
        }
        QVERIFY(contentsOf(first).contains("width=\"120mm\""));
        QVERIFY(contentsOf(first) == contentsOf(second));
        QSet<QByteArray> pdfs; // By chance, their fonts could come in another order. By the clock, no two of them are of one time.
        for (const char *zone : {"UTC", "Asia/Seoul", "America/St_Johns", "Pacific/Kiritimati", "America/Los_Angeles"}) {
            bare.insert("TZ", zone);
            QCOMPARE(runFigure({"check", "effect-first", "-o", folder.filePath("d.pdf"), "--theme", "print"}, bare).code, 0);
            pdfs << contentsOf(folder.filePath("d.pdf"));
        }
        QCOMPARE(pdfs.size(), 1);
        QVERIFY(leadsToEachObject(*pdfs.begin()));
        const QString lecture = folder.filePath("lecture.svg");
        QCOMPARE(runFigure({"compare", "effect-first", "one-commit", "-o", lecture}, bare).code, 0);
        QVERIFY(contentsOf(lecture).contains("Only one design has an unsafe kill point."));
        const FigureCommandResult kill = runFigure({"kill-points", "-o", folder.filePath("c.PDF"), "--parts", "matrix"}, bare);
        QCOMPARE(kill.code, 0);
        QVERIFY(contentsOf(folder.filePath("c.PDF")).startsWith("%PDF-"));
    }

    /// With Latin fonts alone, Korean is refused with a word about it.
    void verbTellsOfMissingFonts()
    {
        QTemporaryDir folder;
        QVERIFY(QFile::copy(runProgram("fc-match", {"--format=%{file}", "DejaVu Sans"}).out, folder.filePath("latin.ttf")));
        QFile fonts(folder.filePath("fonts.conf"));
        QVERIFY(fonts.open(QIODevice::WriteOnly));
        fonts.write("<?xml version=\"1.0\"?><!DOCTYPE fontconfig SYSTEM \"fonts.dtd\"><fontconfig>"
                    "<dir>" + folder.path().toUtf8() + "</dir><cachedir>" + folder.path().toUtf8() + "</cachedir></fontconfig>");
        fonts.close();
        QProcessEnvironment latin = QProcessEnvironment::systemEnvironment();
        latin.insert("FONTCONFIG_FILE", fonts.fileName());
        const QString path = folder.filePath("a.png");
        const FigureCommandResult ended = runFigure({"kill-points", "-o", path, "--lang", "ko"}, latin);
        QCOMPARE(ended.code, 3);
        QVERIFY2(ended.errors.contains("fonts-noto-cjk"), qPrintable(ended.errors));
        QVERIFY(!QFile::exists(path));
        QCOMPARE(runFigure({"kill-points", "-o", path, "--lang", "en", "--parts", "matrix"}, latin).code, 0);
        QVERIFY(fonts.open(QIODevice::WriteOnly | QIODevice::Unbuffered) && fonts.write("<fontconfig/>") > 0);
        QCOMPARE(runFigure({"kill-points", "-o", path, "--lang", "en"}, latin).code, 3);
    }

    void wrongArguments_data()
    {
        QTest::addColumn<QString>("arguments");
        for (const char *arguments : {"", "kill-points", "nothing -o FOLDER/a.png", "kill-points -o FOLDER/a.gif", "check -o FOLDER/a.png", "compare one-commit -o FOLDER/a.png",
                                      "check no-such -o FOLDER/a.png", "check one-commit --kill nowhere -o FOLDER/a.png",
                                      "kill-points --width 7 -o FOLDER/a.png", "kill-points --scale 9 -o FOLDER/a.png",
                                      "kill-points --theme blue -o FOLDER/a.png", "kill-points --parts rail,nose -o FOLDER/a.png",
                                      "kill-points --nonsense -o FOLDER/a.png"})
            QTest::newRow(arguments) << QString(arguments);
    }
    void wrongArguments()
    {
        QFETCH(QString, arguments);
        const QTemporaryDir folder;
        const FigureCommandResult ended = runFigure(arguments.split(u' ', Qt::SkipEmptyParts).replaceInStrings("FOLDER", folder.path()));
        QCOMPARE(ended.code, 2);
        QCOMPARE(ended.errors.count(u'\n'), 1);
    }
};

RETRYLAB_TEST(TestFigures)
#include "tst_figures.moc"
