// How long the five guarantees take with the default settings and an empty cache.
#include "figures.h"
#include "guarantees/checkrunner.h"

#include <QCoreApplication>

using namespace retrylab;
using namespace retrylab::bench;

namespace {

struct Timing
{
    double cellsMs = 0; ///< Until every cell is decided.
    double allMs = 0;   ///< With the cures.
};

Timing measure(const QList<Design> &designs)
{
    const auto isDecided = [](const DesignGuarantees &row) {
        return std::ranges::count(row.cells, Guarantee::State::Pending, &Guarantee::state) == 0;
    };
    GuaranteeCache cache;
    std::optional<double> decided;
    QElapsedTimer timer;
    timer.start();
    const auto table = searchGuarantees(GuaranteeTable::of(designs, {}), cache, [&](const GuaranteeTable &soFar) {
        if (!decided && std::ranges::all_of(soFar.rows, isDecided))
            decided = double(timer.elapsed());
    });
    if (!table)
        qFatal("%s", qPrintable(table.error().text()));
    const auto all = double(timer.elapsed());
    return {decided.value_or(all), all};
}

bool reportTable(const QString &what, const QList<Design> &designs, int targetSeconds)
{
    const Timing timing = measure(designs);
    return line(what, ms(timing.allMs), "without cures " + ms(timing.cellsMs), QStringLiteral("(%1 s)").arg(targetSeconds),
                timing.allMs <= targetSeconds * 1000);
}

} // namespace

int main(int argc, char *argv[])
{
    const QCoreApplication app(argc, argv);
    heading();
    QList<double> times;
    for (const Design &design : builtInDesigns())
        times << measure({design}).allMs;
    bool isMet = line("the median built-in design", ms(median(times)), {}, "(2 s)", median(times) <= 2000);
    const auto slowest = std::ranges::max_element(times);
    line("the slowest, " + builtInDesigns()[slowest - times.begin()].id, ms(*slowest), {}, {}, std::nullopt);
    isMet = reportTable("the chapter's table", chapterDesigns(), 10) && isMet;
    isMet = reportTable("all built-in designs", builtInDesigns(), 60) && isMet;
    return isMet ? 0 : 1;
}
