#include "course/lessons/course.h"
#include "course/lessons/lessonreader.h"
#include "handlers/assignments/assignments.h"
#include "handlers/checks/historyshrinker.h"
#include "handlers/report/diagnosis.h"
#include "handlers/checks/programreport.h"
#include "handlers/checks/programstage.h"
#include "handlers/checks/specification.h"
#include "handlers/checks/textvariants.h"
#include "handlers/report/runtext.h"
#include "handlers/report/failurereport.h"
#include "support/testprogram.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>

using namespace retrylab;

/// The parts of the program checker that need no process.
class TestProgramSpec : public QObject
{
    Q_OBJECT

    /// Steps are separated by ";", and concurrent exchanges by "&". An exchange is "KEY PAYLOAD REPLY [JOB]", where "-" is no
    /// reply. After "|" come the payloads of jobs 1, 2, … Returns the first fault.
    static QString judge(const QString &history)
    {
        Specification specification;
        for (const QString &step : history.split(u';')) {
            QList<Exchange> exchanges;
            for (const QString &text : step.section(u'|', 0, 0).split(u'&')) {
                const QStringList words = text.split(u' ', Qt::SkipEmptyParts);
                exchanges.append(Exchange{{"scope", words[0], words[1]}});
                if (const auto kind = replyFromWord(words[2]))
                    exchanges.last().reply = Reply{
                        *kind, words.size() > 3 ? std::optional(words[3].toLongLong()) : std::nullopt, {}};
            }
            requestfile::Contents contents{true};
            for (const QString &payload : step.section(u'|', 1).split(u' ', Qt::SkipEmptyParts))
                contents.jobs.insert(contents.jobs.size() + 1, payload);
            if (const auto violation = specification.apply(exchanges, contents))
                return programFaultId(violation->fault);
        }
        return {};
    }

private Q_SLOTS:
    void histories_data()
    {
        QTest::addColumn<QString>("fault");
        QTest::newRow("a p NEW 1 | p; a p REPLAY 1 | p; a q PAYLOAD_CONFLICT | p; b p NEW 2 | p p") << "";
        QTest::newRow("a p - | ; a p NEW 1 | p") << "";
        QTest::newRow("a p - | p; a p REPLAY 1 | p") << "";
        QTest::newRow("a p - | ; a q PAYLOAD_CONFLICT | ; a p NEW 1 | p") << "";
        QTest::newRow("a p - | p; a p NEW 1 | p") << "";
        QTest::newRow("a p - | ; a q - | ; b p - | p q") << "";
        QTest::newRow("a p REPLAY 1 & a p NEW 1 | p") << "";
        QTest::newRow("a q PAYLOAD_CONFLICT & a p NEW 1 | p") << "";
        QTest::newRow(R"(a {"x":1,"y":2} NEW 1 | {"y":2,"x":1.0})") << "";
        QTest::newRow("a p - | p; a p NEW 2 | p p") << "duplicate";
        QTest::newRow("a p - | p; a q NEW 2 | p q") << "reused-id";
        QTest::newRow("a p - | ; a q - | p q") << "reused-id";
        QTest::newRow("a p NEW 1 | p; b q NEW 2 | p q; b p PAYLOAD_CONFLICT | p q; a p NEW 3 | p q p") << "duplicate";
        QTest::newRow(R"(a {"x":1,"y":2} NEW 1 | {"x":1,"y":2}; a {"y":2,"x":1} REPLAY 1 | {"x":1,"y":2})") << "";
        QTest::newRow(R"(a {"x":1,"y":2} NEW 1 | {"x":1,"y":2}; a {"y":2,"x":1} PAYLOAD_CONFLICT | {"x":1,"y":2})") << "";
        QTest::newRow(R"(a {"x":1,"y":2} NEW 1 | {"x":1,"y":2}; a {"y":2,"x":1} NEW 2 | {"x":1,"y":2} {"y":2,"x":1})")
            << "duplicate";
        QTest::newRow("a p NEW 1 & a p NEW 2 | p p") << "duplicate";
        QTest::newRow("a p NEW 1 | ") << "lost";
        QTest::newRow("a p NEW 1 | p; b p REPLAY 1 | p") << "lost";
        QTest::newRow("a p NEW 1 | p; b q - | ") << "lost";
        QTest::newRow("a p NEW 1 & a p NEW 1 | p") << "wrong-answer";
        QTest::newRow("a p NEW 2 | p") << "wrong-answer";
        QTest::newRow("a p PAYLOAD_CONFLICT & a q PAYLOAD_CONFLICT | ") << "nothing";
        QTest::newRow("a p NEW 1 | q") << "wrong-job";
    }
    void histories() { QTEST(judge(QTest::currentDataTag()), "fault"); }

