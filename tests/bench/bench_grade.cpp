// Times the grading of a class: half correct handlers, and half the sample programs and the starter. Run it on a quiet machine.
//   retrylab-bench-grade [HANDLERS [strict]]
#include "classroom/grading/feedbackfolder.h"
#include "classroom/grading/feedbackpage.h"
#include "classroom/grading/graderecord.h"
#include "classroom/grading/submissionreader.h"
#include "figures.h"
#include "handlers/checks/programstage.h"

#include <QCoreApplication>
#include <QDir>
#include <QElapsedTimer>
#include <QFile>
#include <QTemporaryDir>

#include <algorithm>
#include <cstdlib>

using namespace retrylab;
using namespace retrylab::bench;
using namespace Qt::StringLiterals;

int main(int argc, char *argv[]) // NOLINT(bugprone-exception-escape): each Result is checked before use.
{
    const QCoreApplication app(argc, argv);
    const int handlers = argc > 1 ? std::max(1, std::atoi(argv[1])) : 60;
    const bool isStrict = QCoreApplication::arguments().value(2) == u"strict";
    const QDir templates(QStringLiteral(RETRYLAB_SOURCE_DIR "/resources/program-template"));
    const QDir samples(QStringLiteral(RETRYLAB_SOURCE_DIR "/tests/programs/samples"), u"*.py"_s);
    QStringList others{templates.filePath(u"starter.py"_s)};
    for (const QString &name : samples.entryList())
        others << samples.filePath(name);
    const QTemporaryDir download, output;
    for (int i = 0; i < handlers; ++i) {
        const QString source = i % 2 == 0 ? templates.filePath(u"submit.py"_s) : others.at(i / 2 % others.size());
        if (!QFile::copy(source, download.filePath(u"student%1.py"_s.arg(i))))
            qFatal("cannot copy %s", qPrintable(source));
    }

    QElapsedTimer timer;
    timer.start();
    const auto found = readSubmissions(download.path());
    if (!found)
        qFatal("%s", qPrintable(found.error().text()));
    FeedbackFolder pages(output.path());
    int fullScores = 0;
    for (const Submission &submission : found->submissions) {
        const Grade grade = gradeSubmission(
            submission, {.request = {u"reader-1"_s, u"request-7"_s, u"report"_s}, .requiresStrictDurability = isStrict});
        if (!pages.write(recordOf(submission, grade, isStrict)))
            qFatal("cannot write a feedback page");
        fullScores += stagesPassed(grade.report) == handlerAssignment().stages().size() ? 1 : 0;
    }
    const qint64 seconds = timer.elapsed() / 1000, target = 10LL * handlers;
    heading();
    const bool isMet = line(u"grading %1 handlers"_s.arg(handlers), u"%1 s"_s.arg(seconds), u"%1 full scores"_s.arg(fullScores),
                            u"%1 s"_s.arg(target), seconds <= target && 2 * fullScores >= handlers);
    return isMet ? 0 : 1;
}
