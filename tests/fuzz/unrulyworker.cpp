#include "fuzz/mutation.h"
#include "fuzz/readers.h"
#include "simulation/worker/interpreter.h"
#include "simulation/worker/service.h"
#include "storage/labfile/labfile.h"

#include <QCoreApplication>
#include <QJsonDocument>

#include <cstdio>

namespace retrylab {

using namespace protocol;

/// The real interpreter with real files; only what it says is changed on the way out.
int unrulyWorker(quint32 seed)
{
    Chance chance(seed + quint32(QCoreApplication::applicationPid()) % 7);
    QByteArray last;
    const auto say = [&](const Message &message) {
        QByteArray line = encode(message);
        const qsizetype mood = std::holds_alternative<Hello>(message) ? 99 : chance.below(60);
        if (mood == 0)
            line = QJsonDocument(mutated(QJsonDocument::fromJson(line).object(), chance)).toJson(QJsonDocument::Compact) + '\n';
        else if (mood == 1)
            line += line;
        else if (mood == 2)
            line = last;
        else if (mood == 3)
            line = mutated(line, chance);
        else if (mood == 4)
            line.clear();
        last = line;
        std::fwrite(line.constData(), 1, std::size_t(line.size()), stdout);
        std::fflush(stdout);
    };
    const auto await = []() -> std::optional<Command> {
        QByteArray line;
        for (int c = std::getchar(); c != '\n'; c = std::getchar()) {
            if (c == EOF)
                std::_Exit(0);
            line.append(char(c));
        }
        const auto command = decodeCommand(line);
        return command ? std::optional(*command) : std::nullopt;
    };
    Interpreter interpreter(say, await);
    Service service(say, await);
    say(Hello{QCoreApplication::applicationPid(), sqliteVersion(), QStringLiteral(RETRYLAB_VERSION)});
    while (const auto command = await()) {
        if (Service::isAddressed(*command))
            service.obey(*command);
        else
            interpreter.obey(*command);
    }
    return 0;
}

} // namespace retrylab
