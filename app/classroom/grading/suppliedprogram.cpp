#include "classroom/grading/suppliedprogram.h"

#include "handlers/stages/newprogram.h"
#include "handlers/stages/starter.h"
#include "support/files/textfile.h"

#include <QFile>
#include <QRegularExpression>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

/// Good enough to compare a program with a template, because both are treated alike.
QString withoutCommentsAndLayout(QString code, const QString &suffix)
{
    static const QRegularExpression script(uR"(""".*?"""|#[^\n]*|\s+)"_s, QRegularExpression::DotMatchesEverythingOption),
        likeC(uR"(/\*.*?\*/|//[^\n]*|\s+)"_s, QRegularExpression::DotMatchesEverythingOption);
    return code.remove(suffix == u"py" || suffix == u"sh" ? script : likeC);
}

QString templateText(const QString &name)
{
    QFile file(u":/program-template/"_s + name);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

} // namespace

SuppliedProgram suppliedProgramIn(const QByteArray &code, const Assignment &assignment)
{
    // The examples and starters of earlier versions lack this setting.
    static const QRegularExpression durabilitySetting(uR"((?:[\w.]+\(["'])?PRAGMA synchronous=EXTRA(?:["']\))?;?)"_s);
    const QString text = readableText(code);
    if (text.isEmpty())
        return SuppliedProgram::None;
    const auto equals = [&text](const QString &supplied, const QString &suffix) {
        return withoutCommentsAndLayout(text, suffix) == withoutCommentsAndLayout(supplied, suffix);
    };
    const QString starter = templateText(assignment.starter);
    if (isStarterCode(text, assignment) || equals(starter, u"py"_s) ||
        equals(QString(starter).remove(durabilitySetting), u"py"_s))
        return SuppliedProgram::Starter;
    for (const QString &language : assignment.service ? QStringList() : programLanguages()) {
        const QString suffix = programSuffix(language), example = templateText(u"submit."_s + suffix);
        if (equals(example, suffix) || equals(QString(example).remove(durabilitySetting), suffix))
            return SuppliedProgram::Example;
        if (equals(templateText(u"starter."_s + suffix), suffix))
            return SuppliedProgram::Starter;
    }
    return SuppliedProgram::None;
}

} // namespace retrylab
