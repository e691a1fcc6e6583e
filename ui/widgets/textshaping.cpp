#include "widgets/textshaping.h"

#include <QFontMetrics>

#include <clocale>
#include <string>

namespace retrylab {

void useNeutralTextShaping()
{
    const QFontMetrics metrics{QFont()};
    static_cast<void>(metrics.height()); // The font is still chosen for the user's locale.

    // HarfBuzz reads its language from LC_CTYPE when it first shapes a text, and keeps it.
    // NOLINTBEGIN(concurrency-mt-unsafe): the program has not started its threads yet.
    const std::string locale = std::setlocale(LC_CTYPE, nullptr);
    static_cast<void>(std::setlocale(LC_CTYPE, "C"));
    static_cast<void>(metrics.horizontalAdvance(QStringLiteral("0")));
    static_cast<void>(std::setlocale(LC_CTYPE, locale.c_str()));
    // NOLINTEND(concurrency-mt-unsafe)
}

} // namespace retrylab
