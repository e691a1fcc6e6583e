#include "support/i18n/duration.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QStringList>

#include <array>
#include <cmath>
#include <utility>

namespace retrylab {

namespace {
struct DurationText { Q_DECLARE_TR_FUNCTIONS(Duration) };
constexpr qint64 kLongestSeconds = 100LL * 365 * 86'400;
}

QString durationText(qint64 ms)
{
    if (ms < 60'000 && ms % 1000 != 0)
        return DurationText::tr("%1 ms").arg(ms);
    qint64 left = ms / 1000;
    QStringList words;
    const auto part = [&](qint64 unit, const QString &text) {
        if (const qint64 count = std::exchange(left, left % unit) / unit; count > 0)
            words << text.arg(count);
    };
    if (left >= 2 * 86'400) // "24 h" is how people say it.
        part(86'400, DurationText::tr("%1 d"));
    part(3600, DurationText::tr("%1 h"));
    part(60, DurationText::tr("%1 min"));
    part(1, DurationText::tr("%1 s"));
    return words.isEmpty() ? DurationText::tr("%1 s").arg(0) : words.join(u' ');
}

QString textFromSeconds(qint64 seconds)
{
    QString text;
    for (const auto &[unit, sign] : {std::pair(86'400, u'd'), std::pair(3600, u'h'), std::pair(60, u'm'), std::pair(1, u's')}) {
        if (unit == 86'400 && seconds < 2 * unit)
            continue;
        if (const qint64 count = std::exchange(seconds, seconds % unit) / unit; count > 0)
            text += QString::number(count) + sign;
    }
    return text.isEmpty() ? QStringLiteral("0s") : text;
}

std::optional<qint64> secondsFromText(QStringView text)
{
    static const QRegularExpression part(QStringLiteral(
        R"(\G\s*(\d{1,10}(?:\.\d{1,4})?)\s*(?:(days?|d|일)|(hours?|hrs?|h|시간)|(minutes?|mins?|m|분)|(seconds?|secs?|s|초)|$)\s*)"),
        QRegularExpression::CaseInsensitiveOption);
    constexpr std::array kUnits{86'400, 3600, 60, 1};
    qint64 total = 0;
    qsizetype end = 0;
    int last = -1; ///< The unit before, in kUnits.
    const QString typed = text.toString();
    for (auto parts = part.globalMatch(typed); parts.hasNext();) {
        const auto match = parts.next();
        const bool isBare = match.lastCapturedIndex() < 2;
        const int unit = isBare ? int(kUnits.size()) - 1 : match.lastCapturedIndex() - 2;
        const double seconds = match.captured(1).toDouble() * kUnits[std::size_t(unit)];
        if (unit <= last || (isBare && last >= 0)) // "1h1d" is no way to say it, and "1h30" of what?
            return std::nullopt;
        if (seconds > double(kLongestSeconds) || seconds != std::floor(seconds))
            return std::nullopt;
        total += qint64(seconds);
        last = unit;
        end = match.capturedEnd();
    }
    return last >= 0 && end == typed.size() && total <= kLongestSeconds ? std::optional(total) : std::nullopt;
}

} // namespace retrylab
