// What a whole class has handed in, read by the command line program: every lesson answered, in all three kinds of file.
#include "course/lessons/lessonreader.h"
#include "course/progress/handin.h"
#include "figures.h"
#include "pages/lessons/lessonreport.h"
#include "support/zipwriter.h"

#include <QDir>
#include <QFile>
#include <QGuiApplication>
#include <QProcess>
#include <QTemporaryDir>

#include <cstdlib>

using namespace retrylab;
using namespace retrylab::bench;

namespace {

constexpr int kLearners = 500;
constexpr double kMostMs = 2000;

/// As if somebody had guessed each time, and been right every third.
Progress guesses(const QList<Lesson> &lessons, int learner)
{
    Progress progress;
    const QDateTime start = QDateTime::fromSecsSinceEpoch(1'700'000'000, Qt::UTC);
    int number = learner;
    for (const Lesson &lesson : lessons) {
        for (const Question &question : lesson.questions) {
            const QString found = QStringLiteral("1,1"),
                          said = ++number % 3 == 0 ? found : QStringLiteral("%1,%2").arg(number % 5).arg(number % 2);
            progress.note(lesson.id, question.id, {said, found, said == found, 0, start.addSecs(number)});
        }
    }
    return progress;
}

/// Prints the median time of `lessons collect`. False if it is too slow or its output lacks `expected`.
bool measure(const QString &title, const QStringList &arguments, const QByteArray &expected)
{
    QList<double> times;
    for (int run = 0; run < 5; ++run) {
        QProcess collect;
        QElapsedTimer timer;
        timer.start();
        collect.start(QCoreApplication::applicationDirPath() + QStringLiteral("/retrylab"),
                      QStringList{QStringLiteral("lessons"), QStringLiteral("collect")} + arguments);
        if (!collect.waitForFinished(60'000) || collect.exitCode() != 0 || !collect.readAllStandardOutput().contains(expected))
            return false;
        times << double(timer.nsecsElapsed()) / 1e6;
    }
    const double took = median(times);
    return line(title, ms(took), QString(), ms(kMostMs), took < kMostMs);
}

} // namespace

int main(int argc, char *argv[])
{
    qputenv("QT_QPA_PLATFORM", "offscreen");
    QGuiApplication app(argc, argv); // For the pages of a PDF.
    const QTemporaryDir folder, downloads;
    ZipMembers members;
    const QList<Lesson> lessons = readLessons(builtInLessons()).lessons;
    for (int i = 0; i < kLearners; ++i) {
        const auto format = ReportFormat(i % 3);
        const HandIn handIn = handInOf(lessons, guesses(lessons, i), QStringLiteral("Learner %1").arg(i),
                                       QDateTime::currentDateTime());
        QFile file(folder.filePath(QStringLiteral("%1.%2").arg(i).arg(QLatin1String(format == ReportFormat::Pdf    ? "pdf"
                                                                                    : format == ReportFormat::Html ? "html"
                                                                                                                   : "md"))));
        const QByteArray bytes = reportFile(lessons, handIn, format);
        if (!file.open(QIODevice::WriteOnly) || file.write(bytes) < 0)
            return EXIT_FAILURE;
        members.append({"student_" + QByteArray::number(i) + "/homework.zip", zipOf({{"retry-lab", bytes}})});
    }
    QFile zip(downloads.filePath(QStringLiteral("class.zip")));
    if (!zip.open(QIODevice::WriteOnly) || zip.write(zipOf(members)) < 0 || !zip.flush())
        return EXIT_FAILURE;
    heading();
    const QByteArray count = QByteArray::number(kLearners);
    bool met = measure(QStringLiteral("Collect what %1 learners have handed in").arg(kLearners), {folder.path()}, count);
    met &= measure(QStringLiteral("The same from one zip, with a zip per learner"), {zip.fileName()}, count);
    met &= measure(QStringLiteral("The same as a table of every answer"), {folder.path(), QStringLiteral("--what=answers")},
                   "Learner " + QByteArray::number(kLearners - 1));
    return met ? EXIT_SUCCESS : EXIT_FAILURE;
}
