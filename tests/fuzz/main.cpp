// retrylab-fuzz: feeds every reader of the app with damaged and hostile input, and tells how to repeat what breaks one.
#include "fuzz/readers.h"
#include "support/assertionreport.h"
#include "support/sample.h"

#include <QCoreApplication>
#include <QElapsedTimer>

#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

using namespace retrylab;

namespace {

constexpr unsigned kLongestCaseSeconds = 60; ///< Under a sanitizer, on a busy machine.

/// What is being read, as the watching process sees it.
struct Now
{
    char reader[16];
    unsigned number;
};

int usage()
{
    std::fputs("usage: retrylab-fuzz [SECONDS]         without: a fixed number of cases, always the same\n"
               "       retrylab-fuzz READER NUMBER     one case again\n",
               stderr);
    return 2;
}

int work(int argc, char *argv[], Now &now)
{
    QCoreApplication app(argc, argv);
    const QList<Reader> all = readers();
    const auto readOne = [&now](const Reader &reader, unsigned number) {
        std::strncpy(now.reader, reader.name, sizeof now.reader - 1);
        now.number = number;
        alarm(kLongestCaseSeconds);
        Chance chance(number);
        reader.read(chance);
    };
    if (argc == 3) {
        for (const Reader &reader : all) {
            if (std::strcmp(reader.name, argv[1]) == 0) {
                readOne(reader, unsigned(std::atoi(argv[2])));
                return 0;
            }
        }
        return usage();
    }
    const int seconds = argc > 1 ? std::atoi(argv[1]) : 0;
    if (argc > 1 && seconds <= 0)
        return usage();
    for (const Reader &reader : all) {
        QElapsedTimer timer;
        timer.start();
        const auto cases = unsigned(reader.cases), quickCases = cases / 6;
        const unsigned first = currentTestPart() == TestPart::Rest ? quickCases : 0;
        const unsigned end = currentTestPart() == TestPart::Quick ? quickCases : cases;
        unsigned number = first;
        while (seconds > 0 ? timer.elapsed() * all.size() < seconds * 1000 : number < end)
            readOne(reader, number++);
        std::printf("%-9s %8u cases %7.1f s\n", reader.name, number - first, double(timer.elapsed()) / 1000);
        std::fflush(stdout);
    }
    return 0;
}

} // namespace

int main(int argc, char *argv[])
{
    if (qEnvironmentVariableIsSet(kUnrulyVariable)) {
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        QCoreApplication app(argc, argv);
        return unrulyWorker(quint32(qEnvironmentVariableIntValue(kUnrulyVariable)));
    }
    // A process of its own does the reading, so that this one is left to tell what it died of.
    void *shared = mmap(nullptr, sizeof(Now), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (shared == MAP_FAILED)
        return 3;
    auto *now = new (shared) Now{};
    const pid_t reader = fork();
    if (reader == 0) {
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        const int code = runWithFatalAssertions([&] { return work(argc, argv, *now); });
        std::exit(code);
    }
    int status = 0;
    waitpid(reader, &status, 0);
    if (WIFEXITED(status) && (WEXITSTATUS(status) == 0 || WEXITSTATUS(status) == 2))
        return WEXITSTATUS(status);
    std::fprintf(stderr, "%s; to repeat it: %s %s %u\n",
                 WIFSIGNALED(status) && WTERMSIG(status) == SIGALRM ? "it took too long" : "it broke", argv[0], now->reader, now->number);
    return 1;
}
