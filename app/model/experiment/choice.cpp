#include "model/experiment/choice.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>

namespace retrylab {

namespace {
struct ScheduleText { Q_DECLARE_TR_FUNCTIONS(Schedules) };
constexpr char16_t kSigns[] = {u'\0', u'k', u'c', u'w', u'a', u'x', u'd'}; ///< By Choice::Kind.

QString wordOf(const Choice &choice)
{
    QString word = QString::number(choice.index + 1);
    if (choice.ofReply)
        word.prepend(u'r');
    if (choice.kind != Choice::Kind::Step)
        word.prepend(QChar(kSigns[int(choice.kind)]));
    const int part = choice.isOfMessage() ? choice.which : choice.untilOp;
    return part < (choice.isOfMessage() ? 1 : 0) ? word : word + u'.' + QString::number(part + 1);
}
}

QString scheduleText(const Schedule &schedule)
{
    QStringList words;
    for (const Choice &choice : schedule)
        words << wordOf(choice);
    return words.join(u' ');
}

bool takesMessages(const Schedule &schedule)
{
    return std::any_of(schedule.begin(), schedule.end(), [](const Choice &choice) {
        return choice.isOfMessage() && (choice.kind != Choice::Kind::Arrival || choice.ofReply);
    });
}

QString scheduleSigns()
{
    return ScheduleText::tr("1 runs one step of worker 1; 1.9 stops that step before file operation 9; k1 kills worker 1; c1 "
                            "ends client 1's wait; w1 ends worker 1's lock wait; a1 delivers client 1's request, x1 drops it "
                            "and d1 duplicates it; ar1, xr1 and dr1 do the same to the reply.");
}

std::optional<Schedule> scheduleFromText(QStringView text)
{
    Schedule schedule;
    for (QStringView word : text.split(u' ', Qt::SkipEmptyParts)) {
        Choice choice;
        for (int kind = 1; kind < int(std::size(kSigns)); ++kind) {
            if (word.front() == QChar(kSigns[kind])) {
                choice.kind = Choice::Kind(kind);
                word = word.sliced(1);
                break;
            }
        }
        if (choice.isOfMessage() && word.startsWith(u'r')) {
            choice.ofReply = true;
            word = word.sliced(1);
        }
        bool ok = false;
        if (const auto dot = word.indexOf(u'.'); dot >= 0) {
            const int part = word.sliced(dot + 1).toInt(&ok) - 1;
            if (!ok || part < 0 || (choice.kind != Choice::Kind::Step && !choice.isOfMessage()))
                return std::nullopt;
            (choice.isOfMessage() ? choice.which : choice.untilOp) = part;
            word = word.first(dot);
        }
        const int number = word.toInt(&ok);
        if (!ok || number < 1)
            return std::nullopt;
        choice.index = number - 1;
        schedule.append(choice);
    }
    return schedule;
}

} // namespace retrylab
