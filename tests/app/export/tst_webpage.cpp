// Runs as a web page: the same as in the app, in a browser.
#include "model/history/recordcopies.h"
#include "course/progress/report.h"
#include "export/lecture/scenario.h"
#include "export/lecture/slide.h"
#include "export/runfile/runfile.h"
#include "export/sheet/labsheets.h"
#include "export/webpage/changedrows.h"
#include "export/webpage/webpage.h"
#include "model/experiment/clientmode.h"
#include "model/history/timeline.h"
#include "narration/requeststatetext.h"
#include "support/answerfirst.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "support/samplelecture.h"
#include "support/terminal.h"
#include "support/tools.h"
#include "trace/runtracebuilder.h"
#include "trace/tracescope.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QRandomGenerator>
#include <QScopedValueRollback>
#include <QStandardPaths>

using namespace retrylab;

namespace {

const QString kScripts = QStringLiteral(RETRYLAB_SOURCE_DIR "/tests/webpage/");

/// How many rows there are for the same item of the same request, in the order of the sheets' rows.
QList<int> copiesIn(const Moment &moment, const QString &table)
{
    QList<int> copies;
    if (table == u"jobs") {
        for (const Moment::Job &job : moment.jobs())
            copies << std::max(1, moment.assessment().copiesOf(Counted::Jobs, job.origin));
    } else if (table == u"requests") {
        for (const Moment::Record &record : moment.records())
            copies << std::max(1, int(copiesOfRecord(record.row, moment)));
    } else if (table == u"mails") {
        for (const Moment::Mail &mail : moment.mails())
            copies << std::max(1, moment.assessment().copiesOf(Counted::Mails, mail.origin));
    } else if (table == u"charges") {
        for (const Moment::Charge &charge : moment.charges())
            copies << (charge.row.refunded ? 1 : std::max(1, moment.assessment().copiesOf(Counted::Charges, charge.origin)));
    }
    return copies;
}

/// What the page's script is held to.
QJsonObject stateOf(const Moment &moment)
{
    QJsonArray tables, workers;
    for (const Sheet &sheet : tableSheets(moment)) {
        const QList<int> copies = copiesIn(moment, sheet.name);
        QJsonArray rows;
        for (const QVariantList &cells : sheet.rows) {
            QJsonArray row;
            for (qsizetype column = 0; column < sheet.columns.size(); ++column) {
                if (sheet.columns[column].audience != Sheet::For::People)
                    row.append(QJsonValue::fromVariant(cells[column]));
            }
            if (sheet.name == u"mails" || sheet.name == u"charges" || sheet.name == u"numbers")
                row.insert(row.size() - 2, true); // Outside, all is committed.
            row.append(copies.value(rows.size(), 1));
            rows.append(row);
        }
        tables.append(QJsonObject{{"name", sheet.name}, {"rows", rows}});
    }
    constexpr const char *phases[]{"idle", "at-step", "blocked", "dead"};
    for (const WorkerStatus &worker : moment.workers()) {
        QJsonArray done;
        for (const bool one : worker.done)
            done.append(one);
        workers.append(QJsonObject{{"phase", phases[int(worker.phase)]},
                                   {"step", worker.step},
                                   {"failed", worker.failed},
                                   {"done", done},
                                   {"inTransaction", worker.inTransaction},
                                   {"isRetry", worker.tryNo > 1}});
    }
    return {{"tables", tables}, {"workers", workers}};
}

/// What tests/webpage/samerows.js should read from the screen.
QJsonObject expectedPainting(const RunTrace &trace, qsizetype position)
{
    const bool isRace = !trace.columns.isEmpty();
    const auto placeOf = [&](int lane) { return isRace ? trace.lanes[lane].column : lane; };
    QJsonArray lanes = QJsonArray::fromStringList(trace.columns), rows;
    for (const TraceLane &lane : isRace ? QList<TraceLane>() : trace.lanes)
        lanes.append(lane.title);
    for (const TraceRow &row : trace.rows) {
        const bool isAcross = isRace && trace.columnOf(row) < 0;
        const auto barsOf = [&](TraceBar::State TraceBar::*half) {
            QJsonArray bars;
            for (const TraceBar &bar : row.bars) {
                if (bar.*half != TraceBar::State::Idle && !isAcross && placeOf(bar.lane) >= 0)
                    bars.append(QJsonArray{placeOf(bar.lane), bar.*half == TraceBar::State::InTransaction ? "thick" : "thin"});
            }
            return bars;
        };
        const bool isDelivered = !isRace && row.isMessage() && row.arrow == TraceRow::Arrow::Delivered;
        const bool isOnLane = row.kind == TraceRow::Kind::Step || row.kind == TraceRow::Kind::Kill;
        rows.append(QJsonObject{{"text", row.text(position)},
                                {"caption", row.caption},
                                {"detail", row.detail},
                                {"change", row.change},
                                {"proof", position >= row.provenAt ? row.proof : QString()},
                                {"isHighlighted", row.isHighlighted() && position >= row.provenAt},
                                {"isLost", row.arrow == TraceRow::Arrow::Lost},
                                {"message", isDelivered ? QJsonArray{row.lane, row.target} : QJsonArray()},
                                {"column", trace.columnOf(row)},
                                {"step", isOnLane ? placeOf(row.lane) : -1},
                                {"above", barsOf(&TraceBar::above)},
                                {"below", barsOf(&TraceBar::below)}});
    }
    return {{"lanes", lanes}, {"rows", rows}};
}

QJsonObject expectedPaintings(const SavedRun &step)
{
    Recording run = step.recording;
    const Moment end = endOf(run);
    QJsonArray atEnd;
    for (int request = 0; request < (hasSeveralOperations(end) ? end.assessment().requestCount() : 1); ++request)
        atEnd.append(expectedPainting(buildTrace(run, {.request = request, .hasFixedColumns = true}), run.events.size()));
    QJsonObject paintings{{"atEnd", atEnd}};
    if (const qsizetype askedAt = slideOf(step).askedAt; askedAt > 1) {
        run.events.resize(askedAt);
        paintings["atQuestion"] = expectedPainting(buildTrace(run, {.hasFixedColumns = true}), askedAt);
    }
    return paintings;
}

Experiment seededPageExperiment(quint32 seed)
{
    QRandomGenerator random(seed);
    const QList<Design> &designs = builtInDesigns();
    Experiment experiment = LabTest::experiment(designs[random.bounded(designs.size())].id);
    experiment.fault.place = FaultPlace::beforeStep(random.bounded(experiment.design.killPointCount()));
    experiment.clients = experiment.workers = random.bounded(1, 7);
    experiment.sharedRequest = random.bounded(3) > 0;
    return experiment;
}

} // namespace

