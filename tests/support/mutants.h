#pragma once

#include "support/files/atomicwrite.h"
#include "support/programtest.h"
#include "support/testprogram.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>

#include <thread>

namespace retrylab {

/// The entries of tests/programs/mutants.json. Each edits one of three correct programs.
inline QList<QJsonObject> allMutants()
{
    QFile file(kTestPrograms + "mutants.json");
    if (!file.open(QIODevice::ReadOnly))
        qFatal("cannot read mutants.json");
    QList<QJsonObject> mutants;
    for (const auto &value : QJsonDocument::fromJson(file.readAll()).array())
        mutants << value.toObject();
    return mutants;
}

inline QString mutantName(const QJsonObject &mutant)
{
    return mutant["program"].toString() + ": " + mutant["name"].toString();
}

/// Writes the edited program into the folder, and returns the command that runs it.
inline QString buildMutant(const QJsonObject &mutant, const QTemporaryDir &folder)
{
    const QString program = mutant["program"].toString();
    QFile original((program == "submit.py" ? kProgramTemplates : kTestPrograms) + program);
    if (!original.open(QIODevice::ReadOnly))
        qFatal("cannot read %s", qPrintable(program));
    QString source = QString::fromUtf8(original.readAll());
    const QJsonArray edits = mutant["edits"].toArray();
    for (const auto &edit : edits) {
        const QString before = edit[0].toString();
        if (source.count(before) != 1)
            qFatal("%s must occur once in %s", qPrintable(before), qPrintable(program));
        source.replace(before, edit[1].toString());
    }
    const QString path = folder.filePath(program);
    if (!writeWhole(path, source.toUtf8()))
        qFatal("cannot write %s", qPrintable(path));
    if (program.endsWith(".py"))
        return "python3 -S " + path;
    compileWithSqlite(path, path + ".out");
    return path + ".out";
}

/// Adds a data row for each mutant of the programs with this extension, and returns how many of them are wrong.
inline int addMutantRows(const QString &extension, const QStringList &sampled)
{
    QTest::addColumn<QJsonObject>("mutant");
    Sample sample = Sample::of(sampled);
    int wrong = 0;
    for (const QJsonObject &mutant : allMutants()) {
        if (mutant["program"].toString().endsWith(extension)) {
            sample.newRow(mutantName(mutant)) << mutant;
            wrong += mutant["fails"] != "";
        }
    }
    return wrong;
}

inline void verifyPasses(const ProgramReport &report, const QList<ProgramCheck> &checks)
{
    QVERIFY2(report.complete && report.failures().isEmpty(), qPrintable(problemsOf(report)));
    for (const ProgramCheck check : checks)
        QVERIFY2(report.resultOf(check).status == CheckResult::Status::Passed, qPrintable(programCheckId(check)));
}

/// An empty `check` means that the program is correct.
inline void verifyFirstFailure(const ProgramReport &report, const QString &check)
{
    const QList<ProgramFailure> failures = report.failures();
    const QString first = failures.isEmpty() ? QString() : programCheckId(failures.constFirst().check);
    QVERIFY2(first == check, qPrintable(first + u'\n' + problemsOf(report)));
    if (check.isEmpty()) {
        QVERIFY2(report.complete, qPrintable(problemsOf(report)));
        QCOMPARE(report.resultOf(ProgramCheck::Random).status, CheckResult::Status::Passed);
        QVERIFY(report.resultOf(ProgramCheck::Random).limitedBy.isEmpty());
        QCOMPARE(report.resultOf(ProgramCheck::SlowWorker).status, CheckResult::Status::Passed);
    }
}

/// Runs only the check that "fails" names. A correct mutant instead runs its "risks": the checks that could wrongly fail it.
inline void verifyDecisiveChecks(const QString &command, const QJsonObject &mutant, TracerKind tracer)
{
    const QString fails = mutant["fails"].toString();
    const QList<ProgramCheck> checks = checksNamed(fails.isEmpty() ? mutant["risks"].toString() : fails);
    QVERIFY(!checks.isEmpty());
    ProgramAttackOptions options;
    options.tracers = {tracer};
    const ProgramReport report = testOnly(command, checks, options);
    if (fails.isEmpty())
        verifyPasses(report, checks);
    else
        verifyFirstFailure(report, fails);
}

/// Runs all checks once. "fails" names the first that must fail, or none if the edit preserves correctness. "stages" has a letter
/// for each stage: P for passed, F for failed, and "-" for no verdict. Returns the report as it was at the first failure.
inline ProgramReport verifyMutant(const QString &command, const QJsonObject &mutant)
{
    ProgramReport atFirstFailure;
    ProgramAttackOptions options;
    options.cutsPower = true;
    options.checked = [&atFirstFailure](const CheckResult &result) {
        if (atFirstFailure.failures().isEmpty())
            atFirstFailure.checks[int(result.check)] = result;
    };
    ProgramReport report = testProgram(command, options);
    if (mutant["fails"] != "") {
        [&] {
            QVERIFY2(stageLetters(report) == mutant["stages"].toString(),
                     qPrintable(stageLetters(report) + ' ' + failureIds(report)));
            QVERIFY(stagesPassed(report) < handlerAssignment().stages().size());
        }();
        report.checks = atFirstFailure.checks;
    }
    verifyFirstFailure(report, mutant["fails"].toString());
    return report;
}

/// By default, as many as RETRYLAB_LOAD says.
inline std::vector<std::jthread> busyThreads(int count = qEnvironmentVariableIntValue("RETRYLAB_LOAD"))
{
    std::vector<std::jthread> threads;
    threads.reserve(count);
    for (int i = 0; i < count; ++i) {
        threads.emplace_back([](const std::stop_token &stop) {
            while (!stop.stop_requested()) {}
        });
    }
    return threads;
}

} // namespace retrylab
