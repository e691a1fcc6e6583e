#include "support/base/logging.h"

#include <algorithm>
#include <array>

namespace retrylab {

namespace {

constexpr std::array kHarmlessWarnings{
    u"QStandardPaths: XDG_RUNTIME_DIR not set", // Normal on a server.
    u"This plugin does not support",            // Normal without a display.
    u"QProcessPrivate::createPipe",             // The start is retried, or fails with an error that names the limit.
    u"QProcess: Cannot create pipe",            // The same, as newer versions of Qt word it.
};

} // namespace

const QLoggingCategory &workerLog()
{
    static const QLoggingCategory category("retrylab.workers", QtWarningMsg);
    return category;
}

const QLoggingCategory &fileLog()
{
    static const QLoggingCategory category("retrylab.files", QtWarningMsg);
    return category;
}

const QLoggingCategory &checkerLog()
{
    static const QLoggingCategory category("retrylab.checker", QtWarningMsg);
    return category;
}

void hideHarmlessWarnings()
{
    static const QtMessageHandler standard = qInstallMessageHandler(
        [](QtMsgType type, const QMessageLogContext &context, const QString &text) {
            if (std::ranges::none_of(kHarmlessWarnings, [&](QStringView start) { return text.startsWith(start); }))
                standard(type, context, text);
        });
}

} // namespace retrylab
