#include "support/i18n/ordinal.h"

#include <QCoreApplication>

#include <array>

namespace retrylab {

namespace {
struct OrdinalText
{
    Q_DECLARE_TR_FUNCTIONS(Ordinal)
};
} // namespace

QString ordinal(int number)
{
    static constexpr std::array kWords{QT_TRANSLATE_NOOP("Ordinal", "1"), QT_TRANSLATE_NOOP("Ordinal", "2"),
                                       QT_TRANSLATE_NOOP("Ordinal", "3"), QT_TRANSLATE_NOOP("Ordinal", "4"),
                                       QT_TRANSLATE_NOOP("Ordinal", "5"), QT_TRANSLATE_NOOP("Ordinal", "6"),
                                       QT_TRANSLATE_NOOP("Ordinal", "7"), QT_TRANSLATE_NOOP("Ordinal", "8"),
                                       QT_TRANSLATE_NOOP("Ordinal", "9"), QT_TRANSLATE_NOOP("Ordinal", "10")};
    return number > 0 && number <= int(kWords.size()) ? OrdinalText::tr(kWords[std::size_t(number - 1)])
                                                      : QString::number(number);
}

} // namespace retrylab