    void variantsKeepTheirType_data()
    {
        QTest::addColumn<QString>("variant");
        QTest::newRow("report") << "report 2";
        QTest::newRow("request-7") << "request-8";
        QTest::newRow("41") << "42";
        QTest::newRow("009") << "010";
        QTest::newRow(R"({"a":1})") << R"({"a":2})";
        QTest::newRow(R"({"a":[null,"x"]})") << R"({"a":[null,"x 2"]})";
        QTest::newRow("{}") << R"({"variant":1})";
        QTest::newRow("[]") << "[1]";
        QTest::newRow("123e4567-e89b-12d3-a456-42661417ffff") << "123e4567-e89b-12d3-a456-426614170000";
    }
    void variantsKeepTheirType()
    {
        const QString example = QTest::currentDataTag();
        const TextVariants variants(example);
        QTEST(variants.numbered(1), "variant");
        QSet<QString> all;
        for (int number = 0; number < 12; ++number)
            all << variants.numbered(number);
        QCOMPARE(all.size(), 12);
        QCOMPARE(parseJsonValue(variants.containing("it's \"", 1)).type() == QJsonValue::Object, example.startsWith(u'{'));
        QCOMPARE(variants.containing("text", 1) == "text", example.startsWith(u'r'));
    }

    void shrinksToTheStepsThatMatter()
    {
        ProgramHistory history;
        for (const QChar rid : QString("xaybzc"))
            history.append({ProgramStep::Kind::Kill, {"scope", rid, "payload"}});
        const auto idsOf = [](const ProgramHistory &steps) {
            QString ids;
            for (const ProgramStep &step : steps)
                ids += step.isFault() ? step.request.rid.toUpper() : step.request.rid;
            return ids;
        };
        const auto fails = [&](const ProgramHistory &steps) {
            return idsOf(steps).contains(QRegularExpression("[aA].*B.*[cC]"));
        };
        QCOMPARE(idsOf(shrinkHistory(history, false, fails)), "aBc");
        QCOMPARE(idsOf(shrinkHistory(history, true, fails)), "ABC");
    }

    void everyLinkedLessonExists()
    {
        const QList<ProgramCheck> order = handlerAssignment().checksInRunOrder();
        QSet<QString> ids, lessons;
        for (const ProgramCheck check : handlerAssignment().checks()) {
            ids << programCheckId(check);
            for (const ProgramCheck earlier : prerequisitesOf(check))
                QVERIFY(earlier < check && order.indexOf(earlier) < order.indexOf(check));
            for (int fault = 0; fault <= int(ProgramFault::WrongJob); ++fault) {
                for (int kind = 0; kind <= int(ProgramStep::Kind::TimeZone); ++kind) {
                    const ProgramStep step{.kind = ProgramStep::Kind(kind), .cut = std::make_shared<const PowerCutFinding>()};
                    lessons << diagnosisOf({check, {ProgramFault(fault)}, {{step, {}, {.runs = {ProgramRun()}}}}}).lesson;
                }
            }
        }
        QCOMPARE(ids.size(), int(ProgramCheck::PowerCut) + 1);
        lessons.remove({});
        for (const QString &lesson : std::as_const(lessons))
            QVERIFY2(readLesson(builtInLessons() + u'/' + lesson), qPrintable(lesson));
    }

    void aCitedLessonComesBeforeTheStage()
    {
        using Kind = ProgramStep::Kind;
        // The steps that each stage adds to those of the stages before it.
        const QMap<QString, QList<Kind>> added{{"replay", {Kind::Send, Kind::Wait, Kind::TimeZone}},
                                               {"crash", {Kind::Kill, Kind::WriteError, Kind::FullDisk, Kind::StatementError}},
                                               {"repair", {Kind::Race, Kind::SlowRace, Kind::LockTimeout, Kind::LockHeld}},
                                               {"power_cut", {Kind::PowerCut}},
                                               {"client", {Kind::ServiceFault}}};
        QStringList taught;
        QList<Kind> kinds;
        int citations = 0;
        for (const CourseItem &item : builtInCourse().coreItems()) {
            taught << item.id;
            kinds += added.value(item.id);
            const QList<ProgramStage> stages = programStages();
            const auto stage = std::ranges::find(stages, item.id, &programStageId);
            if (stage == stages.end())
                continue;
            const Assignment &assignment = assignmentOf(*stage);
            for (const ProgramCheck check : assignment.stage(*stage).checks) {
                for (int fault = 0; fault <= int(ProgramFault::WrongJob); ++fault) {
                    for (const Kind kind : std::as_const(kinds)) {
                        const auto cut = kind == Kind::PowerCut ? std::make_shared<const PowerCutFinding>() : nullptr;
                        const ProgramStep step{.kind = kind, .cut = cut};
                        ProgramFailure failure{check, {ProgramFault(fault)}, {{step, {}, {.runs = {ProgramRun()}}}}};
                        failure.assignment = &assignment;
                        const QString lesson = diagnosisOf(failure).lesson;
                        QVERIFY2(lesson.isEmpty() || taught.contains(lesson), qPrintable(item.id + ": " + lesson));
                        citations += lesson.isEmpty() ? 0 : 1;
                    }
                }
            }
        }
        QVERIFY(citations > 0);
    }
};

RETRYLAB_TEST(TestProgramSpec)
#include "tst_programspec.moc"
