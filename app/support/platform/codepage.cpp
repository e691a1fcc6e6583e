#include "support/platform/codepage.h"

#ifdef Q_OS_WIN
#include <windows.h>
#else
#include <QStringConverter>
#endif

namespace retrylab {

#ifdef Q_OS_WIN

QString fromKoreanCodePage(const QByteArray &bytes)
{
    constexpr UINT korean = 949;
    QString text(bytes.size(), Qt::Uninitialized);
    text.resize(MultiByteToWideChar(korean, MB_ERR_INVALID_CHARS, bytes.constData(), int(bytes.size()),
                                    reinterpret_cast<wchar_t *>(text.data()), int(text.size())));
    return text;
}

#else

QString fromKoreanCodePage(const QByteArray &bytes)
{
    QStringDecoder korean("windows-949"); // Available only if Qt was built with ICU.
    return korean.isValid() ? QString(korean(bytes)) : QString();
}

#endif

} // namespace retrylab