class TestWebPage : public QObject
{
    Q_OBJECT

    QTemporaryDir m_folder;
    bool m_usesWebKit = false;

    QString write(const QString &name, const QByteArray &bytes)
    {
        QFile file(m_folder.filePath(name));
        if (!file.open(QIODevice::WriteOnly) || file.write(bytes) != bytes.size())
            qFatal("no file");
        return file.fileName();
    }
    /// What node says; empty where it fails, which fails the test.
    QByteArray node(const QStringList &arguments) const
    {
        QProcess process;
        if (m_usesWebKit)
            process.start("xvfb-run", QStringList{"--auto-servernum", "--server-args=-screen 0 1600x1200x24", "env",
                                                  "RETRYLAB_BROWSER=webkit", "node"} +
                                          arguments);
        else
            process.start("node", arguments);
        if (!process.waitForFinished(waitLimitMs()) || process.exitCode() != 0) {
            QTest::qFail(process.readAllStandardOutput() + process.readAllStandardError(), __FILE__, __LINE__);
            return {};
        }
        return process.readAllStandardOutput();
    }
    static QByteArray pageOf(const QList<SavedRun> &runs)
    {
        const auto page = webPage(runs);
        if (!page)
            QTest::qFail(qPrintable(page.error().text()), __FILE__, __LINE__);
        return page ? *page : QByteArray();
    }

private Q_SLOTS:
    void initTestCase()
    {
        QVERIFY2(!QStandardPaths::findExecutable("node").isEmpty(), "Node is required. Run sh tests/run.sh to install it.");
    }

