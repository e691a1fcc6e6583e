#include "classroom/grading/handinprogram.h"

#include "course/progress/handin.h"
#include "course/progress/handinfile.h"
#include "support/i18n/contexts.h"

#include <QRegularExpression>

namespace retrylab {

namespace {

QString withPythonExtension(QString path)
{
    static const QRegularExpression extension(QStringLiteral(R"(\.\w{1,5}$)"));
    return path.remove(extension) + QStringLiteral(".py");
}

} // namespace

std::optional<Result<QByteArray>> packedHandIn(const QByteArray &content, const QString &assignment)
{
    const auto json = handInData(content);
    if (!json && (content.isEmpty() || json.error().text() == noHandInDataText()))
        return std::nullopt;
    const auto read = json ? HandIn::fromJson(*json, ProgramText::tr("The hand-in")) : json.error();
    if (!read)
        return read.error();
    const SavedHandlers &handlers = read->progress.handlers;
    if (!handlers.contains(assignment)) {
        return Error{ErrorCode::BadArgument,
                     handlers.isEmpty() ? ProgramText::tr("The hand-in contains no code.")
                                        : ProgramText::tr("The hand-in contains no code for this assignment, only for: %1.")
                                              .arg(handlers.keys().join(QStringLiteral(", "))),
                     {}};
    }
    HandIn packed{read->name, read->at, {}, {}, {}, {}};
    packed.progress.handlers.insert(assignment, handlers[assignment]);
    return packed.toJson();
}

std::optional<HandInClaim> unpackHandIn(ClassFile &file)
{
    if (!file.data.startsWith('{'))
        return std::nullopt;
    const auto handIn = readHandIn(file.data, {});
    if (!handIn || handIn->progress.handlers.size() != 1)
        return std::nullopt;
    file.data = handIn->progress.handlers.first().code.toUtf8();
    if (Submitter &submitter = file.submitter; submitter.isKnown() && submitter.depth == file.path.count(u'/'))
        submitter.fileName = withPythonExtension(submitter.fileName);
    const QString name = file.path.section(u'/', -1);
    file.path = withPythonExtension(file.path);
    return HandInClaim{handIn->name.simplified(), handIn->progress.passedStages(), name, handIn->at};
}

} // namespace retrylab
