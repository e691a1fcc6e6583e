#include "support/warnings.h"

#include <QRegularExpression>
#include <QTest>

#include <mutex>
#include <vector>

namespace retrylab {

namespace {

QtMessageHandler qtTestHandler = nullptr;

/// Qt Test forgets failOnWarning() after each data row, so this repeats it just before each warning.
void handleMessage(QtMsgType type, const QMessageLogContext &context, const QString &text)
{
    static std::mutex mutex;
    const std::scoped_lock lock(mutex);
    if (type == QtWarningMsg && !text.startsWith(u"This plugin does not support")) // The limits of the offscreen platform.
        QTest::failOnWarning(QRegularExpression(QRegularExpression::anchoredPattern(QRegularExpression::escape(text))));
    qtTestHandler(type, context, text);
}

} // namespace

int execFailingOnWarnings(QObject &suite, const QStringList &arguments)
{
    std::vector<QByteArray> encoded;
    std::vector<char *> argv;
    for (const QString &argument : arguments)
        argv.push_back(encoded.emplace_back(argument.toLocal8Bit()).data());
    QTest::qInit(&suite, int(argv.size()), argv.data()); // Installs Qt Test's handler.
    qtTestHandler = qInstallMessageHandler(handleMessage);
    const int failures = QTest::qRun();
    QTest::qCleanup();
    return failures;
}

} // namespace retrylab