    void matchesTheCoreAtEveryEventOfEveryDesign_data()
    {
        QTest::addColumn<QString>("design");
        Sample sample = Sample::everyNth(7, 3);
        for (const Design &design : builtInDesigns() + designsThatAnswerFirst())
            sample.newRow(design.id) << design.id;
    }
    SLOW EXHAUSTIVE void matchesTheCoreAtEveryEventOfEveryDesign()
    {
        QFETCH(QString, design);
        LabTest lab;
        QList<SavedRun> runs;
        QJsonArray expected;
        const auto run = [&](const Experiment &experiment) {
            const Timeline ran = lab.run(experiment);
            runs.append(SavedRun{{experiment, lab.file(), ran.events()}});
            QJsonArray states;
            for (qsizetype count = 1; count <= ran.events().size(); ++count)
                states.append(stateOf(ran.at(count)));
            expected.append(states);
        };
        for (const Case &one : killPointCases(LabTest::experiment(design)))
            run(one.experiment);
        Experiment lossy = LabTest::experiment(design);
        lossy.messages = true;
        lossy.schedule = *scheduleFromText(u"d1 x1");
        run(lossy);
        Experiment race = LabTest::experiment(design, QStringLiteral("after-reply"));
        race.sharedRequest = true;
        race.clients = 2;
        run(race);
        race.policy.retryAs = RetryAs::NewNumber;
        race.retryDesign = *findDesign(u"one-commit");
        run(race);
        Experiment traffic = LabTest::experiment(design);
        setClientsWithDefaults(traffic, 3, ClientMode::Continuous);
        traffic.trafficRequests = 10;
        run(traffic);
        traffic.keepSeconds = 1;
        traffic.retryAfterSeconds = 2;
        traffic.cutAfterRequests = 7;
        traffic.file.synchronous = Synchronous::Normal;
        run(traffic);
        const QByteArray compared = node({kScripts + "samestates.js", write("page.html", pageOf(runs)),
                                          write("expected.json", QJsonDocument(expected).toJson())});
        QVERIFY2(compared.toInt() > 100, compared);
    }

    SLOW void isReadInABrowser()
    {
        SKIP_WITHOUT("chromium");
        const QString page = m_folder.filePath("killed.html");
        const Ended made = retrylabRun({"page", "check", "effect-first", "-o", page, "--lang", "en"});
        QVERIFY2(made.code == 0, qPrintable(made.err));
        QVERIFY(QFileInfo(page).size() < maxWebPageBytes / 10);
        const QString lecture = m_folder.filePath("lecture.html");
        QCOMPARE(retrylabRun({"page", "kill-points", "-o", lecture, "--lang", "en"}).code, 0);
        const QString mail = m_folder.filePath("mail.html");
        QCOMPARE(retrylabRun({"page", "check", "mail-before-commit", "-o", mail, "--lang", "en"}).code, 0);
        node({kScripts + "asareader.js", page, lecture, mail});
    }

    SLOW void paintsTheRowsOfTheTrace()
    {
        SKIP_WITHOUT("chromium");
        QList<Experiment> experiments;
        for (const char *id : {"effect-first", "outbox", "lost-reply", "power-cut", "payment"})
            experiments << findScenario(QString::fromLatin1(id))->experiment();
        experiments.first().request.rid = QString(60, u'W');
        for (quint32 seed = 1; seed <= 8; ++seed)
            experiments << seededPageExperiment(seed);
        QList<SavedRun> steps;
        for (const Experiment &experiment : std::as_const(experiments)) {
            steps << recordedStep(experiment, "Step");
            steps.last().options = SlideOptions{SlideOptions::Question::Outcome, SlideOptions::AskedAt::AfterCrash};
        }
        QJsonObject expected;
        for (const QString &language : Language::all()) {
            Language::use(language);
            QJsonArray paintings;
            for (const SavedRun &step : std::as_const(steps))
                paintings.append(expectedPaintings(step));
            expected[language] = paintings;
        }
        Language::use("en");
        node({kScripts + "samerows.js", write("rows.html", pageOf(steps)), write("rows.json", QJsonDocument(expected).toJson())});
    }

