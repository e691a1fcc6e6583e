#include "cli/nameencodingoption.h"

#include "support/i18n/contexts.h"

namespace retrylab {

NameEncoding nameEncodingOf(const Invocation &call)
{
    for (const NameEncoding encoding : kNameEncodings) {
        if (call.value(u"name-encoding") == nameEncodingId(encoding))
            return encoding;
    }
    return NameEncoding::Cp437;
}

Result<> checkNameEncoding(const Invocation &call, const UndecodedNames &names)
{
    if (!names.needEncoding || call.has(u"name-encoding"))
        return Done{};
    QString text = CommandLineText::tr(
        "the file names in this download are not UTF-8. Add the option that shows them correctly:");
    for (const NameEncoding encoding : kNameEncodings) {
        text += QStringLiteral("\n  --name-encoding %1\n      %2")
                    .arg(nameEncodingId(encoding), names.preview(encoding).replace(u'\n', QStringLiteral("\n      ")));
    }
    return Error{ErrorCode::BadArgument, text, {}};
}

} // namespace retrylab
