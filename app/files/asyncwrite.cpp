#include "files/asyncwrite.h"

#include "files/atomicwrite.h"

#include <QCoreApplication>
#include <QPointer>
#include <QThreadPool>

namespace retrylab {

void doBehind(QObject &context, std::function<std::function<void()>()> work)
{
    QThreadPool::globalInstance()->start([context = QPointer(&context), work = std::move(work)] {
        const std::function<void()> done = work();
        // By way of the application, as only its thread may ask whether the context lives.
        QMetaObject::invokeMethod(QCoreApplication::instance(), [context, done] {
            if (context)
                done();
        });
    });
}

void writeBehind(QObject &context, const QString &path, const QByteArray &data, std::function<void(const Result<> &)> done)
{
    doBehind(context, [path, data, done = std::move(done)] {
        const Result<> result = writeWhole(path, data);
        return [done, result] { done(result); };
    });
}

} // namespace retrylab
