#include "support/base/errorhistory.h"

#include <QDateTime>
#include <QMutex>
#include <QRegularExpression>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

struct ErrorHistory
{
    QMutex mutex;
    QList<std::pair<QDateTime, Error>> entries;
};

ErrorHistory &errorHistory()
{
    static ErrorHistory history;
    return history;
}

} // namespace

QString shareableText(const Error &error)
{
    static const QRegularExpression quotation(u"[“‘\"].*"_s, QRegularExpression::DotMatchesEverythingOption);
    static const QRegularExpression explanation(u"(: |[(\n“‘\"']).*"_s, QRegularExpression::DotMatchesEverythingOption);
    switch (error.code) {
    case ErrorCode::BadArgument: return QString(error.subject).replace(explanation, u" …"_s);
    case ErrorCode::LettersMissing: return Error{error.code, u"…"_s, {}}.text();
    case ErrorCode::CannotHold:
    case ErrorCode::Protocol: return Error{error.code, error.subject, {}}.text();
    default: return Error{error.code, error.subject, QString(error.detail).replace(quotation, u"…"_s)}.text();
    }
}

QString recordError(const Error &error)
{
    constexpr qsizetype kMaxErrors = 20;
    const QMutexLocker lock(&errorHistory().mutex);
    auto &entries = errorHistory().entries;
    entries.removeIf([&error](const auto &entry) { return entry.second == error; });
    entries.append({QDateTime::currentDateTime(), error});
    if (entries.size() > kMaxErrors)
        entries.removeFirst();
    return error.text();
}

QStringList recentErrors()
{
    const QMutexLocker lock(&errorHistory().mutex);
    QStringList lines;
    for (const auto &[time, error] : std::as_const(errorHistory().entries))
        lines << time.toString(Qt::ISODate) + u' ' + shareableText(error);
    return lines;
}

} // namespace retrylab
