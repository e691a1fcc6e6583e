#pragma once

#include <QString>

namespace retrylab {

/// Decodes CP949, the code page of Korean Windows. Empty if the system lacks the codec or rejects the bytes.
QString fromKoreanCodePage(const QByteArray &bytes);

} // namespace retrylab