    SLOW void theChapterFitsAPhoneAndALaptop()
    {
        SKIP_WITHOUT("chromium");
        const QString page = m_folder.filePath("chapter.html");
        QCOMPARE(retrylabRun({"lecture", "-o", page, "--lang", "en"}).code, 0);
        QFile written(page);
        QVERIFY(written.open(QIODevice::ReadOnly));
        const QByteArray html = written.readAll();
        QVERIFY(html.contains("<td class=\"fails\">∅ lost</td>"));
        QVERIFY(html.contains(". Killed before COMMIT") && html.contains("right after the crash: (0, 0)</p>"));
        const QByteArray covered = html.sliced(html.indexOf("What does the client know? (2 of 3)</h2>"));
        QVERIFY(!covered.first(covered.indexOf("<details>")).contains("killed"));
        const SavedRun other = recordedStep(LabTest::experiment(), "Other");
        node({kScripts + "phone.js", page});
        node({kScripts + "questions.js", page});
        node({kScripts + "place.js", page, write("other.html", pageOf({other, other}))});
    }

    void theHandInFitsAPhone()
    {
        QVERIFY(reportHtml({}, {}).contains(R"(<meta name="viewport" content="width=device-width, initial-scale=1">)"));
    }

    /// A commit concerns one request, so the rows to read after it must not grow with the tables or with an outbox's backlog.
    void readsFewRowsAfterEachCommit()
    {
        Experiment traffic = LabTest::experiment(u"outbox");
        setClientsWithDefaults(traffic, 3, ClientMode::Continuous);
        traffic.trafficRequests = 60;
        traffic.file.synchronous = Synchronous::Off;
        LabTest lab;
        const Timeline ran = lab.run(traffic);
        Moment now(traffic);
        ChangedRows changed;
        qsizetype mostRows = 0;
        for (const Event &event : ran.events()) {
            now.apply(event);
            if (!changed.note(event, now))
                continue;
            const RowFilter filter{.only = changed.take()};
            for (const Sheet &sheet : tableSheets(now, filter)) {
                changed.noteRows(rowStatuses(now, sheet.name, filter));
                mostRows = std::max(mostRows, sheet.rows.size());
            }
        }
        QCOMPARE(now.jobs().size(), traffic.trafficRequests);
        QVERIFY2(mostRows > 0 && mostRows <= 10, QByteArray::number(mostRows));
    }

    SLOW void showsGridsRequestsAndComparisons()
    {
        SKIP_WITHOUT("chromium");
        const auto stepOf = [](const QString &id) { return recordedStep(findScenario(id)->experiment(), id); };
        const auto signsOf = [](const SavedRun &step) {
            QStringList signs;
            for (const RequestCell &cell : requestCells(endOf(step.recording)))
                signs << cellSign(cell);
            return signs;
        };
        SavedRun before = stepOf("traffic-duplicates"), after = stepOf("traffic-fixed"), comparison = stepOf("before-commit");
        after.recording.baseline = asBaseline(before.recording);
        after.options = SlideOptions{.question = SlideOptions::Question::Outcome};
        before.options = SlideOptions{.question = SlideOptions::Question::Outcome, .request = int(signsOf(before).indexOf("2"))};
        comparison.comparedRun = stepOf("effect-first").recording;
        node({kScripts + "evidence.js", write("evidence.html", pageOf({after, before, comparison})), signsOf(before).join(u','),
              signsOf(after).join(u',')});
    }

    /// Markup, scripts, quotes and every plane of Unicode.
    void whatUsersWriteStaysText()
    {
        SKIP_WITHOUT("chromium");
        const QString hostile = QStringLiteral("</script><script>document.title='x'</script><!--\"'&amp;<b>굵게</b>\u2028") +
                                QString::fromUcs4(U"\U0001F642\U00020000\U000E0041", 3);
        LabTest lab;
        Experiment experiment = LabTest::experiment();
        experiment.request = {hostile, hostile, hostile};
        experiment.design.id = QStringLiteral("own");
        experiment.design.ownTitle = QStringLiteral("<img src=x onerror=alert(1)>");
        const Timeline ran = lab.run(experiment);
        const SavedRun kept{{experiment, lab.file(), ran.events()}, hostile};
        const QByteArray bytes = pageOf({kept});
        const QString page = write("hostile.html", bytes);
        const QByteArray
            look = "const {Page} = require('" + kScripts.toUtf8() +
                   "browser.js'); (async () => {"
                   "const page = await Page.open(process.argv[1]);"
                   "await page.run('go(last())');"
                   "console.log(JSON.stringify([await page.run('document.querySelector(\".words\").textContent'),"
                   "await page.run('document.querySelectorAll(\"img, main b b, script\").length'), page.complaints.length]));"
                   "await page.close(); })()";
        const QJsonArray found = QJsonDocument::fromJson(node({"-e", look, page})).array();
        QCOMPARE(found[0].toString(), hostile);
        QCOMPARE(found[1].toInt(), 3); // The page's own scripts.
        QCOMPARE(found[2].toInt(), 0);
        const auto read = readRuns(bytes, page);
        QVERIFY(read);
        QCOMPARE(read->constFirst().words, hostile);
        QCOMPARE(read->constFirst().recording.experiment, experiment);
    }

