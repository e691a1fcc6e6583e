#pragma once

#include "handlers/checks/programreport.h"

// The texts of a violation for which Violation::isAboutService() is true, in the current language.

namespace retrylab {

struct ServiceFailureText
{
    QString id;       ///< Not translated: "duplicate-effect", …
    QString words;    ///< "duplicate email", …
    QString headline; ///< One sentence.
    QString expected;
    QString actual;
    QString explanation; ///< Why it happened, or else which rule it breaks.
};

/// `exchanges` are those of the whole history. `cause` is a phrase such as "A lost reply", or empty without a fault.
ServiceFailureText serviceFailureText(const Violation &violation, const Assignment &assignment, const QList<Exchange> &exchanges,
                                      const QString &cause = {});
ServiceFailureText serviceFailureText(const ProgramFailure &failure, const QString &cause = {});

struct ServiceErrorText
{
    QString headline; ///< Empty if the usual one fits.
    QString explanation;
    bool expectsConflict = false; ///< The service has seen another payload, although the database has not.
};

/// For a wrong or missing reply of submit() that follows an error of the service.
std::optional<ServiceErrorText> serviceErrorText(const QList<Exchange> &exchanges);

} // namespace retrylab