    /// Dropped onto the window, it is the runs again, also as browsers save it.
    void isTheRunsAgain()
    {
        LabTest lab;
        const Timeline ran = lab.run(LabTest::experiment(u"effect-first", QStringLiteral("before-insert-record")));
        const QList<SavedRun> runs{{{ran.experiment(), lab.file(), ran.events()}, QStringLiteral("Look")}};
        const QByteArray page = pageOf(runs);
        const QByteArray saved = QByteArray(page).replace(
            "<!doctype html>", "\xef\xbb\xbf<!DOCTYPE html>\r\n<!-- saved from url=(0017)file:///C:/x.html -->");
        for (const QByteArray &bytes : {page, saved, QByteArray(page).replace('\n', "\r\n")}) {
            const QString path = write("again.html", bytes);
            QVERIFY(isRunFile(path));
            const auto read = loadRuns(path);
            QVERIFY2(read, read ? "" : qPrintable(read.error().text()));
            QCOMPARE(writeRuns(*read), writeRuns(runs));
        }
        const QByteArray mark = "retrylab-runs-" + QByteArray::number(runFileVersion);
        QVERIFY(page.contains(mark));
        for (const QByteArray &other : {QByteArray("<!doctype html><p>retrylab-runs"),
                                        QByteArray(page).replace(mark, "retrylab-runs-x"), page.first(page.indexOf(mark) + 100)})
            QVERIFY(!isRunFile(write("other.html", other)) || !loadRuns(m_folder.filePath("other.html")));
    }

    FULL_ONLY void tenStepsOfTrafficFit()
    {
        SKIP_WITHOUT("chromium");
        Experiment traffic = findScenario(u"traffic-duplicates")->experiment();
        traffic.trafficRequests = 100;
        QList<SavedRun> steps(10, recordedStep(traffic, "Orders"));
        steps.last().answerTitle = "</script>간격";
        const QByteArray bytes = pageOf(steps);
        QVERIFY(bytes.size() < maxPlainPageBytes);
        const QString page = write("traffic.html", bytes);
        const auto read = loadRuns(page);
        QVERIFY(read && writeRuns(*read) == writeRuns(steps));
        QStringList signs;
        for (const RequestCell &cell : requestCells(endOf(steps.constLast().recording)))
            signs << cellSign(cell);
        node({kScripts + "compressed.js", page, steps.constLast().answerTitle, signs.join(u',')});

        steps[6].name = "The long one";
        steps[6].words.fill('x', maxWebPageRunBytes);
        const auto refused = webPage(steps);
        QVERIFY2(!refused && refused.error().text().contains("step 7, “The long one”"),
                 refused ? "" : qPrintable(refused.error().text()));
    }

    /// Safari and every browser on an iPhone use this engine.
    void worksInWebKit_data()
    {
        QTest::addColumn<QByteArray>("test");
        for (const char *test : {"isReadInABrowser", "paintsTheRowsOfTheTrace", "theChapterFitsAPhoneAndALaptop",
                                 "showsGridsRequestsAndComparisons", "whatUsersWriteStaysText", "tenStepsOfTrafficFit"})
            QTest::newRow(test) << QByteArray(test);
    }
    FULL_ONLY void worksInWebKit()
    {
        SKIP_WITHOUT("WebKitWebDriver");
        SKIP_WITHOUT("xvfb-run");
        QFETCH(QByteArray, test);
        const QScopedValueRollback usesWebKit(m_usesWebKit, true);
        QVERIFY(QMetaObject::invokeMethod(this, test));
    }
};

RETRYLAB_TEST(TestWebPage)
#include "tst_webpage.moc"
